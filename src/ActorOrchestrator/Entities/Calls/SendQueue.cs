using System.Collections.Concurrent;
using ActorOrchestrator.Context;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>Keeps the order of the commands that one process sends to one entity, although they take two paths.
/// Thread-safe.</summary>
/// <remarks>Either one group of direct calls is under way, or any number of commands are being stored. Calls go
/// directly only after all earlier commands are confirmed. A command is stored only behind all earlier calls that have
/// no reply, which are stored too.</remarks>
internal sealed class SendQueue(SendQueues all, string kind, string entity)
{
    // With its names, a group stays below the size of a frame.
    private const int MaxGroupBytes = 72 * 1024;

    private readonly Lock _lock = new();
    private readonly List<OutgoingCommand> _waiting = [];
    private CallGroup? _group;
    private GroupEnd? _groupEnd;
    private int _unconfirmed;
    private bool _mustStoreWaiting;
    private bool _isRunning;
    private bool _isRemoved;

    public string Kind => kind;

    public string Entity => entity;

    public long Hash { get; } = EntityHash.Of(entity);

    /// <param name="freePlaces">For the direct calls of this process.</param>
    /// <returns>False if the queue was empty and has been removed.</returns>
    /// <exception cref="JobException">Too many calls are waiting.</exception>
    public bool TryAdd(OutgoingCommand command, int freePlaces)
    {
        bool isRefused;
        lock (_lock)
        {
            if (_isRemoved)
            {
                return false;
            }

            // However many entities are flooded, as many places stay free as each of them has.
            isRefused = command.Patience is not null && _waiting.Count >= freePlaces;
            if (!isRefused)
            {
                _waiting.Add(command);
                _mustStoreWaiting |= command.Patience is null;
            }
        }

        Run();
        if (isRefused)
        {
            throw new JobException(
                JobException.InboxFullCode,
                $"{kind}/{entity} was not called, because too many calls of this process wait for replies.");
        }

        return true;
    }

    public void End(CallGroup group, GroupEnd end)
    {
        lock (_lock)
        {
            if (group != _group)
            {
                return;
            }

            _groupEnd ??= end;
        }

        Run();
    }

    /// <inheritdoc cref="SendQueues.Post"/>
    public void Post(Action action) => all.Post(action);

    private void OnConfirmed()
    {
        lock (_lock)
        {
            _unconfirmed--;
        }

        Run();
    }

    // One thread at a time takes the steps, outside the lock: a step may call back at once.
    private void Run()
    {
        lock (_lock)
        {
            if (_isRunning)
            {
                return;
            }

            _isRunning = true;
        }

        while (true)
        {
            Action? step;
            lock (_lock)
            {
                step = _group is null ? NextWithoutGroup() : NextWithGroup(_group);
                _isRunning = step is not null;
            }

            if (step is null)
            {
                return;
            }

            step();
        }
    }

    private Action? NextWithGroup(CallGroup group)
    {
        if (_groupEnd is null && !_mustStoreWaiting)
        {
            return null;
        }

        GroupEnd end = _groupEnd ?? GroupEnd.Interrupted;
        _group = null;
        _groupEnd = null;
        List<OutgoingCommand> stored = group.TakeUnanswered();
        if (end is GroupEnd.Declined)
        {
            stored.ForEach(call => call.SentAt = null);
        }

        // They would only wait for the same slow owner.
        if (end is GroupEnd.Silent or GroupEnd.Slow)
        {
            stored.AddRange(TakeWaiting());
        }

        _unconfirmed += stored.Count;
        return () =>
        {
            group.Timer?.Dispose();
            group.OnEnded?.Invoke(end);
            if (end is GroupEnd.Answered)
            {
                all.Declines.OnTaken(kind, group.Calls.Count);
            }
            else if (end is GroupEnd.Slow)
            {
                all.Declines.OnDeclined(kind, stored.Count, Obstacle.Slow);
            }

            Store(stored);
        };
    }

    private Action? NextWithoutGroup()
    {
        if (_waiting.Count == 0)
        {
            if (_unconfirmed == 0 && !_isRemoved)
            {
                _isRemoved = true;
                all.Remove(this);
            }

            return null;
        }

        bool isLate = _waiting[0].Patience?.End <= all.Now;
        if (_mustStoreWaiting || isLate || all.FindRoute(this) is not { } send)
        {
            List<OutgoingCommand> stored = TakeWaiting();
            _unconfirmed += stored.Count;
            return () =>
            {
                if (isLate)
                {
                    all.Declines.OnDeclined(kind, stored.Count, Obstacle.Slow);
                }

                Store(stored);
            };
        }

        if (_unconfirmed > 0)
        {
            return null;
        }

        int bytes = 0;
        List<OutgoingCommand> calls = [.. _waiting.Take(CallGroup.MaxCalls)
            .TakeWhile((call, index) => (bytes += call.Message.Value.Length) <= MaxGroupBytes || index == 0)];
        _waiting.RemoveRange(0, calls.Count);
        CallGroup group = _group = new CallGroup(this, calls);
        return () =>
        {
            TimeSpan now = all.Now;
            calls.ForEach(call => call.SentAt = now);
            Patience patience = calls[0].Patience!.Value;
            group.Timer = all.Time.CreateTimer(
                _ => OnUnanswered(group, patience), state: null, patience.Silence, period: patience.Silence);
            send(group);
        };
    }

    private void OnUnanswered(CallGroup group, Patience patience)
    {
        if (!group.CheckOwner())
        {
            End(group, GroupEnd.Silent);
        }
        else if (all.Now >= patience.End)
        {
            End(group, GroupEnd.Slow);
        }
    }

    private List<OutgoingCommand> TakeWaiting()
    {
        List<OutgoingCommand> taken = [.. _waiting];
        _waiting.Clear();
        _mustStoreWaiting = false;
        return taken;
    }

    private void Store(List<OutgoingCommand> commands) => commands.ForEach(command => command.Store(OnConfirmed));
}

/// <summary>The queues of the entities to which this process is sending. Thread-safe.</summary>
/// <param name="findRoute">Gets a kind and a hash. Returns null if calls to that entity must be stored.</param>
internal sealed class SendQueues(OrchestratorSetting setting, Func<string, long, Action<CallGroup>?> findRoute)
{
    private readonly ConcurrentDictionary<(string Kind, string Entity), SendQueue> _queues = [];

    public TimeProvider Time => setting.Time;

    public TimeSpan Now => setting.Now;

    /// <summary>Of the calls that this process makes.</summary>
    public DeclineLog Declines { get; } = new(setting);

    /// <inheritdoc cref="SendQueue.TryAdd" path="/param|/exception"/>
    public void Add(string kind, OutgoingCommand command, int freePlaces = 0)
    {
        SendQueue queue;
        do
        {
            queue = _queues.GetOrAdd(
                (kind, command.Message.Entity!), static (key, all) => new SendQueue(all, key.Kind, key.Entity), this);
        }
        while (!queue.TryAdd(command, freePlaces));
    }

    /// <summary>Runs behind all work that the thread pool has by now.</summary>
    public void Post(Action action)
    {
        if (setting.IsSimulated)
        {
            action();
        }
        else
        {
            ThreadPool.UnsafeQueueUserWorkItem(static posted => posted(), action, preferLocal: false);
        }
    }

    public Action<CallGroup>? FindRoute(SendQueue queue) => findRoute(queue.Kind, queue.Hash);

    public void Remove(SendQueue queue) => _queues.TryRemove((queue.Kind, queue.Entity), out _);
}
