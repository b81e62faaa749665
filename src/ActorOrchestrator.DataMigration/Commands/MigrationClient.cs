using System.Buffers;
using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator.DataMigration;

/// <summary>Asks the leader of a migration cluster to do something. It needs the store alone, and knows no
/// leader.</summary>
/// <remarks>
/// A command is a key with a lease of its own. The leader writes the answer there, in the transaction that does what
/// was asked. So it is done once or not at all, and who asks learns which: also if leaders change meanwhile.
/// </remarks>
public sealed class MigrationClient
{
    /// <summary>The code of a command that no leader decided in time.</summary>
    internal const string UndecidedCode = "AO-MST-4301";

    private static readonly StoredCodec<CommandRecord> Codec = new(DmJson.Default.CommandRecord);

    private readonly IEtcdClient _etcd;
    private readonly DmKeys _keys;
    private readonly TimeProvider _time;
    private readonly SecretKey? _secretKey;

    /// <param name="etcd">The store of the cluster; it is not disposed of.</param>
    /// <param name="options">Which cluster, and its secret key; null for the default one.</param>
    /// <param name="time">Null for the real clock.</param>
    public MigrationClient(IEtcdClient etcd, MigrationOptions? options = null, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(etcd);
        _etcd = etcd;
        _keys = DmKeys.Of((options ?? new MigrationOptions()).Cluster);
        _secretKey = options?.SecretKey;
        _time = time ?? MigrationDefaults.Clock;
    }

    /// <summary>Who asks, for the journal.</summary>
    public string By { get; init; } = "";

    /// <summary>Has a command done.</summary>
    /// <param name="command">What is asked for.</param>
    /// <param name="timeout">How long a leader may take to decide it; null for 10 seconds. Then it is withdrawn, and
    /// refused with AO-MST-4301.</param>
    /// <param name="cancellationToken">Gives up: whether it is done is not known then.</param>
    /// <exception cref="EtcdException">The store was not reached: whether it is done is not known.</exception>
    public async Task<MigrationReply> AskAsync(
        MigrationCommand command, TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(command);
        TimeSpan patience = timeout ?? Limits.AnswerWait;
        long ttl = (long)Math.Ceiling((patience + Limits.CommandRest).TotalSeconds);
        LeaseGrantResponse lease = await _etcd.Lease
            .GrantAsync(new LeaseGrantRequest { TTL = ttl }, default, cancellationToken).ConfigureAwait(false);
        try
        {
            // The lease is new, and so is an id that is made of it.
            string id = lease.ID.ToString("x16", CultureInfo.InvariantCulture);
            string key = _keys.Commands.At(id).Key.ToString();
            MigrationCommand sent = _secretKey is null ? command : StoredSecrets.Encrypted(command, _secretKey);
            await SendAsync(key, sent, lease.ID, cancellationToken).ConfigureAwait(false);
            MigrationReply reply =
                await HearAsync(key, lease.Header.Revision + 1, patience, cancellationToken).ConfigureAwait(false);
            return reply is MigrationReply.Accepted accepted
                ? accepted with { Notes = accepted.Notes.AddRange(StoredSecrets.Warnings(command, _secretKey)) }
                : reply;
        }
        finally
        {
            await EndAsync(lease.ID).ConfigureAwait(false);
        }
    }

    // A repeated put could overwrite the answer, and the command would be done twice.
    private async Task SendAsync(string key, MigrationCommand command, long lease, CancellationToken stop)
    {
        var value = new ArrayBufferWriter<byte>();
        Codec.Write(new CommandRecord(command, By), value);
        RequestOp put = Op.Put(ByteString.CopyFromUtf8(key), ByteString.CopyFrom(value.WrittenSpan), lease);
        await new TxnBuilder().And(Guard.IsAbsent(key)).Then(put)
            .CommitAsync(_etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, stop).ConfigureAwait(false);
    }

    private async Task<MigrationReply> HearAsync(string key, long from, TimeSpan patience, CancellationToken stop)
    {
        var spec = new WatchSpec(KeyRange.Single(key)) { StartRevision = from };
        IEtcdWatcher watcher = _etcd.Watch.Open(spec);
        await using (watcher.ConfigureAwait(false))
        {
            Task<MigrationReply> answer = ReadAsync(watcher, patience, stop);
            try
            {
                return await answer.WaitAsync(patience, _time, stop).ConfigureAwait(false);
            }
            catch (TimeoutException)
            {
                // A key that was written once has no answer. Whatever comes first, the watch tells it: the answer, or
                // the end of the key.
                await new TxnBuilder().And(Guard.Version(key).EqualTo(1)).Then(Op.Delete(key))
                    .CommitAsync(_etcd.Kv, new CallOptions { Repeat = RepeatRule.Idempotent }, stop)
                    .ConfigureAwait(false);
                return await answer.ConfigureAwait(false);
            }
        }
    }

    private static async Task<MigrationReply> ReadAsync(
        IEtcdWatcher watcher, TimeSpan patience, CancellationToken stop)
    {
        await foreach (WatchBatch batch in watcher.ReadAllAsync(stop).ConfigureAwait(false))
        {
            foreach (Event change in batch.Events)
            {
                if (change.Type is Event.Types.EventType.Delete)
                {
                    return NotTaken(patience);
                }

                if (Codec.Read(change.Kv.Value.Span).Answer is { } answer)
                {
                    return ReplyOf(answer, change.Kv.ModRevision);
                }
            }
        }

        return NotTaken(patience);
    }

    private static MigrationReply ReplyOf(AnswerRecord answer, long revision) => answer.Code is ""
        ? new MigrationReply.Accepted(revision, answer.Operation, answer.Details)
        : new MigrationReply.Refused(answer.Code, answer.Message, answer.Details);

    private static MigrationReply.Refused NotTaken(TimeSpan patience) => new(
        UndecidedCode,
        string.Create(
            CultureInfo.InvariantCulture,
            $"No leader handled the command within {patience.TotalSeconds:0.#} s. It was withdrawn, and nothing has "
                + $"changed."),
        []);

    // The key ends with its lease, read or not. Nobody waits long for that: both end by themselves, too.
    private async Task EndAsync(long lease)
    {
        try
        {
            await _etcd.Lease
                .RevokeAsync(lease, new CallOptions { Deadline = Limits.CommandEnd }, CancellationToken.None)
                .ConfigureAwait(false);
        }
        catch (EtcdException)
        {
            // It expires.
        }
    }
}
