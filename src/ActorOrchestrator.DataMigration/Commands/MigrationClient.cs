using System.Buffers;
using System.Globalization;
using System.Runtime.ExceptionServices;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Running.Mailbox;
using Google.Protobuf;

namespace ActorOrchestrator.DataMigration;

/// <summary>
/// Sends commands to the leader of a migration cluster. It only needs etcd, and does not need to know the leader.
/// </summary>
/// <remarks>
/// A command is a key. The leader writes the reply to that key in the same transaction that executes the command. So a
/// command is executed once or not at all, and the caller learns which, even if the leader changes in between. Commands
/// that wait at the same time share one lease and one watch; while none waits, the client holds nothing in etcd.
/// </remarks>
public sealed class MigrationClient
{
    /// <summary>The code of a command that no leader decided in time.</summary>
    internal const string UndecidedCode = "AO-MST-4301";

    private static readonly StoredCodec<CommandRecord> Codec = new(DmJson.Default.CommandRecord);

    // A command has a lease, so that it does not outlive its sender for long; it cannot wait for ever.
    private static readonly TimeSpan LongestWait = TimeSpan.FromMinutes(10);

    private readonly MailboxClient _mailbox;
    private readonly SecretKey? _secretKey;

    /// <param name="etcd">The cluster's etcd client; it is not disposed.</param>
    /// <param name="options">The cluster's name and secret key; null for the default cluster.</param>
    /// <param name="time">Null for the real clock.</param>
    public MigrationClient(IEtcdClient etcd, MigrationOptions? options = null, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(etcd);
        string folder = DmKeys.Of((options ?? new MigrationOptions()).Cluster).CommandFolder;
        _mailbox = new MailboxClient(etcd, folder, time ?? MigrationDefaults.Clock, staysOpen: false);
        _secretKey = options?.SecretKey;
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
        TimeSpan patience = timeout == Timeout.InfiniteTimeSpan ? LongestWait : timeout ?? Limits.AnswerWait;
        ArgumentOutOfRangeException.ThrowIfLessThan(patience, TimeSpan.Zero, nameof(timeout));
        MigrationCommand sent = _secretKey is null ? command : StoredSecrets.Encrypted(command, _secretKey);
        var value = new ArrayBufferWriter<byte>();
        Codec.Write(new CommandRecord(sent, By), value);
        Delivery delivery = await _mailbox
            .SendAsync(ByteString.CopyFrom(value.WrittenSpan), patience, condition: null, cancellationToken)
            .ConfigureAwait(false);
        if (delivery is Delivery.Failed failed)
        {
            ExceptionDispatchInfo.Throw(failed.Failure);
        }

        MigrationReply reply = delivery is Delivery.Answered answered
            ? ReplyOf(AnswerOf(answered), answered.Revision)
            : NotTaken(patience);
        return reply is MigrationReply.Accepted accepted
            ? accepted with { Notes = accepted.Notes.AddRange(StoredSecrets.Warnings(command, _secretKey)) }
            : reply;
    }

    private static AnswerRecord AnswerOf(Delivery.Answered answered) => Codec.Read(answered.Value.Span).Answer
        ?? throw new InvalidOperationException("The key of the command was overwritten, but not with an answer.");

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
}
