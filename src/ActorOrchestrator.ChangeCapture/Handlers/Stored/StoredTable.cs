using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>What a stored change says of its table: all that the mapping depends on. Pure.</summary>
/// <param name="V">The format.</param>
/// <param name="Schema">The database.</param>
/// <param name="Table">Its name.</param>
/// <param name="Columns">Only those that a version reads, since others may be large or confidential.</param>
internal sealed record StoredTable(int V, string Schema, string Table, StoredColumn[] Columns)
{
    private const int Format = 1;

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ValueConventions Conventions { get; init; }

    /// <summary>The normalized names that were asked for, and had no column. Null for none.</summary>
    public string[]? Absent { get; init; }

    /// <summary>Those of them that once had a column. Null for none.</summary>
    public string[]? Lost { get; init; }

    public static StoredTable Of(ChangeTable table, MappingPlan plan, int[] columns)
    {
        string[] absent =
        [
            .. plan.Bindings.Where(binding => !binding.IsFilled).Select(binding => Names.Normalize(binding.Name))
                .Union(table.NamesOfOtherVersions.Where(name => table.Resolve(name) < 0), StringComparer.Ordinal),
        ];
        return new StoredTable(Format, table.Schema, table.Name, [.. columns.Select(ColumnAt)])
        {
            Conventions = table.Conventions,
            Absent = OrNull(absent),
            Lost = OrNull(absent.Intersect(table.LostNames, StringComparer.Ordinal)),
        };

        StoredColumn ColumnAt(int at) => new(table.Columns[at].Name, table.Columns[at].Kind)
        {
            Aliases = OrNull(table.Aliases.Where(alias => alias.Column == at).Select(alias => alias.Name)),
            IsUuid = table.IsUuid(at),
            BecomesRequired = table.LaterRequired.Contains(at),
        };
    }

    /// <summary>The table that the receiver's type is mapped from, after the migrations since it was stored.</summary>
    /// <param name="type">Of the rows.</param>
    /// <param name="history">Null if it is unknown.</param>
    /// <param name="changed">The added columns that were not stored, and did not have the migration's value.</param>
    /// <returns>Also the values of the columns that follow the stored ones.</returns>
    /// <exception cref="FormatException">A member would get a default, although the row may have had its value.
    /// </exception>
    public (ChangeTable Table, Cell[] Added) For(Type type, RoutedTables? history, string[] changed)
    {
        if (V is not Format)
        {
            throw new FormatException("A newer release has stored the change.");
        }

        ImmutableArray<FormerName> former = history?.Former ?? [];
        ImmutableArray<ColumnAlias> aliases =
            [.. Columns.SelectMany((one, at) => (one.Aliases ?? []).Select(name => new ColumnAlias(name, at)))];
        ChangeTable stored = TableOf(Columns, aliases);
        IEnumerable<ColumnAlias> renamed =
            from name in former
            where name.Column is not null && stored.Resolve(name.Column) < 0 && stored.Resolve(name.Name) >= 0
            select new ColumnAlias(name.Column!, stored.Resolve(name.Name));
        aliases = [.. aliases, .. renamed.DistinctBy(alias => alias.Name, StringComparer.Ordinal)];
        stored = TableOf(Columns, aliases);

        AddedColumn[] added =
        [
            .. (history?.Added ?? []).Where(column => stored.Resolve(column.Name) < 0
                && !changed.Any(name => Names.AreAlike(PresentNameOf(name), column.Name))),
        ];
        IEnumerable<StoredColumn> later =
            added.Select(one => new StoredColumn(one.Name, one.Kind) { BecomesRequired = one.IsRequired });
        ChangeTable table = TableOf([.. Columns, .. later], aliases);
        RequireNoLaterMember(type, table);
        return (table, [.. added.Select(column => StoredCell.Read(column.Value, column.Kind))]);

        string PresentNameOf(string name) =>
            former.FirstOrDefault(one => Names.AreAlike(one.Name, name))?.Column ?? name;
    }

    private static string[]? OrNull(IEnumerable<string> names) => names.ToArray() is [_, ..] some ? some : null;

    private ChangeTable TableOf(StoredColumn[] columns, ImmutableArray<ColumnAlias> aliases)
    {
        return new ChangeTable(Schema, Table, [.. columns.Select(one => new ChangeColumn(one.Name, one.Kind))], [])
        {
            Conventions = Conventions,
            Aliases = aliases,
            LostNames = [.. Lost ?? []],
            UuidColumns = IndexesOf(column => column.IsUuid),
            LaterRequired = IndexesOf(column => column.BecomesRequired),
        };

        ImmutableArray<int> IndexesOf(Func<StoredColumn, bool> holds) =>
            [.. Enumerable.Range(0, columns.Length).Where(at => holds(columns[at]))];
    }

    /// <summary>A change that was stored before a deploy lacks the columns that only the new version reads.</summary>
    private void RequireNoLaterMember(Type type, ChangeTable table)
    {
        if (MappingPlan.Inspect(type, table, out _) is not { } plan)
        {
            return;
        }

        string[] unread = [.. Columns.Where((_, at) => !plan.UsedColumns.Contains(at)).Select(column => column.Name)];
        MemberBinding? later = plan.Bindings.FirstOrDefault(binding =>
            binding is { IsFilled: false, Member.HasDefaultAttribute: false }
            && (unread is not [] || !binding.Member.IsOptional)
            && !(Absent ?? []).Contains(Names.Normalize(binding.Name), StringComparer.Ordinal));
        if (later is not null)
        {
            string rename = unread is [] ? "" : $", which may be the new name of {string.Join(" or ", unread)}";
            throw new FormatException(
                $"An older version has stored the change without a column for {later}{rename}. If a later "
                + "migration has added or renamed the column, a retry succeeds once the feed has read it. Otherwise, "
                + "deploy a version in which the member has a [DefaultValue], and then send a snapshot of "
                + $"{table}.");
        }
    }
}

/// <summary>A column of a <see cref="StoredTable"/>.</summary>
internal sealed record StoredColumn(string Name, ColumnKind Kind)
{
    /// <summary>Null for none.</summary>
    public string[]? Aliases { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUuid { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool BecomesRequired { get; init; }
}
