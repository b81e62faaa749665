using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Hands the deliveries of a <see cref="RecordedInbox"/> to a job that is a method. Thread-safe.</summary>
internal sealed class MethodReceiver
{
    private readonly Lock _lock = new();
    private readonly RecordedInbox _inbox;
    private readonly IJob _job;
    private TaskCompletionSource<IDelivery?>? _waiting;
    private volatile DeliveryTicket? _last;

    public MethodReceiver(RecordedInbox inbox, IJob job)
    {
        (_inbox, _job) = (inbox, job);
        inbox.OnChanged = Offer;
    }

    /// <param name="acknowledgeTimeout">How long the previous delivery may stay open.</param>
    public async Task<IDelivery?> ReceiveAsync(TimeSpan acknowledgeTimeout)
    {
        var waiting = new TaskCompletionSource<IDelivery?>(TaskCreationOptions.RunContinuationsAsynchronously);
        if (Interlocked.CompareExchange(ref _waiting, waiting, null) is not null)
        {
            throw new InvalidOperationException(
                "Another call of job.ReceiveAsync is waiting. A job gets one delivery at a time.");
        }

        DeliveryTicket? previous = _last;
        using ITimer timer = _job.Time.CreateTimer(
            _ => TimeOut(previous, acknowledgeTimeout), null, acknowledgeTimeout, Timeout.InfiniteTimeSpan);
        using CancellationTokenRegistration onStop = _job.Stopping.Register(Offer);
        Offer();
        return await waiting.Task.ConfigureAwait(false);
    }

    /// <param name="fault">What the method has thrown; null if it has returned.</param>
    public void OnMethodEnded(Exception? fault)
    {
        Interlocked.Exchange(ref _waiting, null)?.SetResult(null);
        if (_last is { } ticket && ticket.Withdraw())
        {
            ticket.Failure =
                fault is null ? "The method has returned without acknowledging it." : JobFailures.TextOf(fault);
            _inbox.SettleWithdrawn(fault);
        }
    }

    private void TimeOut(DeliveryTicket? ticket, TimeSpan timeout)
    {
        if (ticket is { IsOpen: true })
        {
            var late = new JobException(
                "AO-JOB-0331",
                $"It was not acknowledged within {timeout}. Pass it to job.SaveAsync or job.AcknowledgeAsync.");
            Interlocked.Exchange(ref _waiting, null)?.SetException(late);
            OnMethodEnded(late);
        }
    }

    private void Offer()
    {
        lock (_lock)
        {
            if (_job.Stopping.IsCancellationRequested)
            {
                Interlocked.Exchange(ref _waiting, null)?.SetResult(null);
            }
            else if (_waiting is not null && _inbox.TryOpen() is { } delivery)
            {
                _last = DeliveryTicket.Of(delivery);
                _last.CancellationToken = _job.Lost;
                _last.TryEnterHandler();
                Interlocked.Exchange(ref _waiting, null)?.SetResult(delivery);
            }
        }
    }
}
