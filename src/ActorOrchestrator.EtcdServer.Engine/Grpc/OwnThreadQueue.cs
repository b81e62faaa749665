namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Runs actions in order on a thread of its own, which ends after a while without any. Thread-safe.</summary>
internal sealed class OwnThreadQueue(string name)
{
    private static readonly TimeSpan MaxIdle = TimeSpan.FromSeconds(30);

    // The lock too, since Monitor.Wait does not work with a Lock.
    private readonly Queue<Action> _actions = new();
    private bool _hasThread;

    /// <param name="action">Must not throw.</param>
    public void Post(Action action)
    {
        lock (_actions)
        {
            _actions.Enqueue(action);
            if (_hasThread)
            {
                Monitor.Pulse(_actions);
                return;
            }

            new Thread(Run) { IsBackground = true, Name = name }.UnsafeStart();
            _hasThread = true;
        }
    }

    private void Run()
    {
        while (Take() is { } action)
        {
            action();
        }
    }

    private Action? Take()
    {
        lock (_actions)
        {
            if (_actions.Count == 0)
            {
                Monitor.Wait(_actions, MaxIdle);
            }

            _hasThread = _actions.TryDequeue(out Action? action);
            return action;
        }
    }
}
