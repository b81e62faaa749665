using System.Globalization;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>A runner without rows: the log of a source with nothing but DDLs, read as 6.4 of the specification says.
/// </summary>
internal sealed class ShardLog(TableName target)
{
    private readonly List<(TableName Table, ImmutableArray<string> Ddls)> _events = [];
    private readonly SortedDictionary<TableName, (TableSchema Schema, int Applied)> _tables = [];
    private readonly SortedSet<TableName> _parked = [];
    private readonly Dictionary<TableName, int> _reached = [];
    private readonly Dictionary<TableName, DdlTrail> _trails = [];
    private DdlWait? _wait;

    /// <summary>How often it was told that others have passed a DDL without it, which stops a runner.</summary>
    public int LeftBehind { get; private set; }

    /// <summary>Whether everything was read.</summary>
    public bool IsAtEnd => _wait is null && _parked.Count is 0 && Next() < 0;

    /// <summary>The schemas up to which it has come.</summary>
    public IEnumerable<TableSchema> Schemas => _tables.Values.Select(table => table.Schema);

    /// <summary>The schemas of tables whose rows flow: they are not at a DDL.</summary>
    public IEnumerable<TableSchema> Flowing => _tables
        .Where(table => _reached.GetValueOrDefault(table.Key, -1) < table.Value.Applied)
        .Select(table => table.Value.Schema);

    public RunnerStatus Status => new()
    {
        Ddl = _wait,
        Tables = _tables.ToImmutableSortedDictionary(
            table => table.Key,
            table => new TrackedTable(target, table.Value.Schema.ToSql(table.Key.Table))
            {
                Trail = _trails.GetValueOrDefault(table.Key).Text,
            }),
        Parked = _parked.ToImmutableSortedDictionary(table => table, _ => "waits"),
    };

    public void Create(TableName table, TableSchema schema) => _tables[table] = (schema, _events.Count);

    public void Drop(TableName table)
    {
        _tables.Remove(table);
        _parked.Remove(table);
        _wait = _wait?.Table == table ? null : _wait;
    }

    public void Write(TableName table, params IEnumerable<string> specifications) => _events.Add((
        table,
        [.. specifications.Select(some => DdlStatement.Parse($"ALTER TABLE {target} {some}")[0].ToSql(target))]));

    /// <summary>Reads on to the next DDL, if it does not wait for one.</summary>
    public void Read()
    {
        if (_wait is not null || Next() is not (>= 0 and var next))
        {
            return;
        }

        (TableName table, ImmutableArray<string> ddls) = _events[next];
        TableSchema before = _tables[table].Schema;
        _reached[table] = next;
        _wait = new DdlWait(next.ToString(CultureInfo.InvariantCulture), target, table)
        {
            Ddls = ddls,
            Before = before.ToSql(table.Table),
            After = [.. After(before, ddls).Select(schema => schema.ToSql(table.Table))],
        };
    }

    /// <summary>Begins anew from what is stored downstream: which DDLs are executed, but not which were asked about.
    /// </summary>
    public void Restart()
    {
        _parked.Clear();
        _wait = _wait is { Operation: > 0 } ? _wait : null;
    }

    /// <returns>The statements to execute downstream.</returns>
    public ImmutableArray<string> Answer(DdlAnswer answer)
    {
        switch (answer)
        {
            case DdlAnswer.Unpark free:
                _parked.Remove(free.Table);
                return [];
            case var _ when _wait is null || !answer.Position.Is(_wait.Position):
                return [];
            case DdlAnswer.Execute execute when _wait.Operation is 0:
                _trails[_wait.Table] =
                    _trails.GetValueOrDefault(_wait.Table).After(_tables[_wait.Table].Schema, _wait.Ddls);
                _tables[_wait.Table] =
                    (After(_tables[_wait.Table].Schema, _wait.Ddls)[^1], int.Parse(_wait.Position, null) + 1);
                _wait = _wait with { Operation = execute.Operation };
                return execute.Ddls;
            case DdlAnswer.Park park:
                _parked.Add(_wait.Table);
                _wait = _wait with { Operation = park.Operation };
                return [];
            case DdlAnswer.Behind:
                LeftBehind++;
                return [];
            case DdlAnswer.Proceed:
                _wait = null;
                return [];
            default:
                return [];
        }
    }

    private static ImmutableArray<TableSchema> After(TableSchema schema, ImmutableArray<string> ddls) =>
        [.. ddls.Select(ddl => schema = DdlStatement.Parse(ddl)[0].Apply(schema)!)];

    private int Next() => Enumerable.Range(0, _events.Count).Where(index =>
            _tables.TryGetValue(_events[index].Table, out (TableSchema, int Applied) table)
            && index >= table.Applied && !_parked.Contains(_events[index].Table))
        .DefaultIfEmpty(-1).First();
}
