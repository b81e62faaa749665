using System.Globalization;
using System.Runtime.ExceptionServices;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Entities;

/// <summary>One run of a partition.</summary>
/// <param name="Options">Of its job.</param>
internal sealed record PartitionSpec(LoopJob Owner, int Partitions, JobOptions Options) : LoopSpec
{
    public required int MaxActive { get; init; }

    public required int InboxLimit { get; init; }

    public required TimeSpan IdleTimeout { get; init; }

    /// <summary>Gets the entity's id, and a token that fires when the instance is stopped.</summary>
    public required Func<string, CancellationToken, IEntityInstance> Activate { get; init; }

    /// <summary>Carries out an order that needs the codec, in place of the actor.</summary>
    public required Func<Turn, Task<TurnResult>> StoreState { get; init; }

    public override Loop Make(ICarrier carrier) => new PartitionLoop(carrier, this);
}

/// <summary>What the parts of one run of a partition share. They change their state only on its loop.</summary>
internal sealed class PartitionContext(ICarrier carrier, PartitionSpec spec)
    : LoopContext(carrier, spec.Owner.Job.Setting)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(250);

    public PartitionSpec Spec => spec;

    public LoopJob Owner => spec.Owner;

    public JobInstance Job => spec.Owner.Job;

    public JobOptions Options => spec.Options;

    public string Kind { get; } = spec.Owner.Job.Address.Kind;

    public int Number { get; } = int.Parse(spec.Owner.Job.Id, NumberStyles.None, CultureInfo.InvariantCulture);

    public int Partitions => spec.Partitions;

    public long FirstHash => EntityHash.StartOf(Number, Partitions);

    public long EndHash => EntityHash.StartOf(Number + 1, Partitions);

    public EntityKeys Keys => field ??= new(Setting.Entities.Keys, Kind);

    public string ReportKey => Keys.Reports + Job.Id;

    public DateTimeOffset Now => Setting.Time.GetUtcNow();

    /// <param name="then">Gets null, or why a receiver has refused a command. It is not called if the job is lost.
    /// </param>
    public void Commit(PartitionBatch batch, Action<JobException?> then)
    {
        ImmutableArray<OutgoingMessage> commands =
            [.. batch.Commands.Select(command => Setting.Encoder.Command(command, id: null, Now, span: null))];
        Owner.Commit(batch.Complete(), commands, batch.AppliesOnce, refusal =>
        {
            Later(() => then(refusal));
            if (refusal is null)
            {
                Reply(batch);
            }
        });
    }

    /// <summary>Continues on the loop with the result of a task. Without <paramref name="onFailed"/>, a failure ends
    /// the partition.</summary>
    public void Then<T>(Task<T> task, Action<T> onDone, Action<Exception>? onFailed = null)
    {
        _ = WaitAsync();

        async Task WaitAsync()
        {
            try
            {
                T result = await task.ConfigureAwait(false);
                Later(() => onDone(result));
            }
            catch (Exception fault)
            {
                Later(() => (onFailed ?? Fail)(fault));
            }
        }
    }

    /// <inheritdoc cref="Then{T}"/>
    public void Then(Task task, Action onDone)
    {
        Then(WaitAsync(), _ => onDone());

        async Task<bool> WaitAsync()
        {
            await task.ConfigureAwait(false);
            return true;
        }
    }

    /// <summary>Ends the partition. The loss of its job cancels its requests, and ends it by itself.</summary>
    public void Fail(Exception fault)
    {
        if (!Job.Lost.IsCancellationRequested)
        {
            ExceptionDispatchInfo.Throw(fault);
        }
    }

    /// <summary>Repeats a request while etcd is unavailable. The session decides for how long.</summary>
    /// <param name="work">For the alert, in which the partition's name follows it.</param>
    public async Task<T> RetryAsync<T>(Func<Task<T>> request, string work = "reading")
    {
        RetryBoard.Streak? failures = null;
        try
        {
            while (true)
            {
                Job.Lost.ThrowIfCancellationRequested();
                try
                {
                    return await request().ConfigureAwait(false);
                }
                catch (EtcdException failure) when (failure.Class is not ErrorClass.Permanent)
                {
                    failures ??= Setting.Retries.For($"{work} partition {Job.Id} of {Kind}");
                    failures.Fail(StoreFailure.Of(failure));

                    // Short, and not cancelled: a cancelled delay would continue outside a simulation.
                    await Task.Delay(RetryPause, Setting.Time, CancellationToken.None).ConfigureAwait(false);
                }
            }
        }
        finally
        {
            failures?.End();
        }
    }

    // This runs on the host's loop, which gets the answers for all partitions at once. So their replies share a frame.
    private void Reply(PartitionBatch batch)
    {
        foreach (TurnChanges turn in batch.Turns)
        {
            if (turn.DirectReply is (var caller, var reply))
            {
                caller.Reply(reply);
            }
        }

        if (Setting.Entities.Remote is { } remote)
        {
            Owner.AfterAnswers(remote.SendReplies);
        }
    }
}
