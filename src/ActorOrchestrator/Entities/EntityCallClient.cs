using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Messaging;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Sends the calls and commands of one process to the entities of one kind. Thread-safe.</summary>
internal sealed class EntityCallClient(OrchestratorSetting setting, JobKind kind, TimeSpan timeout)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan MinReplyTime = TimeSpan.FromSeconds(1);

    public OrchestratorSetting Setting => setting;

    public JobKind Kind => kind;

    public EntityStoreClient Store => field ??= new(setting.Entities.Inboxes, kind.Name);

    /// <exception cref="JobException">It cannot be stored.</exception>
    public Envelope Pack(string entity, object command, DateTimeOffset? deadline = null)
    {
        ArgumentNullException.ThrowIfNull(command);
        return setting.Envelopes.Pack(kind, entity, command) with
        {
            DuplicateWindow = kind.Options.ExplicitDuplicateWindow,
            IdCoversBody = kind.Options.IdCoversBody,
            Deadline = deadline,
        };
    }

    public Task<bool> EnqueueAsync(Envelope command, string? id, CancellationToken cancel) =>
        SendAsync(command, id, () => setting.Telemetry.Jobs.CountAsync(
            kind.Name, setting.Entities.Sender.EnqueueAsync(kind, Encode(command, id, callers: null), cancel)));

    public ReplyReader ReaderFor(object command, Type state) =>
        new(setting.Envelopes, command.GetType().Assembly, state.Assembly);

    /// <summary>Calls an entity, and waits within the timeout for a version that knows all members of the command.
    /// </summary>
    /// <remarks>It waits here, because in the inbox it would hold up all other callers until the deploy has ended.
    /// </remarks>
    /// <returns>The <see cref="StoredReply"/> of a handler that has succeeded.</returns>
    public Task<ByteString> CallAsync(Envelope command, string? id, CancellationToken cancel) =>
        SendAsync(command, id, () => CallUntilKnownAsync(command, id, cancel));

    /// <returns>Whether it has changed anything.</returns>
    public async Task<bool> OrderAsync(Envelope order, CancellationToken cancel) =>
        StoredReply.OfOrder(hasChanged: true) == await CallAsync(order, id: null, cancel).ConfigureAwait(false);

    /// <inheritdoc cref="CallAsync" path="/returns"/>
    public async Task<ByteString> CallOnceAsync(Envelope command) =>
        Successful(await ExchangeAsync(command, id: null, timeout, default).ConfigureAwait(false), command);

    private static async Task<T> SendAsync<T>(Envelope command, string? id, Func<Task<T>> send)
    {
        SentIds? ofHandler = RetriedWork.SentIdsOf(id);
        ofHandler?.Add(command, id!);
        try
        {
            return await send().ConfigureAwait(false);
        }
        catch (JobException failure) when (id is not null && !failure.IsOutcomeUnknown)
        {
            // Only the partition knows all ids, and these failures do not come from there.
            if (failure.Code is JobException.InboxFullCode or JobException.StoreFailedCode)
            {
                throw failure.WithUnknownOutcome("An earlier attempt with its id may have been applied.");
            }

            ofHandler?.Remove(command, id);
            throw;
        }
    }

    private async Task<ByteString> CallUntilKnownAsync(Envelope command, string? id, CancellationToken cancel)
    {
        TimeSpan deadline = setting.Now + timeout;
        for (int refusals = 0; ; refusals++)
        {
            ByteString reply = await ExchangeAsync(command, id, deadline - setting.Now, cancel).ConfigureAwait(false);
            TimeSpan pause = Backoff.Doubled(FirstPause, MaxPause, refusals);

            // The last attempt needs time for its reply, or the caller would not learn that nothing has changed.
            if (!StoredReply.NeedsOtherVersion(reply) || setting.Now + pause + MinReplyTime > deadline)
            {
                return Successful(reply, command);
            }

            await Task.Delay(pause, setting.Time, cancel).ConfigureAwait(false);
        }
    }

    private OutgoingMessage Encode(Envelope command, string? id, IReadOnlyList<string>? callers)
    {
        DateTimeOffset now = setting.Time.GetUtcNow();
        if (id is null)
        {
            return setting.Encoder.Command(command, id, now, Activity.Current, callers);
        }

        bool isCall = callers is not null;
        IdHold? hold = RetriedWork.HoldOf(id);
        Fingerprint fingerprint = command.IdCoversBody
            ? Fingerprint.OfBody(id, command.Type, command.Body)
            : Fingerprint.OfType(id, command.Type);
        command = command with
        {
            DuplicateWindow = command.DuplicateWindow ?? (isCall ? RetriedWork.RepeatWindowOf(id) : null),
            Fingerprint = fingerprint.Value,
        };
        return setting.Encoder.Command(command, id, now, Activity.Current, callers, isCall ? hold : null) with
        {
            Hold = hold,
            KeyWindow = IdRetention.KeyWindowOf(isCall, command.DuplicateWindow),
        };
    }

    private ByteString Successful(ByteString reply, Envelope command)
    {
        StoredReply.RequireSuccess(reply, $"{kind.Name}/{command.Entity}");
        return reply;
    }

    private async Task<ByteString> ExchangeAsync(Envelope command, string? id, TimeSpan left, CancellationToken cancel)
    {
        IReadOnlyList<string> callers = RunningTurn.Callers;
        OutgoingMessage call = Encode(command, id, callers);
        Func<Task>? onWaiting = null;
        if (callers.Count > 0)
        {
            var cycles = new CallCycleClient(setting, call, callers);
            cycles.RequireOpenChain();
            onWaiting = cycles.BreakDeadlockAsync;
        }

        ByteString reply = await JobClient
            .Guarded(mayWrite: true, () => setting.Entities.Sender.CallAsync(kind, call, left, onWaiting, cancel))
            .ConfigureAwait(false) ?? throw new JobException(
                "AO-JOB-0322",
                $"{command.Type} for {kind.Name}/{command.Entity} is stored, but has no reply within CallTimeout "
                + $"({timeout}). It stays in the inbox, and a call with the same id gets its reply. Check that a "
                + "process runs this kind. The alerts, the dashboard and `ao entity show` name other causes.",
                isOutcomeUnknown: true);
        return id is null ? reply : StoredReply.WithoutCommand(reply, command.Type, id);
    }
}
