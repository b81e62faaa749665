using System.Buffers;
using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd;
using Google.Protobuf;

namespace ActorOrchestrator.DataMigration;

/// <summary>
/// Sends commands to the leader of a migration cluster. It only needs etcd, and does not need to know the leader.
/// </summary>
/// <remarks>
/// A command is a key with its own lease. The leader writes the reply to that key in the same transaction that executes
/// the command. So a command is executed once or not at all, and the caller learns which, even if the leader changes in
/// between.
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

    /// <param name="etcd">The cluster's etcd client; it is not disposed.</param>
    /// <param name="options">The cluster's name and secret key; null for the default cluster.</param>
    /// <param name="time">Null for the real clock.</param>
    public MigrationClient(IEtcdClient etcd, MigrationOptions? options = null, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(etcd);
        _etcd = etcd;
        _keys = DmKeys.Of((options ?? new MigrationOptions()).Cluster);
        _secretKey = options?.SecretKey;
        _time = time ?? MigrationDefaults.Clock;
    }

    /// <summary>The caller's name, which is recorded in the journal.</summary>
    public string By { get; init; } = "";

    /// <summary>Sends a command and waits for the result.</summary>
    /// <param name="command">The command to execute.</param>
    /// <param name="timeout">
    /// How long to wait for a leader to handle the command; null for 10 seconds. After that it is withdrawn, and
    /// refused with AO-MST-4301.
    /// </param>
    /// <param name="cancellationToken">Stops waiting; the outcome of the command is then unknown.</param>
    /// <exception cref="EtcdException">etcd could not be reached; the outcome of the command is unknown.</exception>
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
