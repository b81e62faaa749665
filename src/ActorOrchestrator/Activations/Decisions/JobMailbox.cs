namespace ActorOrchestrator.Activations;

/// <summary>The messages that a job has accepted and that no instance has begun, in order. Thread-safe.</summary>
/// <remarks>An instance's Akka mailbox holds only references to these messages. A message leaves this list at the
/// moment when its handler is called, so whatever is in the list when an instance ends is safe to deliver again.
/// </remarks>
internal sealed class JobMailbox
{
    public const int MaxMessages = 1_000;

    /// <summary>The message that crosses this limit is still accepted, so that the largest message always fits.
    /// </summary>
    public const int MaxBytes = 256 * 1024;

    private readonly Lock _lock = new();
    private readonly LinkedList<JobMessage> _waiting = [];
    private int _reservations;
    private long _bytes;
    private long _accepted;
    private bool _isSuspended;
    private Action? _onRoom;

    public bool HasRoom
    {
        get
        {
            lock (_lock)
            {
                return _waiting.Count + _reservations < MaxMessages && _bytes < MaxBytes;
            }
        }
    }

    public bool IsEmpty
    {
        get
        {
            lock (_lock)
            {
                return _waiting.Count == 0;
            }
        }
    }

    /// <summary>Whether a message is accepted on condition that etcd commits its receipt.</summary>
    public bool HasReservations => Volatile.Read(ref _reservations) > 0;

    /// <summary>While it is set, no message is begun.</summary>
    public bool IsSuspended { get => Volatile.Read(ref _isSuspended); set => Volatile.Write(ref _isSuspended, value); }

    private bool IsHalfEmpty => _waiting.Count + _reservations <= MaxMessages / 2 && _bytes <= MaxBytes / 2;

    public void Reserve(JobMessage message)
    {
        lock (_lock)
        {
            _reservations++;
            _bytes += message.Size;
        }
    }

    public void EndReservation(JobMessage message)
    {
        lock (_lock)
        {
            _reservations--;
            _bytes -= message.Size;
        }
    }

    public void Add(JobMessage message)
    {
        lock (_lock)
        {
            message.Sequence = ++_accepted;
            _waiting.AddLast(message.Node);
            _bytes += message.Size;
        }
    }

    /// <summary>Takes back a message that the actor has stashed, at the place that it had.</summary>
    public void Return(JobMessage message)
    {
        lock (_lock)
        {
            if (message.Node.List is not null)
            {
                return;
            }

            // Akka unstashes the last message first, so the search is short.
            LinkedListNode<JobMessage>? later = _waiting.First;
            while (later is not null && later.Value.Sequence < message.Sequence)
            {
                later = later.Next;
            }

            if (later is null)
            {
                _waiting.AddLast(message.Node);
            }
            else
            {
                _waiting.AddBefore(later, message.Node);
            }

            _bytes += message.Size;
        }
    }

    /// <summary>Called on the actor's thread, immediately before the handler.</summary>
    /// <returns>False if the handler must not be called.</returns>
    public bool TryBegin(JobMessage message)
    {
        Action? onRoom = null;
        lock (_lock)
        {
            if (IsSuspended || message.Node.List is null)
            {
                return false;
            }

            _waiting.Remove(message.Node);
            _bytes -= message.Size;
            if (IsHalfEmpty)
            {
                (onRoom, _onRoom) = (_onRoom, null);
            }
        }

        onRoom?.Invoke();
        return true;
    }

    /// <summary>Calls back once, on the actor's thread, when the mailbox is half empty.</summary>
    public void NotifyOnRoom(Action onRoom)
    {
        lock (_lock)
        {
            if (!IsHalfEmpty)
            {
                _onRoom = onRoom;
                return;
            }
        }

        onRoom();
    }

    public JobMessage[] ToArray()
    {
        lock (_lock)
        {
            return [.. _waiting];
        }
    }

    public void Remove(JobMessage message)
    {
        lock (_lock)
        {
            if (message.Node.List is not null)
            {
                _waiting.Remove(message.Node);
                _bytes -= message.Size;
            }
        }
    }

    /// <summary>Empties it. A durable message is left out, because etcd still has it.</summary>
    public JobMessage[] TakeAll()
    {
        lock (_lock)
        {
            JobMessage[] all = [.. _waiting];
            _waiting.Clear();
            _bytes -= all.Sum(message => (long)message.Size);
            return Array.FindAll(all, message => message.Ticket is null);
        }
    }
}

/// <summary>A message that a job has accepted.</summary>
/// <param name="payload">What the actor gets.</param>
/// <param name="envelope">Its encoded form, which is stored if the job moves first.</param>
/// <param name="from">The lease of the session that has sent it.</param>
internal sealed class JobMessage(object payload, Envelope envelope, long from)
{
    // The stored form has the sender, the number of the request and the trace besides the body.
    private const int Overhead = 128;

    public object Payload => payload;

    public Envelope Envelope => envelope;

    public long From => from;

    /// <summary>Takes the actor's reply or a <see cref="MessageFailure"/>, on any thread. Null if the sender waits for
    /// neither.</summary>
    public Action<object>? Reply { get; init; }

    /// <summary>The actor reference that the handler sees as its sender; null to make one from <see cref="Reply"/>.
    /// </summary>
    public object? Sender { get; init; }

    /// <summary>Null unless it is the delivery of a durable message.</summary>
    public DeliveryTicket? Ticket { get; init; }

    public int Size { get; } =
        envelope.Body.Length + envelope.Type.Length + (envelope.TraceState?.Length ?? 0) + Overhead;

    /// <summary>Its place in the order in which the mailbox has accepted messages.</summary>
    public long Sequence { get; set; }

    public LinkedListNode<JobMessage> Node => field ??= new(this);
}
