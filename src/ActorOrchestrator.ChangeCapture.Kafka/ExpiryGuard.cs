namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Takes over when a record batch gets close to its expiry. For the producer's thread.</summary>
internal sealed class ExpiryGuard(IProducerClient client, PartitionBatches batches, TimeSpan expiry)
{
    private TimeSpan? _expiringSince;

    /// <summary>Whether nothing may be queued until all outcomes are known.</summary>
    public bool IsHolding => _expiringSince is not null;

    /// <summary>Call it before anything is queued, and after each wait.</summary>
    /// <exception cref="SinkException">librdkafka has not reported messages that must have expired.</exception>
    public void Check(TimeSpan now)
    {
        if (_expiringSince is not { } since)
        {
            if (batches.InFlight is [var oldest, ..] && now - oldest.SentAt > expiry * 0.8)
            {
                _expiringSince = now;
                PreventRetries();
            }
        }
        else if (batches.InFlight is [])
        {
            _expiringSince = null;
            client.Release();
        }
        else if (now - since > expiry + Limits.Connect)
        {
            // librdkafka can lose track of a batch whose partition disappears during a transaction.
            throw new SinkException(
                $"The messages for {batches.InFlight[0].Topic} were neither confirmed nor rejected, and "
                + "will be sent again. Check that the topic exists.");
        }
    }

    /// <summary>librdkafka expires messages one by one, and would retry the rest of a batch without its first ones.
    /// A request that is already on its way can still be confirmed.</summary>
    private void PreventRetries()
    {
        if (client.CanPause)
        {
            // An unknown topic cannot be paused, but has only single messages in flight.
            _ = client.TryHold(batches.InFlight.SelectMany(queue => queue.PartitionsToPause));
        }
    }
}
