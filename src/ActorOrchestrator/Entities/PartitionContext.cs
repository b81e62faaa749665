using System.Globalization;
using System.Runtime.ExceptionServices;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Entities;

/// <summary>What the parts of one run of a partition share. They change their state only in the actions of
/// <see cref="Post"/>, which run one at a time.</summary>
internal sealed class PartitionContext(JobInstance job, int partitions, JobOptions options)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private List<Action> _posted = [];
    private bool _isRunning;

    public JobInstance Job => job;

    public OrchestratorSetting Setting => job.Setting;

    public JobOptions Options => options;

    public string Kind { get; } = job.Address.Kind;

    public int Number { get; } = int.Parse(job.Id, NumberStyles.None, CultureInfo.InvariantCulture);

    public int Partitions => partitions;

    public long FirstHash => EntityHash.StartOf(Number, partitions);

    public long EndHash => EntityHash.StartOf(Number + 1, partitions);

    public EntityKeys Keys { get; } = new(new JobKeys(job.Setting.Reserved.Root).Inbox, job.Address.Kind);

    public string ReportKey => Keys.Reports + job.Id;

    public required int MaxActive { get; init; }

    public required int InboxLimit { get; init; }

    public required TimeSpan IdleTimeout { get; init; }

    /// <summary>Gets the entity's id, and a token that fires when the instance is stopped.</summary>
    public required Func<string, CancellationToken, IEntityInstance> Activate { get; init; }

    public DateTimeOffset Now => job.Time.GetUtcNow();

    /// <summary>Runs after each series of actions, so that their results share a commit.</summary>
    public Action AfterActions { get; set; } = static () => { };

    /// <summary>No action runs after it has completed. An action that throws fails it.</summary>
    public TaskCompletionSource Ended { get; } = new(job.Setting.Continuations);

    /// <summary>Thread-safe.</summary>
    public void Post(Action action)
    {
        lock (_lock)
        {
            _posted.Add(action);
            if (_isRunning)
            {
                return;
            }

            _isRunning = true;
        }

        _ = RunAsync();
    }

    /// <summary>Posts the result of a task. Without <paramref name="onFailed"/>, a failure ends the partition.
    /// </summary>
    public void Then<T>(Task<T> task, Action<T> onDone, Action<Exception>? onFailed = null)
    {
        _ = WaitAsync();

        async Task WaitAsync()
        {
            try
            {
                T result = await task.ConfigureAwait(false);
                Post(() => onDone(result));
            }
            catch (Exception fault)
            {
                Post(() => (onFailed ?? ExceptionDispatchInfo.Throw)(fault));
            }
        }
    }

    /// <summary>Repeats a request while etcd is unavailable. The session decides for how long.</summary>
    public async Task<T> RetryAsync<T>(Func<Task<T>> request)
    {
        while (true)
        {
            job.Lost.ThrowIfCancellationRequested();
            try
            {
                return await request().ConfigureAwait(false);
            }
            catch (EtcdException failure) when (failure.Class is not ErrorClass.Permanent)
            {
                // Short, and not cancelled: a cancelled delay would continue outside a simulation.
                await Task.Delay(RetryPause, job.Time, CancellationToken.None).ConfigureAwait(false);
            }
        }
    }

    private async Task RunAsync()
    {
        await Setting.LeaveLoop();
        while (Take() is { } actions)
        {
            try
            {
                if (!Ended.Task.IsCompleted)
                {
                    actions.ForEach(action => action());
                    AfterActions();
                }
            }
            catch (Exception fault)
            {
                Ended.TrySetException(fault);
            }
        }
    }

    private List<Action>? Take()
    {
        lock (_lock)
        {
            _isRunning = _posted.Count > 0;
            return _isRunning ? Interlocked.Exchange(ref _posted, []) : null;
        }
    }
}
