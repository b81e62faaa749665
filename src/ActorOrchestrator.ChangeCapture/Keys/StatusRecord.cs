using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Keys;

/// <summary>How a feed is, and where it continues.</summary>
internal sealed record StatusRecord : StoredRecord
{
    /// <summary>The <see cref="FeedRecord.Id"/> that it belongs to.</summary>
    public string Feed { get; init; } = "";

    public long Epoch { get; init; }

    /// <summary>The revision of the <see cref="FeedRecord"/> that it answers.</summary>
    public long Revision { get; init; }

    public FeedState State { get; init; }

    public string? Code { get; init; }

    public string? Reason { get; init; }

    /// <summary>Since when it has this state.</summary>
    public DateTimeOffset Since { get; init; }

    public DateTimeOffset? NextTry { get; init; }

    /// <summary>The failure on an earlier capture, while this capture tries again; null for none.</summary>
    public FeedFailure? FormerFailure { get; init; }

    /// <summary>Everything up to it is durable in the sink.</summary>
    public Cursor Checkpoint { get; init; } = new();

    /// <summary>What else is durable in the sink; null for nothing.</summary>
    public SentMark? Sent { get; init; }

    /// <summary>By which the sink notices that what it wrote to was made again; null for nothing.</summary>
    public ImmutableSortedDictionary<string, string>? SinkIds { get; init; }

    /// <summary>Why the sink no longer has what was sent; null if it does. This stops the feed until an operator asks
    /// for a snapshot or a position.</summary>
    public string? SinkLoss { get; init; }

    /// <summary>Everything up to it has been read.</summary>
    public long ResolvedTs { get; init; }

    /// <summary>The filter whose tables have been snapshotted, or wait for it in the checkpoint.</summary>
    public ImmutableArray<string> Tables { get; init; } = [];

    /// <summary>Null unless its sink has typed routes.</summary>
    public ColumnHistory? Columns { get; init; }

    /// <summary>A digest of the rules by which rows have been sent; null for none.</summary>
    public string? Rules { get; init; }

    /// <summary>See <see cref="Changes.AcceptedRules"/>. Null before the first start.</summary>
    public ImmutableArray<string>? AcceptedRules { get; init; }

    /// <summary>The start of the file that it has answered last; null for none.</summary>
    public string? Start { get; init; }

    /// <summary>Whether a new feed has yet to be compared with the records in its topics.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AwaitsComparison { get; init; }

    public long RequestDone { get; init; }

    /// <summary>The last request whose start the source has refused; null once the feed has continued.</summary>
    public long? RequestRefused { get; init; }

    /// <summary>No change that waits is older; null if none waits.</summary>
    public DateTimeOffset? BehindSince { get; init; }

    /// <summary>How long the source keeps its log; null for ever, or unknown.</summary>
    public long? KeepsLogSeconds { get; init; }

    /// <summary>The host that is read, or was read last.</summary>
    public string? Host { get; init; }

    /// <summary>How many the sink has got, repeats included.</summary>
    public long Changes { get; init; }

    public long ChangesPerSecond { get; init; }

    /// <summary>What did not stop the feed, but should be known.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>The failure that no attempt has got past yet; null for none.</summary>
    public FeedFailure? OpenFailure()
    {
        if (State is FeedState.Failed)
        {
            return new FeedFailure(Epoch, Since) { Code = Code, Reason = Reason };
        }

        // A capture of 0.5.0 writes the member back under its own epoch, and never removes it.
        return FormerFailure?.Epoch == Epoch ? FormerFailure : null;
    }
}

/// <summary>Why a feed has failed.</summary>
/// <param name="Epoch">Of the status that it is valid in.</param>
/// <param name="Since">When it first failed.</param>
internal sealed record FeedFailure(long Epoch, DateTimeOffset Since)
{
    public string? Code { get; init; }

    public string? Reason { get; init; }
}

/// <summary>A place between two transactions, together with how far the snapshots are there.</summary>
internal sealed record Cursor
{
    /// <summary>In the source's words; null before the first connection.</summary>
    public string? Position { get; init; }

    /// <summary>The server whose file and offset the position names.</summary>
    public long Server { get; init; }

    /// <summary>By which the source tells the log of the position from another with the same numbers.</summary>
    public string? Proof { get; init; }

    public long Ts { get; init; }

    /// <summary>The first one is under way.</summary>
    public ImmutableArray<SnapshotJob> Snapshots { get; init; } = [];

    /// <summary>The ids of later transactions that are not sent.</summary>
    public ImmutableArray<string> Skips { get; init; } = [];

    /// <summary>Null unless the binlog is known to lack changes.</summary>
    public TableGaps? Gaps { get; init; }

    /// <summary>Whether the position was given up for a snapshot of all tables, and nothing has been sent since.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool StartsOver { get; init; }

    /// <summary>While it <see cref="StartsOver"/>, the tables that it had at the former position, as rules.</summary>
    public ImmutableArray<string>? FormerTables { get; init; }

    /// <summary>Tables that the binlog has created, and that have had no rows, as rules; null for none.</summary>
    public ImmutableArray<string>? EmptyTables { get; init; }

    /// <summary>Null for a feed that never had column rules.</summary>
    public Lineage? Lineage { get; init; }

    /// <summary>Null for a feed of etcd, and until they are read. They are stored beside the status.</summary>
    [JsonIgnore]
    public TableDefinitions? Definitions { get; init; }

    /// <summary>In a stored status, the digests of the <see cref="DefinitionPage"/>s.</summary>
    public ImmutableArray<string>? DefinitionPages { get; init; }
}

/// <summary>Sends the tables of a filter in the order of their names, so one name says which are done.</summary>
internal sealed record SnapshotJob
{
    public ImmutableArray<string> Tables { get; init; } = [];

    /// <summary>The filter of tables that have been sent before.</summary>
    public ImmutableArray<string> Except { get; init; } = [];

    /// <summary>For tables that have joined a running feed: the binlog file and offset before which their changes are
    /// left to this snapshot. Null if all their changes are sent.</summary>
    public string? JoinedAt { get; init; }

    /// <summary>The server of <see cref="JoinedAt"/>.</summary>
    public long? JoinedOn { get; init; }

    /// <summary>Whether it only holds rules for tables that the account may not read yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AwaitsGrant { get; init; }

    /// <summary>Whether the tables of an earlier rule come first, as with Debezium's table.include.list.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInOrderOfRules { get; init; }

    /// <summary>Whether its outbox tables are done, which are sent in a pass of their own before the others.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsBacklogSent { get; init; }

    /// <summary>Of the table that was read last.</summary>
    public string Schema { get; init; } = "";

    public string Table { get; init; } = "";

    /// <summary>Its last key, in the source's words; empty if the table is done.</summary>
    public ImmutableArray<string> After { get; init; } = [];

    public long Rows { get; init; }

    /// <summary>Tables that are not done.</summary>
    public int Left { get; init; }
}
