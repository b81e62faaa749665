using System.Buffers;
using System.Globalization;
using System.Runtime.ExceptionServices;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Messaging.Mailboxes;
using Google.Protobuf;

namespace ActorOrchestrator.DataMigration;

/// <summary>
/// Sends commands to the leader of a migration cluster, and reads the status of its tasks. It only needs etcd, and does
/// not need to know the leader.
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

    private readonly Func<IEtcdClient> _etcd;
    private readonly Lazy<MailboxClient> _mailbox;

    /// <param name="etcd">The cluster's etcd client; it is not disposed.</param>
    /// <param name="options">The cluster's name and secret key; null for the default cluster.</param>
    /// <param name="time">Null for the real clock.</param>
    public MigrationClient(IEtcdClient etcd, MigrationOptions? options = null, TimeProvider? time = null)
        : this(() => etcd, options, time) => ArgumentNullException.ThrowIfNull(etcd);

    /// <summary>Asks for the etcd client only at the first call: a host creates its services before an embedded etcd
    /// has started.</summary>
    internal MigrationClient(Func<IEtcdClient> etcd, MigrationOptions? options, TimeProvider? time)
    {
        _etcd = etcd;
        Options = (options ?? new MigrationOptions()).WithKeyOf(etcd);
        Time = time ?? MigrationDefaults.Clock;
        string folder = DmKeys.Of(Options.Cluster).CommandFolder;

        // This mode does not cache an exception. A mailbox that loses the race holds nothing yet.
        _mailbox = new Lazy<MailboxClient>(
            () => new MailboxClient(etcd(), folder, Time, staysOpen: false), LazyThreadSafetyMode.PublicationOnly);
    }

    /// <summary>The caller's name, which is recorded in the journal.</summary>
    public string By { get; init; } = "";

    internal IEtcdClient Etcd => _etcd();

    internal MigrationOptions Options { get; }

    internal TimeProvider Time { get; }

    /// <summary>Reads the status of all tasks, ordered by name. It needs no leader.</summary>
    /// <param name="cancellationToken">Cancels the read.</param>
    /// <exception cref="EtcdException">etcd could not be reached.</exception>
    public async Task<ImmutableArray<MigrationTaskStatus>> ListTasksAsync(CancellationToken cancellationToken = default)
    {
        MigrationPicture picture = await ReadAsync(cancellationToken).ConfigureAwait(false);
        return [.. picture.Tasks.Select(task => new MigrationTaskStatus(task))];
    }

    /// <summary>Reads the status of one task. It needs no leader.</summary>
    /// <param name="task">The name of the task.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    /// <returns>Null if there is no such task.</returns>
    /// <exception cref="EtcdException">etcd could not be reached.</exception>
    public async Task<MigrationTaskStatus?> GetTaskAsync(string task, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(task);
        ImmutableArray<MigrationTaskStatus> all = await ListTasksAsync(cancellationToken).ConfigureAwait(false);
        return all.FirstOrDefault(status => status.Name.Equals(task, StringComparison.Ordinal));
    }

    /// <summary>Waits until a task has reached a goal on all of its sources. The wait continues while the task retries
    /// or has no worker.</summary>
    /// <param name="task">The name of the task.</param>
    /// <param name="goal">What to wait for.</param>
    /// <param name="timeout">How long to wait; null for 5 minutes. It can be infinite.</param>
    /// <param name="progress">Receives what is being waited for, whenever that changes.</param>
    /// <param name="cancellationToken">Stops waiting.</param>
    /// <returns>The status in which the task has reached the goal.</returns>
    /// <exception cref="MigrationException">The task has failed before it reached the goal; the code is that of its
    /// error. Or AO-MST-4330: the time has run out; AO-MST-4331: the task is paused; AO-SCH-4016: there is no such
    /// task.</exception>
    /// <exception cref="EtcdException">etcd could not be reached.</exception>
    public async Task<MigrationTaskStatus> WaitAsync(
        string task, TaskGoal goal, TimeSpan? timeout = null, IProgress<MigrationProgress>? progress = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(task);
        if (!Enum.IsDefined(goal))
        {
            throw new ArgumentOutOfRangeException(nameof(goal), goal, "There is no such goal.");
        }

        TaskView? latest = null;
        var waiter = new TaskWaiter(Time, TaskWaiter.Checked(timeout ?? TaskWaiter.DefaultTimeout), progress);
        await waiter.UntilAsync($"The status of task {task} cannot be read.", PollAsync, cancellationToken)
            .ConfigureAwait(false);
        return new MigrationTaskStatus(latest!);

        async Task<string?> PollAsync(CancellationToken token)
        {
            latest = (await ReadAsync(token).ConfigureAwait(false)).RequireTask(task);
            return TaskGoals.Missing(latest, goal);
        }
    }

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
        SecretKey key = Options.SecretKey!;
        if (StoredSecrets.SecretsOf(StoredSecrets.ServerOf(command)).Any() && key.Obstacle is { } obstacle)
        {
            return new MigrationReply.Refused("AO-CFG-4133", obstacle, []);
        }

        MigrationCommand sent = StoredSecrets.Encrypted(command, key);
        var value = new ArrayBufferWriter<byte>();
        Codec.Write(new CommandRecord(sent, By), value);
        Delivery delivery = await _mailbox.Value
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
            ? accepted with { Notes = accepted.Notes.AddRange(StoredSecrets.Warnings(command)) }
            : reply;
    }

    /// <summary>Reads the whole cluster at one revision.</summary>
    internal async Task<MigrationPicture> ReadAsync(CancellationToken stop)
    {
        var keys = DmKeys.Of(Options.Cluster);
        Snapshot snapshot = await Snapshot.ReadAsync(Etcd, keys.Root, stop).ConfigureAwait(false);
        return new MigrationPicture(SchedulerView.Of(keys, snapshot), Options, Time.GetUtcNow());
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
