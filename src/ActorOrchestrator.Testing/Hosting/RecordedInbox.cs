using System.Globalization;
using System.Reflection;
using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The inbox of a <see cref="TestJob{TValue, TCheckpoint}"/>, and what its saves have committed. One delivery
/// is open at a time, and one that fails is reported to the test instead of being retried. Thread-safe.</summary>
internal sealed class RecordedInbox(IJob owner, JobOptions options)
{
    private const int MaxCommands = 10_000;

    private readonly Lock _lock = new();
    private readonly RecordedIds _ids = new(owner, options);
    private readonly Queue<Entry> _waiting = [];
    private readonly Queue<(string Kind, string JobId, object Command)> _commands = [];
    private ImmutableDictionary<string, (object Message, DateTimeOffset DueAt)> _reminders = [];
    private DeliveryTicket? _open;
    private bool _isClosed;
    private int _added;

    public TestJobMessages Messages { get; } = new(owner);

    /// <summary>Called on any thread when <see cref="TryOpen"/> may have a delivery.</summary>
    public Action? OnChanged { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public IReadOnlyDictionary<string, (object Message, DateTimeOffset DueAt)> Reminders =>
        Volatile.Read(ref _reminders);

    public IReadOnlyList<(string Kind, string JobId, object Command)> Commands
    {
        get
        {
            lock (_lock)
            {
                return [.. _commands];
            }
        }
    }

    /// <returns>Completes when the message is acknowledged.</returns>
    public Task AddAsync(object message, string? id, string? reminder, DateTimeOffset? dueAt)
    {
        bool hasId = id is not null;
        id ??= string.Create(CultureInfo.InvariantCulture, $"test-{Interlocked.Increment(ref _added)}");
        var entry = new Entry(message, id, reminder, dueAt, owner.Time.GetUtcNow());
        lock (_lock)
        {
            if (_isClosed)
            {
                return Task.FromException(Ended());
            }

            Task first = hasId ? _ids.GetOrAdd(id, entry.Done.Task) : entry.Done.Task;
            if (first != entry.Done.Task)
            {
                return first;
            }

            _waiting.Enqueue(entry);
        }

        OnChanged?.Invoke();
        return entry.Done.Task;
    }

    /// <returns>Null if nothing waits, or a delivery is open.</returns>
    public IDelivery? TryOpen()
    {
        lock (_lock)
        {
            if (_open is not null || !_waiting.TryPeek(out Entry? entry))
            {
                return null;
            }

            _open = new DeliveryTicket
            {
                Id = entry.Id,
                ReminderName = entry.Reminder,
                DueAt = entry.DueAt,
                StoredAt = entry.StoredAt,
            };
            return (IDelivery)Activator.CreateInstance(
                typeof(Delivery<>).MakeGenericType(entry.Message.GetType()),
                BindingFlags.Instance | BindingFlags.NonPublic, binder: null, [entry.Message, _open], culture: null)!;
        }
    }

    /// <summary>Applies the changes of a save, or none of them if it throws.</summary>
    /// <param name="changes">Of the save.</param>
    /// <param name="storeCheckpoint">Called before the test hears of the acknowledgement.</param>
    public void Commit(JobChanges changes, Action storeCheckpoint)
    {
        Messages.CheckChanges(changes);
        (string, string, object)[] commands =
            [.. changes.Commands.Select(sent => (sent.Kind, sent.JobId, Messages.RoundTrip(sent.Command)))];
        (string, object?, DateTimeOffset)[] reminders =
        [
            .. from set in changes.Reminders
               select (set.Name, set.Message is null ? null : Messages.RoundTrip(set.Message), set.DueAt),
        ];
        lock (_lock)
        {
            Entry? acknowledged = changes.Acknowledged is { } delivery ? Acknowledge(delivery) : null;
            foreach ((string name, object? message, DateTimeOffset dueAt) in reminders)
            {
                _reminders = message is null ? _reminders.Remove(name) : _reminders.SetItem(name, (message, dueAt));
            }

            foreach ((string, string, object) command in commands)
            {
                if (_commands.Count == MaxCommands)
                {
                    _commands.Dequeue();
                }

                _commands.Enqueue(command);
            }

            storeCheckpoint();
            acknowledged?.Done.SetResult();
        }

        OnChanged?.Invoke();
    }

    /// <summary>Ends the open delivery if it was withdrawn. One that was only interrupted is delivered again.</summary>
    /// <param name="cause">Of its failure, if that is known.</param>
    public void SettleWithdrawn(Exception? cause)
    {
        lock (_lock)
        {
            if (_open is not { IsWithdrawn: true } ticket)
            {
                return;
            }

            _open = null;
            if (ticket.Failure is { } failure)
            {
                _waiting.Dequeue().Done.SetException(
                    new JobException("AO-JOB-0331", $"The delivery {ticket.Id} has failed. {failure}", cause: cause));
            }
        }
    }

    /// <summary>Fails all that waits, because no code is there to take it.</summary>
    public void FailAll(Exception failure)
    {
        lock (_lock)
        {
            _open = null;
            while (_waiting.TryDequeue(out Entry? entry))
            {
                entry.Done.SetException(failure);
            }
        }
    }

    /// <summary>The job has ended.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            FailAll(Ended());
        }
    }

    private JobException Ended() => new("AO-JOB-0321", $"The job {owner.Id} has ended without an acknowledgement.");

    private Entry Acknowledge(IDelivery delivery)
    {
        if (!ReferenceEquals(DeliveryTicket.Of(delivery), _open) || !_open.TryAcknowledge())
        {
            throw new InvalidOperationException(
                $"The delivery {delivery.Id} was acknowledged before, or another instance has received it.");
        }

        _open = null;
        Entry entry = _waiting.Dequeue();

        // A reminder that was set again during its delivery stays.
        if (entry.Reminder is { } name && _reminders.GetValueOrDefault(name) == (entry.Message, entry.DueAt))
        {
            _reminders = _reminders.Remove(name);
        }

        return entry;
    }

    private sealed record Entry(
        object Message, string Id, string? Reminder, DateTimeOffset? DueAt, DateTimeOffset StoredAt)
    {
        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
