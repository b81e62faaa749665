using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>Sends the calls and commands of one process to all entities. A call goes straight to the entity's owner if
/// it can, and is stored otherwise. Thread-safe.</summary>
/// <param name="findRoute">See <see cref="SendQueues"/>.</param>
internal sealed class EntitySender(
    OrchestratorSetting setting, EnqueueClient store, Func<string, long, Action<CallGroup>?> findRoute)
{
    private readonly SendQueues _queues = new(setting, findRoute);
    private readonly StoredCalls _stored = new(setting, (EntityInboxKeys)store.Keys, store);
    private readonly IdKeyClient _ids = new(setting, (EntityInboxKeys)store.Keys);

    // Of the calls that wait for a direct reply, or for their turn to be sent.
    private int _directCalls;
    private int _directWeight;

    private OrchestratorSetting Setting => setting;

    /// <inheritdoc cref="EnqueueClient.SendAsync" path="/returns|/exception"/>
    public Task<bool> EnqueueAsync(JobKind kind, OutgoingMessage command, CancellationToken cancel)
    {
        var enqueued = new Enqueued(this, kind, command, cancel);
        _queues.Add(kind.Name, enqueued);
        return enqueued.Done.Task.WaitAsync(cancel);
    }

    /// <param name="onWaiting">Null unless a handler makes the call; see <see cref="StoredCalls.CallAsync"/>.</param>
    /// <inheritdoc cref="StoredCalls.CallAsync" path="/returns|/exception"/>
    public async Task<ByteString?> CallAsync(
        JobKind kind, OutgoingMessage message, TimeSpan timeout, Func<Task>? onWaiting, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();

        // Only stored calls show who waits for whom, and only the key of an id can wait for the end of a retry.
        bool needsStore = onWaiting is not null || message.Hold is not null;

        // The store holds large commands more cheaply than the memory does.
        bool hasRoom = message.Weight == 1 || Volatile.Read(ref _directWeight) + message.Weight <= Limits.PendingGroups;
        TimeSpan now = setting.Now;
        var call = new Call(this, kind, message, now + timeout, cancel)
        {
            OnWaiting = onWaiting,
            Patience = hasRoom && !needsStore ? Patience.Of(timeout, now) : null,
        };
        int freePlaces = 0;
        if (call.Patience is not null)
        {
            freePlaces = Limits.PendingGroups + 1 - Interlocked.Increment(ref _directCalls);
            Interlocked.Add(ref _directWeight, message.Weight);
        }

        try
        {
            _queues.Add(kind.Name, call, freePlaces);
        }
        catch (JobException)
        {
            call.LeaveDirectPath();
            setting.Telemetry.Jobs.CountCommand(kind.Name, "refused");
            throw;
        }

        return await call.Done.Task.WaitAsync(cancel).ConfigureAwait(false);
    }

    /// <returns>False for a repetition.</returns>
    private async Task<bool> StoreAsync(JobKind kind, OutgoingMessage command, CancellationToken cancel)
    {
        while (!await store.SendAsync(command, kind.Options, revived: null, cancel).ConfigureAwait(false))
        {
            IdHolder? holder = await JobClient.Guarded(mayWrite: false, () => _ids.ReadAsync(command))
                .ConfigureAwait(false);
            if (holder is not (null or IdHolder.Failed) && !IdKeyClient.IsRepetition(command, holder))
            {
                throw await JobClient.Guarded(mayWrite: false, () => _ids.RefusalOfAsync(command, holder))
                    .ConfigureAwait(false);
            }

            // A call that is waiting may still fail, and is not retried then. If it succeeds, the partition ignores
            // this command.
            if (holder is not (null or IdHolder.Failed or IdHolder.Waiting { IsCall: true }))
            {
                return false;
            }

            command = command with { ReplacedEntry = holder?.Entry };
        }

        return true;
    }

    private sealed class Enqueued(EntitySender sender, JobKind kind, OutgoingMessage message, CancellationToken cancel)
        : OutgoingCommand(message)
    {
        // The sender's own task already keeps the caller's code off its thread.
        public TaskCompletionSource<bool> Done { get; } = new();

        public override void Store(Action onSettled) => _ = StoreAsync(onSettled);

        private async Task StoreAsync(Action onSettled)
        {
            Task<bool> storing = sender.StoreAsync(kind, Message, cancel);
            await ((Task)storing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            onSettled();
            Done.SetFromTask(storing);
        }
    }

    private sealed class Call(
        EntitySender sender, JobKind kind, OutgoingMessage message, TimeSpan deadline, CancellationToken cancel)
        : OutgoingCommand(message)
    {
        private const string MayBeApplied = "The entity's owner may have applied it.";

        public TaskCompletionSource<ByteString?> Done { get; } = new(sender.Setting.Continuations);

        public Func<Task>? OnWaiting { get; init; }

        public override void Store(Action onSettled)
        {
            LeaveDirectPath();
            _ = StoreAsync(onSettled);
        }

        public void LeaveDirectPath()
        {
            if (Patience is not null)
            {
                Interlocked.Decrement(ref sender._directCalls);
                Interlocked.Add(ref sender._directWeight, -Message.Weight);
            }
        }

        public override void OnDirectReply(ByteString reply)
        {
            LeaveDirectPath();
            sender.Setting.Telemetry.Jobs.CountCommand(kind.Name, "direct");
            Done.SetResult(reply);
        }

        private async Task StoreAsync(Action onSettled)
        {
            TimeSpan now = sender.Setting.Now;
            TimeSpan? window = Message.Id is null ? null : kind.Options.ExplicitDuplicateWindow;
            if (now - SentAt is { } age && !IdRetention.MayStoreCopy(age, window))
            {
                onSettled();
                Done.SetException(new JobException(
                    "AO-JOB-0322", $"This process was paused during the call. {MayBeApplied}", isOutcomeUnknown: true));
                return;
            }

            try
            {
                Done.SetResult(await sender._stored
                    .CallAsync(Message, kind.Options, deadline - now, onSettled, OnWaiting, cancel)
                    .ConfigureAwait(false));
            }
            catch (JobException failure) when (SentAt is not null && !failure.IsOutcomeUnknown)
            {
                Done.SetException(failure.WithUnknownOutcome(MayBeApplied));
            }
            catch (OperationCanceledException) when (cancel.IsCancellationRequested)
            {
                Done.SetCanceled(cancel);
            }
            catch (Exception failure)
            {
                Done.SetException(failure);
            }
        }
    }
}
