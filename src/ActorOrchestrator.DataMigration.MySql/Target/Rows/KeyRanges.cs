using System.Runtime.InteropServices;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Finds updates that change a few columns of neighboring rows, as a backfill does.</summary>
/// <remarks>One scan of their range costs a server half as much as an upsert, which looks for each row twice. It sets
/// only the columns that change, so the target has to have had every earlier change.</remarks>
internal static class KeyRanges
{
    /// <summary>From one key to the next. The server reads the rows in between, too.</summary>
    private const int MaxStep = 4;

    /// <summary>The same changes in the same order, with a group for each range.</summary>
    public static IEnumerable<RowGroup> Split(RowGroup group)
    {
        (RowShape shape, RowVerb verb, List<BatchRow> rows) = group;
        int done = 0;
        if (verb is RowVerb.Update or RowVerb.UpdateOne && ChangedColumns.CanNarrow(shape) && shape is
            {
                Key: { Name: "PRIMARY", CanBeForced: true },
                Compared: [{ Column.Form.Family: ColumnFamily.Integer } key],
            })
        {
            for (int start = 0, end; start < rows.Count; start = end)
            {
                end = EndOfRange(rows, start, key);
                if (end - start >= ChangedColumns.MinRows && Narrow(group, start, end) is { } narrow)
                {
                    if (done < start)
                    {
                        yield return group with { Rows = rows[done..start] };
                    }

                    yield return new RowGroup(narrow, RowVerb.UpdateRange, rows[start..end]);
                    done = end;
                }
            }
        }

        if (done < rows.Count)
        {
            yield return done is 0 ? group : group with { Rows = rows[done..] };
        }
    }

    private static int EndOfRange(List<BatchRow> rows, int start, Slot key)
    {
        int end = start + 1;
        for (Cell last = rows[start].Old[key.Old]; end < rows.Count; end++)
        {
            Cell next = rows[end].Old[key.Old];
            if (last.Kind is not CellKind.Integer || next.Kind is not CellKind.Integer || next.Number <= last.Number
                || unchecked((ulong)(next.Number - last.Number)) > MaxStep)
            {
                break;
            }

            last = next;
        }

        return end;
    }

    /// <returns>Null if these rows need their usual statements.</returns>
    private static RowShape? Narrow(RowGroup group, int start, int end)
    {
        ReadOnlySpan<BatchRow> rows = CollectionsMarshal.AsSpan(group.Rows)[start..end];
        RowShape shape = group.Shape;
        ImmutableArray<Slot> changed = ChangedColumns.Of(shape, rows);
        foreach (Slot slot in changed)
        {
            if (shape.IsInUniqueKey(slot) || !GoAsTexts(slot, rows))
            {
                return null;
            }
        }

        bool pays = group.Verb is RowVerb.UpdateOne || 2 * changed.Length <= shape.Written.Length;
        return !changed.IsEmpty && pays ? shape.Writing(changed, changed) : null;
    }

    /// <summary>ELT, which picks each row's value, makes a text of it.</summary>
    private static bool GoAsTexts(Slot slot, ReadOnlySpan<BatchRow> rows)
    {
        foreach (BatchRow row in rows)
        {
            if (!PlainValue.TryGet(slot.Column, row.New[slot.New], out Cell value) || value.Kind is CellKind.Bytes)
            {
                return false;
            }
        }

        return slot.Column.Form is { IsText: true } or { IsTemporal: true }
            or { Family: ColumnFamily.Integer or ColumnFamily.Decimal };
    }
}
