using System.Collections.Concurrent;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Remembers what the tables of the target look like. Each batch finds out whether that is still true.
/// </summary>
/// <remarks><see cref="TryShape"/> may be called during any other call.</remarks>
internal sealed class TableCache(TimeProvider time)
{
    private readonly ConcurrentDictionary<TableName, (TargetTable Table, long AskedAt)> _tables = new();
    private readonly ConcurrentDictionary<RowKind, RowShape> _shapes = new(ReferenceEqualityComparer.Instance);

    /// <summary>Maps changes to their tables, and asks for those that it does not know.</summary>
    public async Task<ShapedRun[]> ShapeAsync(TargetSession session, DownstreamBatch batch, CancellationToken stop)
    {
        if (_tables.Count > TargetLimits.Shapes)
        {
            _tables.Clear();
        }

        ILookup<bool, TableName> isKnown = batch.Rows.Select(row => row.Kind)
            .Distinct<RowKind>(ReferenceEqualityComparer.Instance).Select(kind => kind.Target).Distinct()
            .ToLookup(_tables.ContainsKey);
        await RenewAsync(session, [.. isKnown[true].Where(name => IsOld(_tables[name].AskedAt))], stop)
            .ConfigureAwait(false);
        await DescribeAsync(session, [.. isKnown[false]], stop).ConfigureAwait(false);
        return Shape(batch)!;
    }

    /// <returns>Null if it does not know a table, or one of its columns.</returns>
    public ShapedRun[]? TryShape(DownstreamBatch batch)
    {
        try
        {
            return Shape(batch);
        }
        catch (RunnerException)
        {
            // The commit of this batch comes to the same error, after it has asked the server again.
            return null;
        }
    }

    public bool AreCurrent(IEnumerable<TargetTable> tables) => tables.All(table =>
        _tables.TryGetValue(table.Name, out var known) && ReferenceEquals(known.Table, table) && !IsOld(known.AskedAt));

    public void Forget(IEnumerable<TableName> names)
    {
        foreach (TableName name in names)
        {
            _tables.TryRemove(name, out _);
        }
    }

    private bool IsOld(long askedAt) => time.GetElapsedTime(askedAt) > TargetLimits.TriggerAge;

    private ShapedRun[]? Shape(DownstreamBatch batch)
    {
        if (_shapes.Count > TargetLimits.Shapes)
        {
            _shapes.Clear();
        }

        // All changes of a table have to get the same object, also if another thread replaces it meanwhile.
        Dictionary<TableName, TargetTable?> tables = [];
        Dictionary<RowKind, RowShape> shapes = new(ReferenceEqualityComparer.Instance);
        var rows = new ShapedRun[batch.Rows.Length];
        RowShape? shape = null;
        for (int at = 0; at < rows.Length; at++)
        {
            RowKind kind = batch.Rows[at].Kind;
            if ((shape is null || !ReferenceEquals(shape.Kind, kind)) && !shapes.TryGetValue(kind, out shape))
            {
                tables.TryAdd(kind.Target, _tables.GetValueOrDefault(kind.Target).Table);
                if (tables[kind.Target] is not { } table)
                {
                    return null;
                }

                if (!_shapes.TryGetValue(kind, out shape) || shape.IsSafe != batch.IsSafeMode
                    || !ReferenceEquals(shape.Table, table))
                {
                    _shapes[kind] = shape = new RowShape(kind, table, batch.IsSafeMode);
                }

                shapes[kind] = shape;
            }

            rows[at] = new ShapedRun(shape, batch.Rows[at].AsCells());
        }

        return rows;
    }

    private async Task RenewAsync(TargetSession session, TableName[] names, CancellationToken stop)
    {
        List<Answer> answers =
            await session.ExecuteAsync(names.Select(TableDescription.TriggerQuery), stop).ConfigureAwait(false);
        foreach ((TableName name, Answer triggers) in names.Zip(answers))
        {
            bool hasSideEffects = TableDescription.HasSideEffects(triggers, session);
            _tables[name] = (_tables[name].Table with { HasSideEffects = hasSideEffects }, time.GetTimestamp());
        }
    }

    private async Task DescribeAsync(TargetSession session, TableName[] names, CancellationToken stop)
    {
        List<Answer> answers;
        try
        {
            answers =
                await session.ExecuteAsync(names.SelectMany(TableDescription.Queries), stop).ConfigureAwait(false);
        }
        catch (BinlogException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
        {
            throw RowErrors.NoTable(names, failure);
        }

        foreach ((TableName name, Answer[] own) in names.Zip(answers.Chunk(TableDescription.QueryCount)))
        {
            TargetTable table = TableDescription.Of(name, own, session);
            string engine = TableDescription.EngineOf(table);
            string sql =
                $"SELECT TRANSACTIONS='YES' FROM information_schema.ENGINES WHERE ENGINE={Quoted.Text(engine)}";
            if (engine is not "InnoDB" && await session.NumberAsync(sql, stop).ConfigureAwait(false) is 0)
            {
                throw RowErrors.NoTransactions(name);
            }

            _tables[name] = (table, time.GetTimestamp());
        }
    }
}
