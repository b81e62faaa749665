using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Stops a feed before the binlog lacks rows that a foreign key changes in its tables.</summary>
/// <remarks>A server that does not log cascades stops it as soon as such a key is known. One that does may still have
/// events without them, from an older primary or from before its upgrade; the first of those stops it.</remarks>
internal sealed class CascadeGuard(FeedSpec spec, SourceMonitor source)
{
    // The server tells its present keys only. A key in the backlog may have been dropped again.
    private readonly HashSet<QualifiedName> _addedInLog = [];
    private object? _tables;
    private Gap[] _gaps = [];

    /// <summary>Null unless the server's settings alone stop the feed.</summary>
    public FeedException? Refusal => source.Server.LogsCascades ? null : StopBecause("the binlog lacks those changes");

    /// <exception cref="FeedException">AO-CAP-8119.</exception>
    public void Check(QueryEvent query)
    {
        if (SourceTables.AddsCascade(query)
            && StatementHead.Read(query.Sql, query.Schema, (TextModes)(query.SqlMode ?? 0))
                is { Kind: DdlKind.CreateTable or DdlKind.AlterTable, Tables: [var named, ..] }
            && LogDialect.Of(source.Server).Spell(named) is var table && spec.Filter.Passes(table))
        {
            _addedInLog.Add(table);
            _tables = null;
        }

        if (Refusal is { } refusal)
        {
            throw refusal;
        }
    }

    /// <summary>For the rows of any table, since a cascade may begin outside the feed.</summary>
    /// <exception cref="FeedException">AO-CAP-8119.</exception>
    public void Check(RowsEvent rows)
    {
        const string Why = "the binlog lacks those changes where an older server has made them, such as its primary";
        if (rows.MayHideCascades && StopBecause(Why) is { } stop)
        {
            throw stop;
        }
    }

    private FeedException? StopBecause(string why)
    {
        if (!ReferenceEquals(_tables, source.State.Tables))
        {
            _tables = source.State.Tables;
            IEnumerable<QualifiedName> children =
                source.State.Tables.Where(table => table.Value.HasCascade).Select(table => table.Key);
            _gaps = Gap.In(spec, children.Concat(_addedInLog), GapKinds.Cascades);
        }

        if (_gaps is [])
        {
            return null;
        }

        string reason = $"Foreign keys with CASCADE or SET NULL change rows of {Gap.Names(_gaps)}, and {why}. Write to "
            + "MySQL 9.6 or later, which logs them. Or remove the action from the keys, and let the application change "
            + $"the rows, as EF Core's DeleteBehavior.ClientCascade does. {Gap.HowToAccept(spec, _gaps)}";
        return new FeedException(Gap.Code, reason) { Lasting = [.. _gaps] };
    }
}
