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
    // More would wait for several groups, without being stored within their timeout.
    private const int MaxWaiting = 2 * CallGroup.MaxCalls;

    // With its names, a group stays below the size of a frame.
    private const int MaxGroupBytes = 72 * 1024;

    private readonly Lock _lock = new();
    private readonly List<OutgoingCommand> _waiting = [];
    private CallGroup? _group;
    private GroupEnd? _groupEnd;
    private int _unconfirmed;
    private bool _isRunning;
    private bool _isRemoved;

    public string Kind => kind;

    public string Entity => entity;

    public long Hash { get; } = EntityHash.Of(entity);

    private bool MustStoreWaiting => _waiting.Count > MaxWaiting || _waiting.Exists(one => one.Patience is null);

    /// <returns>False if the queue was empty and has been removed.</returns>
    public bool TryAdd(OutgoingCommand command)
    {
        lock (_lock)
        {
            if (_isRemoved)
            {
                return false;
            }

            _waiting.Add(command);
        }

        Run();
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
        if (_groupEnd is null && !MustStoreWaiting)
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
        if (end is GroupEnd.Silent)
        {
            stored.AddRange(_waiting);
            _waiting.Clear();
        }

        _unconfirmed += stored.Count;
        return () =>
        {
            group.Timer?.Dispose();
            group.OnEnded?.Invoke(end is GroupEnd.Silent);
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

        if (MustStoreWaiting || all.FindRoute(this) is not { } send)
        {
            List<OutgoingCommand> stored = [.. _waiting];
            _waiting.Clear();
            _unconfirmed += stored.Count;
            return () => Store(stored);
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
            TimeSpan now = all.Time.GetElapsedTime(0);
            calls.ForEach(call => call.SentAt = now);
            group.Timer = all.Time.CreateTimer(
                _ => End(group, GroupEnd.Silent), state: null, calls[0].Patience!.Value, Timeout.InfiniteTimeSpan);
            send(group);
        };
    }

    private void Store(List<OutgoingCommand> commands) => commands.ForEach(command => command.Store(OnConfirmed));
}

/// <summary>The queues of the entities to which this process is sending. Thread-safe.</summary>
/// <param name="findRoute">Gets a kind and a hash. Returns null if calls to that entity must be stored.</param>
internal sealed class SendQueues(OrchestratorSetting setting, Func<string, long, Action<CallGroup>?> findRoute)
{
    private readonly ConcurrentDictionary<(string Kind, string Entity), SendQueue> _queues = [];

    public TimeProvider Time => setting.Time;

    public void Add(string kind, OutgoingCommand command)
    {
        SendQueue queue;
        do
        {
            queue = _queues.GetOrAdd(
                (kind, command.Message.Entity!), static (key, all) => new SendQueue(all, key.Kind, key.Entity), this);
        }
        while (!queue.TryAdd(command));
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
