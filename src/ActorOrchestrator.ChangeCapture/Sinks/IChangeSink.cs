using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Hosting;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>Where the changes of a feed go.</summary>
/// <remarks>
/// <para>
/// <b>Threading.</b> The processor of one feed makes one call at a time. It creates an instance each time the feed
/// starts or reconnects to its source, and disposes it afterwards. A call must not block its thread.
/// </para>
/// <para>
/// <b>Redelivery.</b> After a crash, about a second of changes is delivered again, in order. Apply a change unless its
/// <see cref="Change.Ts"/> is smaller than the one that you have stored with the row.
/// </para>
/// <para>
/// <b>Failure.</b> After an exception, the same batch is retried indefinitely, with a backoff of 1 second to 1 minute.
/// Only a final <see cref="SinkException"/> fails the feed. Nothing is skipped unless an operator asks for it.
/// </para>
/// </remarks>
public interface IChangeSink : IAsyncDisposable
{
    /// <summary>Writes a batch of changes, and completes when they are durable.</summary>
    /// <param name="batch">
    /// At least one change, and rarely more than 4,096 or 4 MiB, in log order. A large transaction spans several
    /// batches. A slow sink gets smaller ones, so that each takes about a second.
    /// </param>
    /// <param name="cancel">Fires when the capture has lost the feed, or has waited 10 seconds to stop.</param>
    ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel);
}

/// <summary>A sink of this project. Its batches may end inside a transaction.</summary>
internal interface IBuiltInSink : IChangeSink
{
    /// <summary>A batch of fewer changes is not answered sooner.</summary>
    int LeastChanges { get; }

    /// <summary>Tells whether it would work, without sending a change.</summary>
    /// <param name="tables">Those of the feed, as far as they are known.</param>
    /// <param name="cancel">Gives up.</param>
    /// <exception cref="SinkException">It would not work at all.</exception>
    Task<ImmutableArray<Finding>> CheckAsync(ImmutableArray<QualifiedName> tables, CancellationToken cancel);
}

/// <summary>A sink that sends queued batches ahead of their writes. A write waits for the oldest of them, and nothing
/// is sent between a failed write and its repetition.</summary>
internal interface IQueueingSink : IChangeSink
{
    /// <summary>The weight that a batch should have.</summary>
    int BatchWeight { get; }

    /// <summary>Completes when it wants another batch.</summary>
    Task Room { get; }

    /// <summary>Returns at once. A failure is thrown when the batch is written.</summary>
    void Enqueue(ReadOnlyMemory<Change> batch);

    /// <summary>Drops the newest batch, unless a part of it was sent. No batch may be queued afterwards.</summary>
    bool TryWithdrawNewest();
}

/// <summary>A sink whose writes are durable only after a commit. A failure that is not final takes back all that it
/// has not committed; a final one only its batch.</summary>
internal interface ICommittingSink : IChangeSink
{
    Task CommitAsync(CancellationToken cancel);
}

/// <summary>A sink failed to write a batch.</summary>
/// <param name="reason">A human-readable reason. It is stored in etcd, so it must not contain secrets.</param>
/// <param name="isFinal">Whether the failure is permanent: the feed then fails until it is resumed.</param>
/// <param name="innerException">The cause, if there is one.</param>
public sealed class SinkException(string reason, bool isFinal = false, Exception? innerException = null)
    : Exception(reason, innerException)
{
    /// <summary>Whether the failure is permanent, so that retrying is pointless.</summary>
    public bool IsFinal => isFinal;

    /// <summary>The minimum delay before the next attempt.</summary>
    /// <value>The default is zero; more than 10 minutes counts as 10.</value>
    public TimeSpan RetryAfter { get; init; }

    internal bool IsTooLarge { get; init; }

    /// <summary>Whether a handler has failed at the end of its batch, so that any change may be the cause.</summary>
    internal bool IsOfFlush { get; init; }

    internal Finding Finding =>
        new(IsTooLarge ? "AO-CAP-8202" : isFinal ? "AO-CAP-8201" : "AO-CAP-8203", Message) { IsPassing = !isFinal };
}

/// <summary>What a sink knows of its feed. Take it as a parameter of the constructor if you need it.</summary>
public sealed class SinkContext
{
    private readonly IReadOnlyDictionary<string, string>? _options;
    private readonly Lock _formatting = new();
    private MessageWriter? _writer;

    /// <summary>Creates a context for a test of a sink, with the format <c>debezium</c>.</summary>
    /// <param name="feed">The name of the feed.</param>
    /// <param name="options">The <see cref="Options"/>; none by default.</param>
    /// <param name="epoch">The <see cref="Epoch"/>.</param>
    /// <exception cref="FeedException">AO-CAP-8100: the name is invalid.</exception>
    public SinkContext(string feed, IReadOnlyDictionary<string, string>? options = null, long epoch = 1)
        : this(DefaultFeed(feed), options, epoch)
    {
    }

    /// <summary>Creates a context for a test of a sink, with the name, format and topics of a feed.</summary>
    /// <param name="feed">Its references are not resolved, so the test needs no secrets.</param>
    /// <param name="options">The <see cref="Options"/>. By default the feed's; one with a reference is empty.</param>
    /// <param name="epoch">The <see cref="Epoch"/>.</param>
    public SinkContext(FeedDefinition feed, IReadOnlyDictionary<string, string>? options = null, long epoch = 1)
        : this(
            feed?.Unresolved() ?? throw new ArgumentNullException(nameof(feed)), epoch, static () => true,
            CaptureDefaults.Clock, Timeout.InfiniteTimeSpan) => _options = options;

    internal SinkContext(FeedSpec spec, long epoch, Func<bool> mayWrite, TimeProvider time, TimeSpan sessionTtl) =>
        (Spec, Epoch, Gate, Time, SessionTtl) = (spec, epoch, mayWrite, time, sessionTtl);

    /// <summary>The name of the feed.</summary>
    public string Feed => Spec.Name;

    /// <summary>Increases each time the feed moves to another capture: a fencing token for your store.</summary>
    public long Epoch { get; }

    /// <summary>The fields of <c>sink:</c> beside <c>type</c>, with their references resolved.</summary>
    public IReadOnlyDictionary<string, string> Options => _options ?? Spec.Sink.Options;

    /// <summary>
    /// Whether this capture still has its session, computed now. It is checked before each batch; check it yourself
    /// between the steps of a long one.
    /// </summary>
    public bool MayWrite => Gate();

    internal FeedSpec Spec { get; }

    internal TimeProvider Time { get; }

    internal TimeSpan SessionTtl { get; }

    /// <summary>The feed's id, which another feed of its name does not have, and a number that differs for each
    /// snapshot that was asked for.</summary>
    internal (string Feed, long Request) Identity { get; set; } = ("", 0);

    /// <summary>The key of the feed's <see cref="Keys.StatusRecord"/>; null if it has none, as in a test.</summary>
    internal string? StatusKey { get; init; }

    /// <summary>Takes the sign that a part of the batch is durable, with the number of its changes if it is known.
    /// </summary>
    internal Action<int> Answered { get; set; } = static _ => { };

    /// <summary>Takes a time for which the receiver refuses to read, because of a quota.</summary>
    internal Action<TimeSpan> Throttled { get; set; } = static _ => { };

    /// <summary>Takes a failure that is retried, for the log.</summary>
    internal Action<Finding> Retries { get; init; } = static _ => { };

    /// <summary>Takes the name of the client that sends, for the log.</summary>
    internal Action<string> Uses { get; init; } = static _ => { };

    /// <summary>What an earlier sink of the feed has given to <see cref="Remember"/>.</summary>
    internal ImmutableSortedDictionary<string, string>? Ids { get; init; }

    internal Action<ImmutableSortedDictionary<string, string>> Remember { get; init; } = static _ => { };

    /// <summary>Stops the feed, because what it has sent is gone. Takes the reason and the remedy.</summary>
    internal Action<string> Lost { get; init; } = static _ => { };

    /// <summary>Takes what does not stop the feed, but should be known.</summary>
    internal Action<Finding> Note { get; init; } = static _ => { };

    private Func<bool> Gate { get; }

    /// <summary>Converts changes to messages in the feed's <c>format</c>, or by its <c>debezium</c> settings.</summary>
    /// <returns>The messages in order. A change gives none, one, or one and a tombstone.</returns>
    /// <exception cref="FeedException">
    /// AO-CAP-8205 or AO-CAP-8206: a change does not fit the format. Let it propagate, and the feed fails with it.
    /// </exception>
    /// <exception cref="NotSupportedException">
    /// The format needs the SQL types of the columns, and a change was not read from a database.
    /// </exception>
    public IReadOnlyList<SinkMessage> Format(ReadOnlyMemory<Change> batch)
    {
        List<SinkMessage> formatted = new(batch.Length);
        List<Message> messages = [];
        DateTimeOffset now = Time.GetUtcNow();
        lock (_formatting)
        {
            _writer ??= MessageWriter.For(Spec);
            foreach (Change change in batch.Span)
            {
                if (Spec.DescribesTables && change is { Row: not null, Table.Definitions: [] })
                {
                    throw new NotSupportedException(
                        $"canal-json and debezium settings need the SQL types of {change.Table}, which a change "
                        + "created in code lacks. Test with the format debezium, row or outbox, or with a database.");
                }

                messages.Clear();
                _writer.AddMessages(change, now, messages);
                formatted.AddRange(messages.Select(message => new SinkMessage(BrokerKeys.Normalize(message), change)));
            }
        }

        return formatted;
    }

    /// <exception cref="SinkException">The session is over.</exception>
    internal void RequireSession() =>
        _ = MayWrite ? this : throw new SinkException("This capture has lost its session.");

    private static FeedDefinition DefaultFeed(string name) => FeedDefinition.Declare(
        new JsonObject { ["name"] = name, ["tables"] = "*.*", ["sink"] = new JsonObject { ["type"] = "test" } });
}
