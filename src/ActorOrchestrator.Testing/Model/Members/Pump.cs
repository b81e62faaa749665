using System.Runtime.ExceptionServices;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>The border between the model and the engines of its members.</summary>
/// <remarks>
/// <see cref="Enter"/> returns when the members have exchanged every message that it caused, so replication takes no
/// time. What members give out waits until then: a fault or a test that reacts to it finds all of them at rest.
/// </remarks>
internal sealed class Pump(VirtualTime time)
{
    // Far more than a catch-up needs; members that answer each other for ever are a bug.
    private const int StepsMax = 1_000_000;

    private readonly Queue<Action> _messages = [];
    private readonly Queue<Action> _results = [];
    private bool _isInside;
    private bool _isGivingOut;

    /// <summary>Called each time the members have come to rest.</summary>
    public Action OnRest { get; set; } = static () => { };

    /// <summary>Runs code of an engine, and all messages between members that follow from it.</summary>
    public void Enter(Action action)
    {
        if (_isInside)
        {
            action();
            return;
        }

        _isInside = true;
        try
        {
            action();
            Exchange();
            OnRest();
            Exchange();
        }
        finally
        {
            _isInside = false;
        }

        GiveOut();
    }

    /// <summary>Delivers the messages that are on their way. Not to be called from code of an engine.</summary>
    public void Exchange()
    {
        for (int steps = 0; _messages.TryDequeue(out Action? deliver); steps++)
        {
            if (steps == StepsMax)
            {
                throw new InvalidOperationException($"The members exchanged {StepsMax} messages without pause.");
            }

            deliver();
        }
    }

    /// <summary>Queues the delivery of a message to a member.</summary>
    public void Send(Action deliver) => Add(_messages, deliver);

    /// <summary>Queues what the model does with a result of an engine.</summary>
    public void Leave(Action action) => Add(_results, action);

    /// <summary>Starts work in an engine. The task completes outside of it.</summary>
    public Task<T> RunAsync<T>(Func<ValueTask<T>> work)
    {
        var done = new TaskCompletionSource<T>();
        Enter(() => _ = FinishAsync(work, done));
        return done.Task;
    }

    /// <summary>Keeps a fault of the model itself from getting lost in a task: it comes out of the clock.</summary>
    public void Fail(Exception fault) => time.After(TimeSpan.Zero, ExceptionDispatchInfo.Capture(fault).Throw);

    /// <summary>Lets the failure of a task that has no caller come out of the clock.</summary>
    public void Watch(Task task) => _ = WatchAsync(task);

    private async Task WatchAsync(Task task)
    {
        try
        {
            await task.ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            Fail(fault);
        }
    }

    private async Task FinishAsync<T>(Func<ValueTask<T>> work, TaskCompletionSource<T> done)
    {
        try
        {
            T result = await work().ConfigureAwait(false);
            Leave(() => done.SetResult(result));
        }
        catch (Exception failure)
        {
            Leave(() => done.SetException(failure));
        }
    }

    private void Add(Queue<Action> queue, Action action)
    {
        if (!_isInside)
        {
            throw new InvalidOperationException("Code of a member ran outside of the model's pump.");
        }

        if (queue.Count >= StepsMax)
        {
            throw new InvalidOperationException($"The members queued {StepsMax} messages without pause.");
        }

        queue.Enqueue(action);
    }

    private void GiveOut()
    {
        if (_isGivingOut)
        {
            return;
        }

        _isGivingOut = true;
        try
        {
            while (_results.TryDequeue(out Action? action))
            {
                action();
            }
        }
        finally
        {
            _isGivingOut = false;
        }
    }
}
