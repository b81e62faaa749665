using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The entities of one kind. It finds that kind at its first use, when the orchestrators have started.
/// </summary>
/// <param name="kind">Null for the only one with this state.</param>
internal class EntityClient<TState>(
    Func<IEnumerable<(OrchestratorSetting Setting, MessageSender Sender)>> find, string? kind) : IEntities<TState>
{
    private const int MaxCallDepth = 32;

    private Bound Own => field ??= Bind();

    public async Task<TReply> CallAsync<TReply>(string entityId, object command, string? id, CancellationToken cancel)
    {
        ByteString reply = await SendCallAsync(entityId, command, id, cancel).ConfigureAwait(false);
        return StoredReply.Read<TReply>(reply, Own.Setting.Envelopes);
    }

    public Task CallAsync(string entityId, object command, string? id, CancellationToken cancel) =>
        SendCallAsync(entityId, command, id, cancel);

    public async Task<bool> EnqueueAsync(string entityId, object command, string? id, CancellationToken cancel) =>
        await Own.Sender.Inboxes.EnqueueAsync(Pack(entityId, command), id, Own.Kind.Options, cancel)
            .ConfigureAwait(false);

    public async Task<TState?> GetStateAsync(string entityId, CancellationToken cancel)
    {
        JobAddress.RequireName(entityId, "id of an entity");
        KeyValue? stored = await JobClient
            .Guarded(mayWrite: false, () => Own.Setting.Reads.GetAsync(Own.Keys.Record(entityId)).WaitAsync(cancel))
            .ConfigureAwait(false);
        ByteString? state = EntityRecord.Of(stored).State;
        return state is null ? default : StoredValues.Read(Own.Options.Codec, state, "state");
    }

    public async Task<ImmutableArray<string>> ListPageAsync(int limit, string? after, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 10_000);
        string prefix = Own.Keys.Records;
        RangeResponse page = await ReadPageAsync(prefix, limit, after, keysOnly: true, cancel).ConfigureAwait(false);
        IEnumerable<string> names = page.Kvs.Select(record => record.Key.ToStringUtf8()[prefix.Length..]);
        return [.. names.Select(name => IdText.Unescape(name) ?? name)];
    }

    public async Task<ImmutableArray<InboxEntry>> ListDeadLettersAsync(
        int limit, string? after, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, 100);
        InboxKeys inbox = Own.Keys.Inbox;
        string prefix = inbox.Entry(Own.Keys.Address, InboxKeys.DeadLetters);
        RangeResponse page = await ReadPageAsync(prefix, limit, after, keysOnly: false, cancel).ConfigureAwait(false);
        return [.. page.Kvs.Select(dead => StoredMessage.Of(inbox, dead).ToEntry(InboxEntryState.DeadLetter))];
    }

    public Task<int> RetryDeadLettersAsync(string? key, CancellationToken cancel) =>
        JobClient.Guarded(mayWrite: true, () => Own.Sender.Inboxes.Repairs.RetryAsync(Own.Keys.Address, key, cancel));

    public Task<int> DiscardDeadLettersAsync(string? key, CancellationToken cancel) =>
        JobClient.Guarded(mayWrite: true, () => Own.Sender.Inboxes.Repairs.DiscardAsync(Own.Keys.Address, key, cancel));

    private async Task<ByteString> SendCallAsync(string entityId, object command, string? id, CancellationToken cancel)
    {
        OrchestratorSetting setting = Own.Setting;
        Envelope packed = Pack(entityId, command);
        string entity = $"{Own.Kind.Name}/{entityId}";
        IReadOnlyList<string> callers = RunningTurn.Callers;
        if (callers.Count >= MaxCallDepth || callers.Contains($"{setting.Root}{entity}", StringComparer.Ordinal))
        {
            throw new JobException(
                "AO-JOB-0321",
                $"The call to {entity} was not sent: it would close a cycle, or a chain of over {MaxCallDepth} calls. "
                + $"Use Send, which does not wait. These entities are waiting: {ListText.Of(callers)}.");
        }

        OutgoingMessage call = setting.Encoder.Command(packed, id, setting.Time.GetUtcNow(), Activity.Current, callers);
        TimeSpan timeout = Own.Options.CallTimeout;
        ByteString reply = await JobClient
            .Guarded(mayWrite: true, () => Own.Sender.Replies.CallAsync(call, Own.Kind.Options, timeout, cancel))
            .ConfigureAwait(false) ?? throw new JobException(
                "AO-JOB-0322",
                $"{packed.Type} for {entity} is stored, but has no reply within CallTimeout ({timeout}). It will still "
                + "be handled, and a call with the same id gets its reply.",
                isOutcomeUnknown: true);
        StoredReply.RequireSuccess(reply, entity);
        return reply;
    }

    private Envelope Pack(string entityId, object command)
    {
        ArgumentNullException.ThrowIfNull(command);
        return Own.Setting.Envelopes.Pack(Own.Kind, entityId, command);
    }

    private Task<RangeResponse> ReadPageAsync(
        string prefix, int limit, string? after, bool keysOnly, CancellationToken cancel)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        var range = new RangeRequest
        {
            Key = ByteString.CopyFromUtf8($"{prefix}{IdText.Escape(after ?? "")}\0"),
            RangeEnd = KeyRange.Prefix(prefix).End,
            Limit = limit,
            KeysOnly = keysOnly,
        };
        IEtcdClient etcd = Own.Setting.Etcd;
        return JobClient.Guarded(mayWrite: false, () => etcd.Kv.RangeAsync(range, default, cancel).AsTask());
    }

    private Bound Bind()
    {
        Bound[] fitting =
        [
            .. from started in find()
               from added in started.Setting.Options.Jobs
               where added.Entities is EntityOptions<TState>
               where kind is null || kind.Equals(added.Name, StringComparison.Ordinal)
               select new Bound(added, started.Setting, started.Sender),
        ];
        string type = typeof(TState).Name;
        return fitting switch
        {
            [var only] => only,
            [] => throw new InvalidOperationException(
                $"No orchestrator that has started has such entities. Call o.AddEntities<MyActor, {type}>"
                + $"(\"{kind ?? "kind"}\") or AddEntityClient, and use them after the host has started."),
            _ => throw new InvalidOperationException(
                $"Several kinds of entities have {type}: {ListText.Of(fitting.Select(one => one.Kind.Name))}. Name "
                + $"one: [FromKeyedServices(\"{fitting[0].Kind.Name}\")] IEntities<{type}> entities."),
        };
    }

    private sealed record Bound(JobKind Kind, OrchestratorSetting Setting, MessageSender Sender)
    {
        public EntityKeys Keys { get; } = new(Sender.Inboxes.Keys, Kind.Name);

        public EntityOptions<TState> Options => (EntityOptions<TState>)Kind.Entities!;
    }
}
