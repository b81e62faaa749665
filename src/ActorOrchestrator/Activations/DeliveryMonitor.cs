using ActorOrchestrator.Context;

namespace ActorOrchestrator.Activations;

/// <summary>Hands durable messages to the instances of one job, one at a time, and notices when an attempt has failed.
/// </summary>
/// <remarks>The job's code may have applied a message in memory before it failed. So every failure ends the instance,
/// and the next attempt meets one that has started from the checkpoint.</remarks>
internal sealed class DeliveryMonitor(LoopContext loop, Activation activation)
{
    private DeliveryTicket? _ticket;
    private JobMessage? _queued;
    private bool _hasTimer;

    public bool CanOffer => activation.IsRunning && (activation.Kind.IsActor || activation.Instance!.IsReceiving);

    public bool HasPending => _ticket is { IsPending: true };

    private string Timer => $"#delivery {activation.Address}";

    private string DeadlineTimer => $"#deadline {activation.Address}";

    /// <param name="delivery">Made by the library.</param>
    /// <param name="envelope">Has its type and its trace.</param>
    public void Offer(IDelivery delivery, Envelope envelope)
    {
        EndPrevious();
        DeliveryTicket ticket = _ticket = DeliveryTicket.Of(delivery);
        activation.Instance!.Adopt(ticket);
        if (activation.Kind.Options.DeliveryTimeout is { } limit)
        {
            ticket.OnBegun = () => loop.Later(() => StartDeadline(ticket, limit, envelope.Type));
        }

        ticket.OnLeftOpen = () =>
        {
            int handlers = ticket.Handlers;
            loop.Later(() => StartTimer(ticket, handlers, envelope.Type));
        };
        ticket.OnUnhandled = () => loop.Later(() => Abort(
            ticket,
            $"The actor has no handler for Delivery<{envelope.Type}>. Add ReceiveAsync<Delivery<{envelope.Type}>>."));
        ticket.OnTaskFailed = cause => loop.Later(() => Abort(ticket, cause));
        if (activation.Kind.IsActor)
        {
            activation.Accept(_queued = new JobMessage(delivery, envelope, from: 0) { Ticket = ticket });
        }
        else
        {
            activation.Instance.Offer(delivery);
        }
    }

    /// <param name="fault">What has ended the instance; null if it has ended well.</param>
    /// <param name="isOfUnknownOrigin">See <see cref="InstanceEnd.IsOfUnknownOrigin"/>.</param>
    /// <returns>Whether the fault counts against the delivery.</returns>
    public bool OnInstanceEnded(Exception? fault, bool isOfUnknownOrigin)
    {
        DeliveryTicket? ticket = _ticket;
        EndPrevious();
        if (ticket?.Withdraw() is not true || fault is null || !(ticket.IsAtFault || isOfUnknownOrigin))
        {
            return false;
        }

        ticket.Failure = FailureTracker.TextOf(fault);
        ticket.IsFailurePermanent =
            fault is PermanentFailureException or AggregateException { InnerExceptions: [PermanentFailureException] };
        return true;
    }

    private void StartDeadline(DeliveryTicket ticket, TimeSpan limit, string type)
    {
        if (ReferenceEquals(ticket, _ticket))
        {
            _hasTimer = true;
            loop.After(
                DeadlineTimer, limit, () => Abort(ticket, $"{type} has exceeded its DeliveryTimeout of {limit}."));
        }
    }

    private void StartTimer(DeliveryTicket ticket, int handlers, string type)
    {
        if (!ReferenceEquals(ticket, _ticket) || !ticket.IsOpen)
        {
            return;
        }

        TimeSpan timeout = activation.Kind.Options.AcknowledgeTimeout;
        _hasTimer = true;
        loop.After(Timer, timeout, () =>
        {
            // A stashed delivery may be in a handler again, and a handler may take as long as it needs.
            if (ticket.Handlers == handlers)
            {
                Abort(
                    ticket,
                    $"{type} was not acknowledged within {timeout} after its handler had returned. Pass the delivery "
                    + "to job.SaveAsync or job.AcknowledgeAsync, or raise JobOptions.AcknowledgeTimeout.");
            }
        });
    }

    private void EndPrevious()
    {
        if (_queued is not null)
        {
            activation.Mailbox.Remove(_queued);
            _queued = null;
        }

        if (_hasTimer)
        {
            _hasTimer = false;
            loop.Forget(Timer);
            loop.Forget(DeadlineTimer);
        }
    }

    private void Abort(DeliveryTicket ticket, string why) => Abort(ticket, new JobException("AO-JOB-0331", why));

    private void Abort(DeliveryTicket ticket, Exception cause)
    {
        if (ReferenceEquals(ticket, _ticket) && ticket.IsOpen)
        {
            ticket.IsAtFault = true;
            activation.Abort(cause);
        }
    }
}
