namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>The one ALTER TABLE that makes a table what a draft says.</summary>
internal static class AlterText
{
    /// <returns>Null if the table is so already.</returns>
    public static string? Of(QualifiedName table, TableDraft draft)
    {
        (TableSchema before, TableSchema after) = (draft.Before, draft.After);
        var names = after.Columns.Where(column => draft.OriginOf(column.Name) is not null)
            .ToDictionary(column => draft.OriginOf(column.Name)!.Name, column => column.Name, StringComparer.Ordinal);
        IEnumerable<string?> parts =
        [
            .. draft.DroppedKeys.Select(key => $"DROP FOREIGN KEY {Quoted.Write(key.Name)}"),
            .. before.Columns.Where(column => !names.ContainsKey(column.Name))
                .Select(column => $"DROP COLUMN {Quoted.Write(column.Spelled)}"),
            .. Columns(draft),
            .. Indexes(draft, names),
            .. draft.AddedKeys.Select(key => $"ADD {key}"),
            after.Charset.Word.Is(before.Charset.Word) ? null : $"DEFAULT {TableText.Of(after.Charset)}",
            .. after.Details.Options.Except(before.Details.Options, StringComparer.Ordinal),
        ];
        string text = $"{string.Join(", ", parts.OfType<string>())} {draft.Partitions}".Trim();
        return text is "" ? null : $"ALTER TABLE {table} {text}";
    }

    /// <summary>In their new order, so that each finds its neighbour in place.</summary>
    private static IEnumerable<string?> Columns(TableDraft draft)
    {
        bool isInOrder = draft.After.Columns.Select(column => draft.OriginOf(column.Name)?.Name)
            .SequenceEqual(draft.Before.Columns.Select(column => column.Name), StringComparer.Ordinal);
        string place = " FIRST";
        foreach (ColumnSchema column in draft.After.Columns)
        {
            yield return draft.OriginOf(column.Name) is { } old
                ? Change(draft, old, column, draft.IsMoved(old) && !isInOrder ? place : "")
                : $"ADD COLUMN {TableText.Of(draft.Dialect.Of(column), draft.After.Charset)}{place}";
            place = $" AFTER {Quoted.Write(column.Spelled)}";
        }
    }

    /// <summary>A column is only defined again if it has to be: that loses what a person has added, such as a check.
    /// </summary>
    private static string? Change(TableDraft draft, ColumnSchema old, ColumnSchema column, string place)
    {
        bool IsAll(ColumnSchema changed) => place is "" && Comparable(changed).Is(Comparable(column));

        string name = Quoted.Write(old.Spelled);
        ColumnSchema own = draft.Dialect.Of(column);
        if (IsAll(old))
        {
            return null;
        }

        if (!draft.Dialect.LacksRenameColumn
            && IsAll(old with { Name = column.Name, Details = old.Details with { Spelled = column.Spelled } }))
        {
            return $"RENAME COLUMN {name} TO {Quoted.Write(column.Spelled)}";
        }

        string change = own.Default is { } value ? $"SET DEFAULT {TableText.Of(value, own.Type)}"
            : own.IsNullable ? "SET DEFAULT NULL"
            : "DROP DEFAULT";
        return own.Default is null or { IsExpression: false, Written: not ['(', ..] } && !draft.IsDefined(column.Name)
            && IsAll(old with { Default = column.Default })
            ? $"ALTER COLUMN {name} {change}"
            : $"CHANGE COLUMN {name} {TableText.Of(own, draft.After.Charset)}{place}";
    }

    /// <summary>MariaDB shows a BIGINT as bigint(20): the width that a type has by default is no difference.</summary>
    private static string Comparable(ColumnSchema column)
    {
        ColumnType type = column.Type;
        int sign = type.IsUnsigned ? 0 : 1;
        int usual = type.Name switch
        {
            "TINYINT" => 3 + sign,
            "SMALLINT" => 5 + sign,
            "MEDIUMINT" => 8 + sign,
            "INT" => 10 + sign,
            "BIGINT" => 20,
            _ => 0,
        };
        ColumnSchema plain = type.Width == usual ? column with { Type = type with { Width = 0 } } : column;
        return TableText.Of(plain, Charset.None);
    }

    private static IEnumerable<string> Indexes(TableDraft draft, Dictionary<string, string> names)
    {
        bool IsSame(IndexSchema one, IndexSchema other) =>
            TableText.Of(one, draft.After).Is(TableText.Of(other, draft.After));

        List<IndexSchema> added = [.. draft.After.Indexes];
        List<IndexSchema> removed = [];
        List<IndexSchema> unchanged = [];
        foreach (IndexSchema old in draft.Before.Indexes)
        {
            // An index that loses a column is like none that is left, and is made again.
            IndexSchema kept = old with
            {
                Columns = [.. old.Columns.Select(part => part with { Name = names.GetValueOrDefault(part.Name, "") })],
            };
            if (added.Find(index => IsSame(
                index, kept with { Details = old.Details with { Hidden = index.Details.Hidden } })) is { } same)
            {
                _ = added.Remove(same);
                if (IsSame(same, kept))
                {
                    unchanged.Add(same);
                }
                else
                {
                    string shown = draft.Dialect.IsMariaDb ? "NOT IGNORED" : "VISIBLE";
                    yield return $"ALTER INDEX {TableText.Name(old)} {same.Details.Hidden ?? shown}";
                }
            }
            else
            {
                removed.Add(kept);
            }
        }

        // An index can take the name of one that is dropped. Chains and swaps of names are built again instead.
        bool Becomes(IndexSchema old, IndexSchema index) => !old.IsPrimary && !index.IsPrimary
            && draft.After.Index(old.Name) is null && IsSame(index, Renamed(old, index));

        foreach (IndexSchema old in removed)
        {
            if (added.Find(index => Becomes(old, index)) is { } renamed)
            {
                _ = added.Remove(renamed);
                yield return $"RENAME INDEX {TableText.Name(old)} TO {TableText.Name(renamed)}";
            }
            else
            {
                yield return old.IsPrimary ? "DROP PRIMARY KEY" : $"DROP INDEX {TableText.Name(old)}";
            }
        }

        // Declaring it again keeps an index that the target's server once implied. For any other it changes nothing.
        foreach (IndexSchema index in unchanged.FindAll(index => MayBeSuperseded(index, added, draft)))
        {
            added.Add(index);
            yield return $"DROP INDEX {TableText.Name(index)}";
        }

        foreach (IndexSchema index in added.OrderBy(index => index.Order))
        {
            yield return $"ADD {TableText.Of(draft.Shards.Extend(index), draft.After)}";
        }

        // In place, MySQL builds only one of them at a time, and does not fall back by itself.
        if (!draft.Dialect.IsMariaDb && added.Count(index => index.Kind is "FULLTEXT") > 1)
        {
            yield return "ALGORITHM=COPY";
        }
    }

    private static bool MayBeSuperseded(IndexSchema index, List<IndexSchema> added, TableDraft draft) =>
        draft.Dialect.DropsImpliedIndexes && !index.IsUnique && draft.After.ForeignKeys.Any(
            key => key.Columns.Length == index.Columns.Length && key.IsServedBy(index)
                && (added.Exists(key.IsServedBy) || draft.AddedKeys.Any(other => other.IsServedBy(index))));

    private static IndexSchema Renamed(IndexSchema index, IndexSchema like) =>
        index with { Name = like.Name, Details = index.Details with { Spelled = like.Details.Spelled } };
}
