using System.Collections.Concurrent;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Runs the blocking calls of one producer, and serves its callbacks in between. It replaces the client's
/// polling thread, which would take the delivery reports away from the call that waits for them.</summary>
internal sealed class ProducerThread : IDisposable
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly BlockingCollection<Task> _calls = [];
    private readonly Task _running;

    public ProducerThread(Action poll) => _running = Blocking.RunAsync(() =>
    {
        while (!_calls.IsCompleted)
        {
            poll();
            if (_calls.TryTake(out Task? call, PollInterval))
            {
                call.RunSynchronously(TaskScheduler.Default);
            }
        }
    });

    /// <summary>Calls run in order. A call also fails if polling has failed.</summary>
    public Task RunAsync(Action call)
    {
        var task = new Task(call, TaskCreationOptions.RunContinuationsAsynchronously);
        _calls.Add(task);
        return Task.WhenAny(task, _running).Unwrap();
    }

    /// <summary>Blocks until the thread has ended.</summary>
    public void Dispose()
    {
        _calls.CompleteAdding();
        Task.WaitAny(_running);
        _calls.Dispose();
    }
}
