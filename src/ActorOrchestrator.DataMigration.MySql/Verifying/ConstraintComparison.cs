using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.Schemas;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Compares the indexes, foreign keys and checks of a table with those of its shards, in both directions.
/// Pure.</summary>
/// <remarks>A constraint of the source that acts differently in the target is a mismatch. Names, plain indexes and an
/// operator's own constraints are remarks. Those that the cutover still has to create are neither.</remarks>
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

        if (table.Shards is [var only])
        {
            comparison.CompareChecks(only.Table);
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

    /// <summary>Releases print operators and functions differently, and any may add a character set to a literal.
    /// </summary>
    private static string Essence(string clause, bool isSameRelease)
    {
        List<string> tokens = [];
        for (var reader = new DdlReader(clause); !reader.IsAtEnd;)
        {
            Token token = reader.Any();
            bool isOperand = token.Kind is not (TokenKind.Word or TokenKind.Symbol);
            if (isOperand || (isSameRelease && !token.Text.StartsWith('_')))
            {
                tokens.Add(token.Text);
            }
        }

        return string.Join('\0', tokens);
    }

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
            bool hasNamesake = extra.RemoveAll(one => IsSameName(one.Name, index.Name)) > 0;
            (admitsOtherRows && !IsMerged ? _mismatches : _remarks).Add(hasNamesake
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
                (there.Cascades ? _mismatches : _remarks).Add($"Only the target has {there}.");
            }
            else if (!names.Any(name => IsSameName(name, there.Name)))
            {
                RemarkUnlessMerged(
                    $"The foreign key {Quoted.Write(names[0])} is called {Quoted.Write(there.Name)} in the target.");
            }
        }
    }

    /// <summary>An abandoned cutover leaves its checks in the target, and the task does not replicate their changes.
    /// </summary>
    private void CompareChecks(ShownTable source)
    {
        bool isSameRelease = source.Server.Profile.Version == _table.Target.Server.Profile.Version;
        List<(string Name, string Clause)> checks = TableObjects.ChecksOf(source.Create);
        foreach ((string name, string clause) in TableObjects.ChecksOf(_table.Target.Create))
        {
            string essence = Essence(clause, isSameRelease);
            if (checks.Exists(check => Essence(check.Clause, isSameRelease).Is(essence)))
            {
                continue;
            }

            bool hasNamesake = checks.Exists(check => TableObjects.Routed(check.Name, _table).Is(name));
            (hasNamesake && isSameRelease ? _mismatches : _remarks).Add(hasNamesake
                ? $"The check {Quoted.Write(name)} has another text in the target. Drop it there, and the cutover "
                    + "creates it."
                : $"Only the target has the check {Quoted.Write(name)}.");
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
