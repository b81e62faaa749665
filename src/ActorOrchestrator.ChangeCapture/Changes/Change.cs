using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>What happened to one row. Immutable; it may be kept.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Table">The table, with the columns that it had at that time.</param>
/// <param name="Before">The row before an update or delete; otherwise null.</param>
/// <param name="After">The row after an insert or update, or that of a snapshot; otherwise null.</param>
/// <param name="Origin">The transaction that made the change.</param>
public sealed record Change(
    ChangeKind Kind, ChangeTable Table, ChangeRow? Before, ChangeRow? After, ChangeOrigin Origin)
{
    /// <summary>
    /// Increases with each transaction, and stays the same when a change is redelivered. Store it with the row, and
    /// apply a change unless its ts is smaller.
    /// </summary>
    public long Ts => Origin.Ts;

    /// <summary>The zero-based index of the change in its transaction or snapshot chunk.</summary>
    public long Number { get; init; }

    /// <summary>The statement of a <see cref="ChangeKind.Ddl"/>; otherwise null.</summary>
    public string? Sql { get; init; }

    /// <summary>The row that has the key: <see cref="After"/>, or else <see cref="Before"/>.</summary>
    public ChangeRow? Row => After ?? Before;

    /// <summary>What only some formats tell; null in the feeds of all others.</summary>
    internal ChangeDetail? Detail { get; init; }

    /// <summary>Whether it tells how far the feed is, and nothing of a table.</summary>
    internal bool IsSignal => Kind is ChangeKind.Ddl && Detail is Signal;

    internal bool IsOfSnapshot => Kind is ChangeKind.Snapshot || Detail is SchemaChange { IsOfSnapshot: true };

    /// <summary>About what it occupies in memory.</summary>
    internal long SizeBytes => 64L + (Before?.SizeBytes ?? 0) + (After?.SizeBytes ?? 0) + (2L * (Sql?.Length ?? 0));

    /// <summary>Creates an insert, for example to test a handler.</summary>
    public static Change<T> Insert<T>(T row)
        where T : class => new(ChangeKind.Insert, After: row);

    /// <summary>Creates an update, for example to test a handler.</summary>
    public static Change<T> Update<T>(T before, T after)
        where T : class => new(ChangeKind.Update, before, after);

    /// <summary>Creates a delete, for example to test a handler.</summary>
    public static Change<T> Delete<T>(T row)
        where T : class => new(ChangeKind.Delete, Before: row);

    /// <summary>Creates a row of a snapshot, for example to test a handler.</summary>
    public static Change<T> Snapshot<T>(T row)
        where T : class => new(ChangeKind.Snapshot, After: row);

    /// <summary>Maps both rows with <see cref="ChangeRow.To{T}"/>, which lists the errors.</summary>
    public Change<T> To<T>()
        where T : class => new(Kind, Before?.To<T>(), After?.To<T>()) { Table = $"{Table}", Ts = Ts, Number = Number };
}

/// <summary>What happened to a row.</summary>
public enum ChangeKind
{
    /// <summary>The row was inserted, or its key was changed to this one.</summary>
    Insert,

    /// <summary>The row was updated, and its key is unchanged.</summary>
    Update,

    /// <summary>The row was deleted, or its key was changed to another one.</summary>
    Delete,

    /// <summary>The row was read by a snapshot.</summary>
    Snapshot,

    /// <summary>A statement has changed the table itself. Only with <c>ddl: true</c>.</summary>
    Ddl,

    /// <summary>
    /// All rows of the table are gone: it was truncated, dropped or renamed. Remove the rows whose
    /// <see cref="Change.Ts"/> is smaller. It has no row, and its table no columns. Only with <c>truncate: true</c>.
    /// </summary>
    Truncate,
}

/// <summary>The transaction of a change; for a row of a snapshot, the log position that it corresponds to.</summary>
/// <param name="Ts">See <see cref="Change.Ts"/>.</param>
/// <param name="Time">When it was committed, to the second. For etcd and for snapshots, when it was read.</param>
public sealed record ChangeOrigin(long Ts, DateTimeOffset Time)
{
    /// <summary><c>mysql</c>, <c>mariadb</c> or <c>etcd</c>.</summary>
    public string Connector { get; init; } = "";

    /// <summary>The id of the server where it originated; 0 for etcd and for snapshots.</summary>
    public long ServerId { get; init; }

    /// <summary>Its GTID; null for etcd and for snapshots.</summary>
    public string? Gtid { get; init; }

    /// <summary>The file of the binary log; empty if there is none.</summary>
    public string File { get; init; } = "";

    /// <summary>Where it begins in that file, in bytes.</summary>
    public long Offset { get; init; }

    /// <summary>Where its BEGIN statement is, after the GTID event.</summary>
    internal long BeginOffset { get; init; }

    /// <summary>What tells it from all others of its log; null for a snapshot, and for etcd.</summary>
    internal string? Id => IsByFile ? $"{new BinlogPosition(File, Offset)}" : Gtid;

    /// <summary>Whether the feed's position has no GTIDs, even if the server has.</summary>
    internal bool IsByFile { get; init; }
}
