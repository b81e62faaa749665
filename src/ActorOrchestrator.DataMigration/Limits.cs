namespace ActorOrchestrator.DataMigration;

/// <summary>Everything of the control plane that can grow, repeat or wait has its bound here, unless it is an
/// option.</summary>
internal static class Limits
{
    // Commands, the journal and operations.

    /// <summary>Commands that one tick decides; others wait for the next one.</summary>
    public const int CommandsPerTick = 100;

    /// <summary>Commands that wait for the leader; later ones are refused with AO-MST-4306.</summary>
    public const int CommandsWaiting = 1_000;

    /// <summary>How often a command is decided anew because somebody else was faster (M3).</summary>
    public const int ConflictsMax = 8;

    /// <summary>How long who asks waits for a leader, unless it says so: longer than a change of leaders takes.
    /// </summary>
    public static readonly TimeSpan AnswerWait = TimeSpan.FromSeconds(10);

    /// <summary>How often somebody looks whether the leader waits for the store.</summary>
    public static readonly TimeSpan PatienceLook = TimeSpan.FromSeconds(1);

    /// <summary>Lines that explain one decision in the journal.</summary>
    public const int JournalLines = 20;

    /// <summary>Decisions that are kept in the store.</summary>
    public const int JournalEntries = 2_000;

    /// <summary>Operations that have ended and are still shown.</summary>
    public const int OperationsKept = 1_000;

    /// <summary>How long an operation that has ended is shown.</summary>
    public static readonly TimeSpan OperationKept = TimeSpan.FromHours(1);

    /// <summary>The shortest time that a reactor can ask for: the next tick, although nothing changes.</summary>
    public static readonly TimeSpan AtOnce = TimeSpan.FromMilliseconds(1);

    // Scheduling.

    /// <summary>Keys that one group of the scheduler looks at or writes: the rest of the 128 operations is for the
    /// fence, the marker, epochs, the journal and the answer to a command.</summary>
    public const int KeysPerGroup = 100;

    /// <summary>Moves of sources in one transaction, with one entry in the journal.</summary>
    public const int MovesPerGroup = 16;

    /// <summary>Subtasks that one step of a transfer pauses, or lets go on.</summary>
    public const int StagesPerStep = 50;

    /// <summary>Moves of one plan that makes workers equally full: each pauses tasks.</summary>
    public const int RebalanceMoves = 100;

    /// <summary>Times of automatic moves that a source keeps; <c>moves-per-minute-max</c> does not reach further.
    /// </summary>
    public const int MovesKept = 16;

    /// <summary>Losses of a worker that are remembered.</summary>
    public const int LossesKept = 8;

    /// <summary>Workers whose list of last sources is cleaned in the transaction that removes a source.</summary>
    public const int LastCleaned = 40;

    /// <summary>Placements of one tick that are explained with all rivals; of more than that nobody reads them.
    /// </summary>
    public const int DecisionsExplained = 4;

    /// <summary>Workers that the explanation of a placement compares with the chosen one.</summary>
    public const int RivalsExplained = 10;

    /// <summary>How long a source stays on a worker that is drained after it could not leave it: its tasks are paused
    /// for each attempt.</summary>
    public static readonly TimeSpan DrainAgain = TimeSpan.FromMinutes(1);

    /// <summary>How often sources that could not leave a worker yet are looked at.</summary>
    public static readonly TimeSpan DrainLookAgain = TimeSpan.FromSeconds(5);

    // Shard DDL and schemas.

    /// <summary>Keys that one transaction of a lock guards: etcd takes 128, and some are the orchestrator's.</summary>
    public const int LockKeysPerGroup = 100;

    /// <summary>Infos that one transaction of a lock answers, since it repeats their schemas: a request takes 1.3 MB.
    /// </summary>
    public const int LockBytesPerGroup = 500_000;

    /// <summary>Characters that a worker tells others at once, in statements and schemas: a transaction takes more, but
    /// not much more.</summary>
    public const int InfoLength = 256 * 1024;

    /// <summary>Characters of a CREATE TABLE statement that an operator gives: an info repeats it three times, and has
    /// <see cref="InfoLength"/>.</summary>
    public const int SchemaLength = 64 * 1024;

    /// <summary>Tables that are registered in one transaction: their schemas are texts of some kilobytes.</summary>
    public const int TablesPerGroup = 50;

    /// <summary>Online schema changes that a subtask remembers; then the oldest is forgotten (AO-DDL-5151).</summary>
    public const int GhostRuns = 10_000;

    /// <summary>ALTER statements of one ghost table, where tools make two or three; then AO-DDL-5151.</summary>
    public const int GhostStatements = 100;

    /// <summary>One match of a rule for ghost or trash tables: far more than a busy machine needs.</summary>
    public static readonly TimeSpan OnlineRuleTime = TimeSpan.FromSeconds(5);

    /// <summary>Different schemas that the leader keeps in memory for locks; then it begins anew.</summary>
    public const int SchemasKnown = 1_000;

    // Workers and their runners.

    /// <summary>How long a worker waits after the leader has refused to know it.</summary>
    public static readonly TimeSpan JoinAgain = TimeSpan.FromSeconds(5);

    /// <summary>How often a worker that leaves looks whether its runners have ended.</summary>
    public static readonly TimeSpan DrainLook = TimeSpan.FromMilliseconds(50);

    /// <summary>The shortest time between two reports of a subtask that only say how far it is.</summary>
    public static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(1);

    /// <summary>Events of one step of a runner: pause and stop act between two of them.</summary>
    public const int StepEvents = 1_000;

    /// <summary>See <see cref="StepEvents"/>.</summary>
    public static readonly TimeSpan StepTime = TimeSpan.FromMilliseconds(100);

    /// <summary>Events between two checkpoints (W11): a new runner reads no more of them again.</summary>
    public const int CheckpointEvents = 10_000;

    /// <summary>See <see cref="CheckpointEvents"/>.</summary>
    public static readonly TimeSpan CheckpointInterval = TimeSpan.FromSeconds(1);

    /// <summary>Time between checkpoints that only move the position: it must not fall behind a purge of the log.
    /// </summary>
    public static readonly TimeSpan QuietCheckpointInterval = TimeSpan.FromSeconds(30);

    /// <summary>The time that a subtask's rate is averaged over: several batches.</summary>
    public static readonly TimeSpan RateWindow = TimeSpan.FromSeconds(5);

    /// <summary>A call of a runner that takes longer is reported as a wait. It is not given up.</summary>
    public static readonly TimeSpan SlowAnswer = TimeSpan.FromSeconds(10);

    /// <summary>A rate that is older counts as 0: its subtask is stuck.</summary>
    public static readonly TimeSpan RateAge = TimeSpan.FromSeconds(15);

    /// <summary>Warnings of a source in a report, which is written every second; later ones are left out.</summary>
    public const int SourceWarnings = 10;

    /// <summary>Rows of one batch (W11): a reader of the downstream waits for no more.</summary>
    public const int BatchRows = 1_000;

    /// <summary>Bytes of one batch (W11): the lengths of its values.</summary>
    public const int BatchBytes = 4 << 20;

    /// <summary>Rows of one transaction that become visible together; longer ones do so in parts.</summary>
    public const int TransactionRows = 100_000;

    /// <summary>The same in bytes: they are kept in memory until the transaction ends.</summary>
    public const int TransactionBytes = 64 << 20;

    /// <summary>Different lists of columns that a reader of a log remembers; then it begins anew.</summary>
    public const int RowShapes = 10_000;

    /// <summary>Bytes of one line of a log: longer ones are no lines, but other files.</summary>
    public const int LogLine = 64 << 20;

    /// <summary>How long a runner rests at the end of the log before it looks for more.</summary>
    public static readonly TimeSpan LogPause = TimeSpan.FromMilliseconds(200);

    /// <summary>How long a source tries to reach the DDL that another one waits at, before it asks for its own again.
    /// </summary>
    public static readonly TimeSpan YieldTime = TimeSpan.FromSeconds(5);

    /// <summary>After so many looks in vain, 5 seconds of them, a source is quiet, and is looked at less often.
    /// </summary>
    public const int QuietLooks = 25;

    /// <summary>How many times as long a runner rests then: a second.</summary>
    public const int QuietPause = 5;

    /// <summary>Bytes of a log that a relay copies in one step: pause and stop act between two of them.</summary>
    public const int RelayPiece = 1 << 20;

    /// <summary>Seconds between two looks at what can be deleted of a copy: a disk fills up meanwhile.</summary>
    public const int PurgeInterval = 24 * 60 * 60;

    /// <summary>Hours that a file of a copy is kept: ten years, so that a longer time is a mistake.</summary>
    public const int PurgeExpires = 10 * 365 * 24;

    // Downstreams.

    /// <summary>DDLs that a downstream remembers.</summary>
    public const int DdlHistory = 10_000;

    /// <summary>Bytes of a downstream's log before it is compacted: who begins to read replays them, in some
    /// seconds.</summary>
    public const long DownstreamLog = 64 << 20;

    /// <summary>Bytes of recently changed rows that a file downstream keeps in memory; the rest is on disk.</summary>
    public const long DownstreamMemory = 8 << 20;

    /// <summary>Bytes of rows that are read to find one. Each such block costs about 200 bytes of memory.</summary>
    public const int DownstreamBlock = 16 << 10;

    /// <summary>Bytes that fill a scratch file: disk space is freed one file at a time.</summary>
    public const long DownstreamScratch = 16 << 20;

    /// <summary>How long a batch waits for those of others.</summary>
    public static readonly TimeSpan DownstreamWait = TimeSpan.FromSeconds(30);

    // Configuration.

    /// <summary>Characters of a source's id: it stands in many keys and tables.</summary>
    public const int SourceIdLength = 32;

    /// <summary>Characters of other names.</summary>
    public const int NameLength = 64;

    /// <summary>Characters of a pattern for names, which have 64 themselves.</summary>
    public const int PatternLength = 256;

    /// <summary>One match of a regular expression: some take longer than the universe with an unlucky name.</summary>
    public static readonly TimeSpan PatternTime = NamePattern.MatchTime;

    /// <summary>Characters of a file with a password or certificates. They are stored with each subtask.</summary>
    public const int NamedFileLength = 32 * 1024;

    /// <summary>Threads that a task's file may ask for; more is a typing error.</summary>
    public const int ConfiguredThreads = 1_024;

    /// <summary>Values below one field that is only kept: they are stored as they are.</summary>
    public const int ConfigNodes = 10_000;
}
