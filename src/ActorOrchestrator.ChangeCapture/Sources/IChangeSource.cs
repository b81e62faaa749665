using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Sources.Etcd;
using ActorOrchestrator.ChangeCapture.Sources.MySql;

namespace ActorOrchestrator.ChangeCapture.Sources;

/// <summary>Where changes come from. Its failures are <see cref="FeedException"/>; after one, it is done with.
/// </summary>
internal interface IChangeSource
{
    /// <summary>Finds all that is wrong with the source for this feed, and changes nothing.</summary>
    Task<ImmutableArray<Finding>> CheckAsync(CancellationToken stop);

    /// <summary>All tables that it can see, also those that the feed leaves out.</summary>
    Task<ImmutableArray<QualifiedName>> TablesAsync(CancellationToken stop);

    /// <summary>Finds the position of a start, and verifies that the source can be read from there.</summary>
    Task<ResolvedStart> ResolveAsync(StartPosition start, CancellationToken stop);

    /// <summary>Finds what a new feed could not send from a start.</summary>
    Task<ImmutableArray<Finding>> CheckAsync(ResolvedStart start, CancellationToken stop) =>
        Task.FromResult(ImmutableArray<Finding>.Empty);

    /// <summary>Completes the cursor that requests have made of the former checkpoint, before it is stored.</summary>
    Task<Cursor> PrepareAsync(Cursor former, Cursor next, bool hasNewPosition, CancellationToken stop) =>
        Task.FromResult(next);

    /// <summary>It reads the whole log after the cursor.</summary>
    Task<SchemaBacklog> ReadSchemaAsync(Cursor cursor, CancellationToken stop) =>
        Task.FromResult(new SchemaBacklog([], []));

    /// <summary>Gives a cursor without a position that of the present end of the log.</summary>
    Task<Cursor> BeginAsync(Cursor cursor, CancellationToken stop);

    /// <summary>The log with the chunks of the cursor's snapshots between its transactions, without an end. While it
    /// is idle, an empty piece comes about each second.</summary>
    IAsyncEnumerable<Piece> ReadAsync(Cursor cursor, CancellationToken stop);
}

/// <summary>What is ahead of a cursor.</summary>
/// <param name="Statements">Those that change definitions in the databases of the feed.</param>
/// <param name="Tables">Those of the feed, as they are after these statements. They have no keys.</param>
internal sealed record SchemaBacklog(LoggedDdl[] Statements, ChangeTable[] Tables);

/// <summary>A start that the source has accepted.</summary>
/// <param name="Position">For <see cref="Cursor.Position"/>.</param>
/// <param name="Server">For <see cref="Cursor.Server"/>; 0 if the position names no file.</param>
/// <param name="Warning">Set if the position is not exact.</param>
internal sealed record ResolvedStart(string Position, long Server = 0, Finding? Warning = null);

/// <summary>A transaction, a part of a large one, a chunk of a snapshot, or a sign of life.</summary>
/// <param name="Changes">Those of the feed's tables.</param>
/// <param name="After">Where to continue once they are durable; null inside a transaction, or if nothing moved.</param>
/// <param name="Time">When they happened; null for a sign of life.</param>
internal sealed record Piece(IReadOnlyList<Change> Changes, Cursor? After, DateTimeOffset? Time)
{
    /// <summary>The transaction that ends with it; null if none does.</summary>
    public ChangeOrigin? Ended { get; init; }

    /// <summary>Whether that one had a statement, and not only rows.</summary>
    public bool IsDdl { get; init; }

    /// <summary>Set for a chunk of a MySQL snapshot: its table, which has no name in the chunk that ends it.</summary>
    public QualifiedName? ChunkOf { get; init; }

    /// <summary>What the source is waiting for.</summary>
    public Finding? Hindrance { get; init; }

    /// <summary>What the changes do not tell; stored no later than <see cref="After"/>.</summary>
    public ImmutableArray<Finding> Notes { get; init; } = [];

    /// <summary>The schema changes of the feed's tables, for the log; without their text, which masks do not cover.
    /// </summary>
    public ImmutableArray<string> Ddls { get; init; } = [];

    /// <summary>Those that change definitions, of any table.</summary>
    public ImmutableArray<LoggedDdl> Statements { get; init; } = [];
}

/// <summary>The server that a feed reads.</summary>
/// <param name="Host">With its port.</param>
/// <param name="KeepsLog">Null for ever, or unknown.</param>
/// <param name="Warnings">They replace those of the last report.</param>
internal sealed record SourceReport(string Host, TimeSpan? KeepsLog, ImmutableArray<Finding> Warnings)
{
    /// <summary>The code of all such warnings.</summary>
    public const string Code = "AO-CAP-8110";
}

/// <summary>What a source knows of its feed and its capture.</summary>
internal sealed record SourceContext(FeedSpec Spec, IEtcdClient Etcd, TimeProvider Time)
{
    /// <summary>Under which it reads a binary log, unless the file says one.</summary>
    public required uint ServerId { get; init; }

    /// <summary>Of the stored feed; only an operator's command changes it.</summary>
    public long Revision { get; init; }

    /// <summary>Whether it only looks, beside the feed itself: it then never takes the file's id.</summary>
    public bool IsVisitor { get; init; }

    /// <summary>Asked before each connection.</summary>
    public Func<bool> MayAct { get; init; } = static () => true;

    /// <summary>Takes what does not stop the feed, but should be known.</summary>
    public Action<Finding> Note { get; init; } = static _ => { };

    /// <summary>Takes what is known of the server that is read, at each connect and whenever it changes.</summary>
    public Action<SourceReport> Report { get; init; } = static _ => { };

    /// <summary>Takes what a snapshot is waiting for, and null when it continues.</summary>
    public Action<Finding?> SnapshotWaits { get; init; } = static _ => { };

    /// <summary>The weight that the sink takes at a time, which a chunk of a snapshot should not pass.</summary>
    public Func<int> Room { get; init; } = static () => Limits.BatchChanges;

    public IChangeSource Open() => Spec.Source switch
    {
        EtcdSpec etcd => new EtcdSource(this, etcd),
        MySqlSpec mysql => new MySqlSource(this, mysql),
        var other => throw new InvalidOperationException($"{other} is not a source."),
    };
}
