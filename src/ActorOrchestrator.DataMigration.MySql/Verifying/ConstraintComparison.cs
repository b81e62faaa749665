using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Compares the indexes and foreign keys of a table with those of its shards, in both directions. Pure.
/// </summary>
/// <remarks>A constraint that acts differently in the target is a mismatch. So is an extra foreign key, which the
/// source may have dropped without the task. Names and extra indexes are remarks. The constraints that the cutover
/// still has to create are neither.</remarks>
internal sealed class ConstraintComparison
{
    private readonly List<string> _mismatches = [];
    private readonly List<string> _remarks = [];
    private readonly ComparedTable _table;

    private ConstraintComparison(ComparedTable table) => _table = table;

    /// <summary>A merged table has only the common keys, under the names of any shard.</summary>
    private bool IsMerged => _table.Shards.Length > 1;

    public static TableResult Of(ComparedTable table)
    {
        var comparison = new ConstraintComparison(table);
        foreach (Shard shard in table.Shards)
        {
            comparison.CompareIndexes(shard);
            comparison.CompareForeignKeys(shard);
        }

        return new TableResult(table.Target.Name)
        {
            Mismatches = [.. comparison._mismatches.Distinct(StringComparer.Ordinal)],
            Remarks = [.. comparison._remarks.Distinct(StringComparer.Ordinal)],
        };
    }

    private static string TextOf(ShownIndex index) =>
        $"{(index.IsUnique ? "unique key" : "index")} {Quoted.Write(index.Name)}";

    private static bool IsSameName(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private void CompareIndexes(Shard shard)
    {
        IndexColumn[] Own(ShownIndex index) => [.. index.Parts.Where(part => shard.ValueOf(part.Name) is null)];
        bool IsSame(ShownIndex one, ShownIndex other) =>
            one.IsUnique == other.IsUnique && Own(one).SequenceEqual(Own(other));
        bool Enforces(ShownIndex one, ShownIndex unique) => one.IsUnique
            && Own(one).Select(part => $"{part}").ToHashSet(StringComparer.Ordinal)
                .SetEquals(Own(unique).Select(part => $"{part}"));

        List<ShownIndex> extra = [.. _table.Target.Indexes];
        List<ShownIndex> missing = [.. shard.Table.Indexes];
        _ = missing.RemoveAll(
            index => extra.RemoveAll(one => IsSameName(one.Name, index.Name) && IsSame(one, index)) > 0);
        foreach (ShownIndex index in missing)
        {
            if (extra.Find(one => IsSame(one, index)) is { } renamed)
            {
                _ = extra.Remove(renamed);
                RemarkUnlessMerged($"The {TextOf(index)} is called {Quoted.Write(renamed.Name)} in the target.");
                continue;
            }

            bool admitsOtherRows = index.IsUnique && !index.Columns.Contains("", StringComparer.Ordinal)
                && !_table.Target.Indexes.Any(one => Enforces(one, index));
            bool isCommon = _table.Shards.All(other => other.Table.Indexes.Any(one => Enforces(one, index)));
            bool hasNamesake = extra.RemoveAll(one => IsSameName(one.Name, index.Name)) > 0;
            (admitsOtherRows && isCommon ? _mismatches : _remarks).Add(hasNamesake
                ? $"The {TextOf(index)} has another definition in the target."
                : $"The target lacks the {TextOf(index)}.");
        }

        _remarks.AddRange(
            extra.Where(index => index.IsUnique || !IsMerged).Select(one => $"Only the target has the {TextOf(one)}."));
    }

    private void CompareForeignKeys(Shard shard)
    {
        static bool IsSame(ForeignKey one, ForeignKey other) =>
            one.ActsLike(other) && one.ParentColumns.SequenceEqual(other.ParentColumns, StringComparer.Ordinal);

        var rules = new KeyRules(shard.Source.Config, shard.Source.Tables.TargetOf);
        _mismatches.AddRange(
            from key in rules.Kept(shard.Table.Name, shard.Table.ForeignKeys)
            where key.Cascades && !_table.Target.ForeignKeys.Any(there => IsSame(key, there))
            select $"The target lacks {key}.");
        ForeignKey[] routed =
        [
            .. from key in shard.Table.ForeignKeys
               where rules.WhyNever(shard.Table.Name, key) is null
               select rules.Routed(shard.Table.Name, key),
        ];
        foreach (ForeignKey there in _table.Target.ForeignKeys)
        {
            string[] names = [.. routed.Where(key => IsSame(key, there)).Select(key => key.Name)];
            if (names is [])
            {
                // The operator has to write the counterpart of a key that cannot be routed.
                string[] columns = [.. there.Columns.Where(column => shard.ValueOf(column) is null)];
                bool isCounterpart = shard.Table.ForeignKeys.Any(key =>
                    rules.WhyNever(shard.Table.Name, key) is not null
                    && key.Columns.SequenceEqual(columns, StringComparer.Ordinal));
                (isCounterpart && !there.Cascades ? _remarks : _mismatches).Add($"Only the target has {there}.");
            }
            else if (!names.Any(name => IsSameName(name, there.Name)))
            {
                RemarkUnlessMerged(
                    $"The foreign key {Quoted.Write(names[0])} is called {Quoted.Write(there.Name)} in the target.");
            }
        }
    }

    private void RemarkUnlessMerged(string remark)
    {
        if (!IsMerged)
        {
            _remarks.Add(remark);
        }
    }
}
