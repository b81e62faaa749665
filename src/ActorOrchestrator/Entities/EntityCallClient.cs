using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Messaging;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Sends the calls and commands of one process to the entities of one kind. Thread-safe.</summary>
internal sealed class EntityCallClient(
    OrchestratorSetting setting, MessageSender sender, JobKind kind, TimeSpan timeout)
{
    public OrchestratorSetting Setting => setting;

    public JobKind Kind => kind;

    public EntityStoreClient Store { get; } = new(sender.Inboxes, kind.Name);

    /// <exception cref="JobException">It cannot be stored.</exception>
    public Envelope Pack(string entity, object command)
    {
        ArgumentNullException.ThrowIfNull(command);
        return setting.Envelopes.Pack(kind, entity, command);
    }

    public Task<bool> EnqueueAsync(Envelope command, string? id, CancellationToken cancel) =>
        setting.Telemetry.Jobs.CountAsync(kind.Name, sender.Inboxes.EnqueueAsync(command, id, kind.Options, cancel));

    /// <returns>The <see cref="StoredReply"/> of a handler that has succeeded.</returns>
    public async Task<ByteString> CallAsync(Envelope command, string? id, CancellationToken cancel)
    {
        string entity = $"{kind.Name}/{command.Entity}";
        IReadOnlyList<string> callers = RunningTurn.Callers;
        OutgoingMessage call =
            setting.Encoder.Command(command, id, setting.Time.GetUtcNow(), Activity.Current, callers);
        Func<Task>? onWaiting = null;
        if (callers.Count > 0)
        {
            var cycles = new CallCycleClient(sender.Inboxes, setting.Root, call, callers);
            cycles.RequireOpenChain();
            onWaiting = cycles.BreakDeadlockAsync;
        }

        ByteString reply = await JobClient
            .Guarded(mayWrite: true, () => sender.Replies.CallAsync(call, kind.Options, timeout, onWaiting, cancel))
            .ConfigureAwait(false) ?? throw new JobException(
                "AO-JOB-0322",
                $"{command.Type} for {entity} is stored, but has no reply within CallTimeout ({timeout}). It stays "
                + "in the inbox, and a call with the same id gets its reply. Check that a process runs this kind. The "
                + "alerts, the dashboard and `ao entity show` name other causes.",
                isOutcomeUnknown: true);
        reply = id is null ? reply : StoredReply.WithoutCommand(reply, command.Type, id);
        StoredReply.RequireSuccess(reply, entity);
        return reply;
    }
}
