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
    private static readonly TimeSpan MaxPatience = TimeSpan.FromSeconds(1);

    private readonly SendQueues _queues = new(setting, findRoute);
    private readonly StoredCalls _stored = new(setting, (EntityInboxKeys)store.Keys, store);
    private int _directWeight;

    private OrchestratorSetting Setting => setting;

    private EnqueueClient Store => store;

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
        var call = new Call(this, kind, message, setting.Now + timeout, cancel) { OnWaiting = onWaiting };

        // Only stored calls show who waits for whom, and only the key of an id can wait for the end of a retry.
        bool needsStore = onWaiting is not null || message.Hold is not null;
        bool hasRoom = Interlocked.Add(ref _directWeight, message.Weight) <= Limits.PendingGroups;
        if (hasRoom && !needsStore)
        {
            // The rest of the timeout is for storing it, since a call that times out must be in the inbox.
            call.Patience = TimeSpan.FromTicks(Math.Clamp(timeout.Ticks / 4, 0, MaxPatience.Ticks));
        }

        try
        {
            _queues.Add(kind.Name, call);
            return await call.Done.Task.WaitAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            Interlocked.Add(ref _directWeight, -message.Weight);
        }
    }

    private sealed class Enqueued(EntitySender sender, JobKind kind, OutgoingMessage message, CancellationToken cancel)
        : OutgoingCommand(message)
    {
        // The sender's own task already keeps the caller's code off its thread.
        public TaskCompletionSource<bool> Done { get; } = new();

        public override void Store(Action onSettled) => _ = StoreAsync(onSettled);

        private async Task StoreAsync(Action onSettled)
        {
            Task<bool> storing = sender.Store.SendAsync(Message, kind.Options, revived: null, cancel);
            await ((Task)storing).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            onSettled();
            Done.SetFromTask(storing);
        }
    }

    private sealed class Call(
        EntitySender sender, JobKind kind, OutgoingMessage message, TimeSpan deadline, CancellationToken cancel)
        : OutgoingCommand(message)
    {
        public TaskCompletionSource<ByteString?> Done { get; } = new(sender.Setting.Continuations);

        public Func<Task>? OnWaiting { get; init; }

        public override void Store(Action onSettled) => _ = StoreAsync(onSettled);

        public override void OnDirectReply(ByteString reply)
        {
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
                Done.SetException(Unknown("AO-JOB-0322", "This process was paused during the call.", cause: null));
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
                Done.SetException(Unknown(failure.Code, failure.Message[failure.Code.Length..].Trim(), failure));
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

        private static JobException Unknown(string code, string reason, Exception? cause) =>
            new(code, $"{reason} The entity's owner may have applied it.", isOutcomeUnknown: true, cause);
    }
}
