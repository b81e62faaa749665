namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Takes over when a round gets close to the expiry of its messages. For the producer's thread.</summary>
internal sealed class ExpiryGuard(IProducerClient client, PartitionBatches batches, TimeSpan expiry, TimeProvider time)
{
    private long? _expiringSince;

    /// <summary>Call it before anything is queued, and after each wait.</summary>
    /// <param name="oldest">The oldest round in flight.</param>
    /// <exception cref="SinkException">librdkafka has not reported messages that must have expired.</exception>
    public void Check(Round oldest)
    {
        TimeSpan age = time.GetElapsedTime(oldest.Began);
        if (age > expiry / 2)
        {
            // The link has become slower. The caller adapts the size of rounds before a transaction times out.
            batches.Stop();
        }

        if (_expiringSince is not { } since)
        {
            if (age > expiry * 0.8 && batches.InFlight > 0)
            {
                PreventRetries();
            }
        }
        else if (batches.InFlight is 0)
        {
            _expiringSince = null;
            client.Release();
        }
        else if (time.GetElapsedTime(since) > expiry + Limits.Connect)
        {
            // librdkafka can lose track of a batch whose partition disappears during a transaction.
            throw new SinkException(
                $"The messages for {batches.QueuesInFlight.First().Topic} were neither confirmed nor rejected, and "
                + "will be sent again. Check that the topic exists.");
        }
    }

    /// <summary>librdkafka expires messages one by one, and would retry the rest of a batch without its first ones.
    /// A request that is already on its way can still be confirmed.</summary>
    private void PreventRetries()
    {
        _expiringSince = time.GetTimestamp();
        if (client.CanPause)
        {
            // An unknown topic cannot be paused, but has only single messages in flight.
            _ = client.TryHold(batches.QueuesInFlight.SelectMany(queue => queue.PartitionsToPause));
        }
    }
}
