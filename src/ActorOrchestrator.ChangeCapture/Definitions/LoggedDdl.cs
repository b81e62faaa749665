using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Definitions;

/// <summary>A statement of the binlog, as far as it concerns definitions.</summary>
internal sealed class LoggedDdl(WrittenDdl written)
{
    public WrittenDdl Written => written;

    public StatementHead Head { get; } = written.Head();

    /// <summary>The same whenever the statement is read; with GTIDs, also on a replica.</summary>
    public long Id { get; init; }

    public DateTimeOffset Time { get; init; }

    /// <summary>Of its session; null if the statement has not used it.</summary>
    public string? TimeZone { get; init; }

    /// <summary>What that zone meant at its time, once the server was asked.</summary>
    public TimeSpan? UtcOffset { get; set; }

    public BinlogPosition? Position { get; init; }

    /// <summary>Whether it may have had another effect than its text says.</summary>
    public bool IsDoubtful { get; init; }

    /// <summary>Whether its session has used a temporary table, which may hide a table of the same name.</summary>
    public bool IsThreadSpecific { get; init; }

    /// <inheritdoc cref="LogDialect.LowersNames"/>
    public bool LowersNames { get; init; }

    public bool ChangesDefinitions => Head.Kind is not (null or DdlKind.TruncateTable);

    public bool CreatesTemporaryTable => Head.MovesNothing && new DdlReader(written.Sql, written.Modes()) is var reader
        && (reader.Take("CREATE", "TEMPORARY") || reader.Take("CREATE", "OR", "REPLACE", "TEMPORARY"));

    /// <summary>The tables and databases that it names, with the targets of renames.</summary>
    public QualifiedName[] Names => field ??= ChangesDefinitions ? [.. FindNames().Select(Spell).Distinct()] : [];

    public static bool IsConditionalCreate(DdlStatement part) => part is CreateTable { IfMissing: true }
        or CreateTableLike { IfMissing: true } or SchemaStatement { IfMissing: true };

    /// <summary>Its parts in the order of execution, with the names as the server stores them.</summary>
    /// <param name="charset">The default of its table's database; null if that is unknown.</param>
    /// <returns>Null if it cannot be read.</returns>
    public DdlStatement[]? Read(string? charset)
    {
        try
        {
            // The other parts of an ALTER have the old name of its table.
            return [.. (written with { Inherited = charset }).Read().OrderBy(one => one is RenameTable).Select(Spell)];
        }
        catch (DdlException refused)
        {
            // A migration cannot repeat statements that move rows, so its parser refuses them.
            return refused.ChangesUnloggedRows ? [] : ReadPartitionConversion();
        }
    }

    /// <summary>The parts, for callers that do not look at character sets.</summary>
    public DdlStatement[]? Outline() => Read(Charset.Default.Name);

    private DdlStatement[]? ReadPartitionConversion() => Steps() switch
    {
        [TableStep.Copied, TableStep.Dropped partition, TableStep.RowsCame] => [new DropTable(partition.Table)],
        [TableStep.Copied, TableStep.RowsLeft from, TableStep.RowsCame to] =>
            [new CreateTableLike(to.Table, from.Table)],
        _ => null,
    };

    private IEnumerable<QualifiedName> FindNames() => Head.Tables.IsEmpty
        ? Outline()?.Select(part => part.Table) ?? []
        : Head.Tables.Concat(Steps().OfType<TableStep.Renamed>().Select(rename => rename.To));

    public ImmutableArray<TableStep> Steps()
    {
        try
        {
            return StepReader.Read(written.Sql, written.Schema, written.Modes(), LowersNames);
        }
        catch (DdlException)
        {
            // The feed reports such a statement when it sends the transaction.
            return [];
        }
    }

    private DdlStatement Spell(DdlStatement part) => (part with { Table = Spell(part.Table) }) switch
    {
        RenameTable rename => rename with { To = Spell(rename.To) },
        CreateTableLike copy => copy with { Like = Spell(copy.Like) },
        var other => other,
    };

    private QualifiedName Spell(QualifiedName name) => LogDialect.Spell(name, LowersNames);
}
