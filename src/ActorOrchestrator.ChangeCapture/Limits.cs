namespace ActorOrchestrator.ChangeCapture;

/// <summary>Bounds on everything that can grow, repeat or wait, each with its reason.</summary>
internal static class Limits
{
    /// <summary>Feeds of a cluster: each may write its status once a second.</summary>
    public const int Feeds = 200;

    /// <summary>A feed's file; far below what etcd takes as a value.</summary>
    public const int FileBytes = 256 * 1024;

    /// <summary>Requests that wait for a feed's capture, and snapshots that wait for each other.</summary>
    public const int Requests = 32;

    /// <summary>Attempts of a command whose key others change at the same time.</summary>
    public const int CommandAttempts = 10;

    /// <summary>Reading stops when a batch has this many changes. Two batches are in memory, and Kafka's window.
    /// </summary>
    public const int BatchChanges = 4_096;

    /// <summary>Or this size; also that of a chunk of a snapshot.</summary>
    public const int BatchBytes = 4 << 20;

    /// <summary>A change of this size weighs as much as one more change, so that one amount stands for both limits.
    /// </summary>
    public const int WeightBytes = BatchBytes / BatchChanges;

    /// <summary>Of the messages that wait for Kafka, unless the feed's file sets it; the default of Java's producer.
    /// </summary>
    public const int WindowBytes = 32 << 20;

    /// <summary>Chunks of a snapshot that wait for a feed that is behind; each change is looked up in all of them.
    /// </summary>
    public const int WaitingChunks = 64;

    /// <summary>Their size together, from which no more are read.</summary>
    public const int WaitingChunkBytes = 32 << 20;

    /// <summary>What is remembered of the inserts and deletes while an outbox sends its backlog.</summary>
    public const int BacklogBytes = 64 << 20;

    /// <summary>A large transaction leaves its source in parts of this size.</summary>
    public const int PieceBytes = 256 << 10;

    /// <summary>Rows of a table's first chunk, while their size is unknown. Later ones grow fourfold.</summary>
    public const int FirstChunkRows = 64;

    /// <summary>Attempts in a row to see what the log has shown; then the log is read for a while.</summary>
    public const int ViewAttempts = 5;

    /// <summary>What is cached for each table; a full cache is emptied.</summary>
    public const int CachedTables = 4_096;

    /// <summary>Definitions of a feed from which those of tables outside it are no longer kept.</summary>
    public const int Definitions = 50_000;

    /// <summary>Entries of a feed's schema history; the oldest make room.</summary>
    public const int ReplacedDefinitions = 50_000;

    /// <summary>Notes of a status, and names in one message.</summary>
    public const int Notes = 10;

    /// <summary>A reason in a status; it may quote a server.</summary>
    public const int ReasonChars = 2_000;

    /// <summary>Of the answer of a web hook that refuses.</summary>
    public const int AnswerChars = 200;

    /// <summary>The file sink then begins the next file.</summary>
    public const long SinkFileBytes = 128 << 20;

    /// <summary>Files that it keeps open between two checkpoints; one more makes it sync and close them.</summary>
    public const int OpenSinkFiles = 512;

    /// <summary>Files that it syncs side by side, so that the file system can write one journal entry for them.
    /// </summary>
    public const int SyncsAtOnce = 8;

    /// <summary>Topics whose ids a status keeps, which is written each second.</summary>
    public const int WatchedTopics = 256;

    /// <summary>Revisions without a change that are worth a new checkpoint. Each status is a revision itself.</summary>
    public const int QuietRevisions = 100;

    /// <summary>Readers of one server's log from which a check warns: each receives all of it.</summary>
    public const int LogReaders = 7;

    /// <summary>Moves for balance that are in progress at once; each interrupts a healthy feed.</summary>
    public const int Handovers = 8;

    /// <summary>How long an imbalance must last, with the same captures, before feeds move.</summary>
    public static readonly TimeSpan BalanceDelay = TimeSpan.FromSeconds(5);

    /// <summary>After this time the owner moves a feed without its capture; well above <see cref="LastWrite"/>.
    /// </summary>
    public static readonly TimeSpan HandoverTimeout = TimeSpan.FromSeconds(30);

    /// <summary>For this long after a move, a feed's failure is blamed on its new capture.</summary>
    public static readonly TimeSpan MoveProbation = TimeSpan.FromMinutes(5);

    /// <summary>During that time, retries that last this long count as a failure.</summary>
    public static readonly TimeSpan BlockedAfterMove = TimeSpan.FromSeconds(30);

    /// <summary>A failed feed reads for a moment before it meets its error again. One that runs this long has
    /// recovered.</summary>
    public static readonly TimeSpan RecoveryTime = TimeSpan.FromSeconds(5);

    /// <summary>How often a status is written at most; so much is repeated after a crash.</summary>
    public static readonly TimeSpan StatusInterval = TimeSpan.FromSeconds(1);

    /// <summary>A sink that is silent for longer, and for twice its usual time, is a warning.</summary>
    public static readonly TimeSpan SlowSink = TimeSpan.FromSeconds(3);

    /// <summary>How long a sink with a queue may take between two answers, such as two commits to Kafka.</summary>
    public static readonly TimeSpan QueuedAnswer = TimeSpan.FromSeconds(4);

    /// <summary>How long the status still says that a sink was throttled, which happens in bursts.</summary>
    public static readonly TimeSpan ThrottleNote = TimeSpan.FromSeconds(15);

    /// <summary>How long a feed that stops waits for its last write; well within a drain's 30 s.</summary>
    public static readonly TimeSpan LastWrite = TimeSpan.FromSeconds(10);

    /// <summary>The first pause after a failure; it doubles.</summary>
    public static readonly TimeSpan RetryFirst = TimeSpan.FromSeconds(1);

    /// <summary>The longest pause. A feed that has run as long begins again with the first.</summary>
    public static readonly TimeSpan RetryLast = TimeSpan.FromMinutes(1);

    /// <summary>The longest pause that a sink can ask for.</summary>
    public static readonly TimeSpan RetryAfter = TimeSpan.FromMinutes(10);

    /// <summary>How long a broker may leave a request unread: its default for an idle connection.</summary>
    public static readonly TimeSpan LateRequest = TimeSpan.FromMinutes(10);

    /// <summary>How often Kafka is asked whether the cluster and the topics are still the same.</summary>
    public static readonly TimeSpan TopicLook = TimeSpan.FromSeconds(10);

    /// <summary>For a connection to a source or sink; then the next host is tried.</summary>
    public static readonly TimeSpan Connect = TimeSpan.FromSeconds(10);

    /// <summary>How long the log is read before a chunk that could not be had is tried again.</summary>
    public static readonly TimeSpan ChunkRetry = TimeSpan.FromSeconds(2);

    /// <summary>How often an idle etcd source asks how far the store has come.</summary>
    public static readonly TimeSpan Progress = TimeSpan.FromSeconds(10);

    /// <summary>How often a client that waits for a feed reads its status.</summary>
    public static readonly TimeSpan WaitPoll = TimeSpan.FromMilliseconds(200);

    /// <summary>How often a capture that drains looks whether its feeds have stopped.</summary>
    public static readonly TimeSpan DrainLook = TimeSpan.FromMilliseconds(100);
}
