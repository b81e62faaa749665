using System.Runtime.InteropServices;
using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Cuts groups into statements of a limited size, and says what the server has to answer to each.</summary>
/// <param name="server">For whom.</param>
internal sealed class RowStatements(ServerTraits server)
{
    private readonly RowSql _sql = new(server.HasRowAlias);

    /// <summary>The statements, each made when it is asked for.</summary>
    public IEnumerable<RowStatement> Of(IEnumerable<RowGroup> groups)
    {
        foreach (RowGroup group in groups)
        {
            for (int at = 0; at < group.Rows.Count;)
            {
                int count = CountFrom(group, at);
                foreach (RowStatement statement in Of(group, CollectionsMarshal.AsSpan(group.Rows).Slice(at, count)))
                {
                    yield return statement;
                }

                at += count;
            }
        }
    }

    private static int DistinctKeys(RowShape shape, ReadOnlySpan<RowChange> rows)
    {
        var keys = new HashSet<string>(rows.Length, StringComparer.Ordinal);
        foreach (RowChange row in rows)
        {
            keys.Add(shape.Compared is [var only]
                ? row.Key[only.Old]
                : string.Join(',', shape.Compared.Select(cell => row.Key[cell.Old])));
        }

        return keys.Count;
    }

    private static long SizeOf(RowShape shape, RowChange row)
    {
        long size = 3;
        foreach (Cell cell in shape.Written)
        {
            size += row.Values[cell.New].Length + 1;
        }

        foreach (Cell cell in shape.Compared)
        {
            size += row.Key[cell.Old].Length + cell.Column.Sql.Length + " AND =".Length;
        }

        return size;
    }

    private int CountFrom(RowGroup group, int first)
    {
        if (group.Verb is RowVerb.UpdateOne or RowVerb.DeleteOne or RowVerb.Displace)
        {
            return 1;
        }

        (int count, long size) = (0, 0);
        for (; first + count < group.Rows.Count && count < TargetLimits.StatementRows; count++)
        {
            RowChange row = group.Rows[first + count];
            size += SizeOf(group.Shape, row);
            if (size > server.StatementCharacters || group.Shape.ErrorValues(row) > 0)
            {
                break;
            }
        }

        return Math.Max(1, count);
    }

    private List<RowStatement> Of(RowGroup group, ReadOnlySpan<RowChange> rows)
    {
        (RowShape shape, RowChange row) = (group.Shape, rows[0]);
        int errors = shape.ErrorValues(row);
        return group.Verb switch
        {
            RowVerb.Insert => [new(_sql.Insert("INSERT", shape, rows), row, RowCheck.None, 0, errors)],
            RowVerb.GiveWay => [new(_sql.GiveWay(shape, rows), row, RowCheck.None, 0, errors)],
            RowVerb.Replace => [new(_sql.Insert("REPLACE", shape, rows), row, RowCheck.None, 0, errors)],
            RowVerb.Upsert => [new(_sql.Upsert(shape, rows), row, RowCheck.None, 0, errors)],
            RowVerb.Update when rows.Length > 1 && shape.CanCountChanges(rows) =>
                [new(_sql.Upsert(shape, rows), row, RowCheck.Changes, 2 * rows.Length)],
            RowVerb.Update when rows.Length > 1 =>
            [
                new(_sql.Count(shape, rows), row, RowCheck.Counts, DistinctKeys(shape, rows)),
                new(_sql.Upsert(shape, rows), row, RowCheck.None, 0),
            ],
            RowVerb.Update or RowVerb.UpdateOne =>
                [new(_sql.Update(shape, row), row, RowCheck.Finds, 1, errors, row.Kind.Cascades)],
            RowVerb.Delete or RowVerb.DeleteOne =>
                [new(_sql.Delete(shape, rows), row, RowCheck.Finds, rows.Length, 0, row.Kind.Cascades)],
            RowVerb.Displace => [.. Displace(shape, row, errors)],
            _ => throw new InvalidOperationException($"Unknown verb {group.Verb}."),
        };
    }

    private IEnumerable<RowStatement> Displace(RowShape shape, RowChange row, int errors)
    {
        bool isMoved = shape.MovesKey(row);
        foreach (UniqueKey key in shape.Table.Keys.Where(key => isMoved || !ReferenceEquals(key, shape.Key)))
        {
            if (_sql.DeleteRival(shape, key, row) is { } delete)
            {
                yield return new RowStatement(delete, row, RowCheck.None, 0);
            }
        }

        if (isMoved || row.Kind.Cascades)
        {
            yield return new RowStatement(_sql.Update(shape, row), row, RowCheck.None, 0, errors, row.Kind.Cascades);
        }

        yield return new RowStatement(_sql.Upsert(shape, [row]), row, RowCheck.None, 0, errors);
    }
}

/// <summary>A statement, and what the server has to answer.</summary>
/// <param name="Sql">Its text.</param>
/// <param name="Row">The first change in it.</param>
/// <param name="Check">What the number of affected rows means.</param>
/// <param name="Expected">That number, if the table is as the changes suppose.</param>
/// <param name="ErrorValues">Error values of ENUMs in it: it runs without strict mode, and warns once for each.</param>
/// <param name="Cascades">Whether foreign keys have to act on it.</param>
internal readonly record struct RowStatement(
    string Sql, RowChange Row, RowCheck Check, int Expected, int ErrorValues = 0, bool Cascades = false);

/// <summary>What the number of affected rows means.</summary>
internal enum RowCheck
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>Fewer than expected: rows are missing.</summary>
    Finds,

    /// <summary>A query. Fewer than expected: the next statement would add rows that should stay missing.</summary>
    Counts,

    /// <summary>An upsert, which counts 2 for a row that it changes. Fewer than expected: it may have added one.
    /// </summary>
    Changes,
}
