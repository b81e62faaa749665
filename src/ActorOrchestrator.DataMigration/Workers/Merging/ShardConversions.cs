using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Changes;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>Finds shards in which one ALTER TABLE has given values another meaning than in the target. Pure.</summary>
/// <remarks>The target converts the rows of all shards in the session of the one that executes the statement. Shards
/// can differ in their time zone, in whether they round or truncate times, and in whether AUTO_INCREMENT keeps a 0.
/// </remarks>
internal static class ShardConversions
{
    /// <summary>Those of a shard after an ALTER TABLE.</summary>
    /// <param name="known">Those before it.</param>
    /// <returns>Null for none.</returns>
    public static ImmutableArray<ColumnConversion>? After(
        ImmutableArray<ColumnConversion> known, TableSchema before, Alteration change, bool isExecutor)
    {
        DdlSession session = change.Statements.FirstOrDefault()?.Session ?? new DdlSession();
        List<ColumnConversion> all = [];
        foreach ((string name, string former) in ShardDdls.FormerNames(change.Parts.OfType<AlterTable>(), before))
        {
            if (change.After.Column(name) is not { } column)
            {
                continue;
            }

            // A later conversion does not make values equal that an earlier one has made different.
            all.AddRange(known.Where(one => one.Column.Is(former)).Select(one => one with { Column = name }));
            string rules = string.Join(", ", RulesOf(before.Column(former)!, column, session, isExecutor));
            if (rules is not "")
            {
                all.Add(new(name, $"{column.Type}", rules, isExecutor));
            }
        }

        return all is [] ? null : [.. all.Distinct()];
    }

    /// <summary>The conversions of one shard that the target has made by the rules of another.</summary>
    public static IEnumerable<ColumnConversion> Differing(
        IEnumerable<ColumnConversion> own, IEnumerable<ColumnConversion> ofAllShards) =>
        from alike in own.GroupBy(mine => (mine.Column, mine.Type))
        let executed = ofAllShards.Where(other => other.IsExecuted && (other.Column, other.Type) == alike.Key)
            .Select(other => other.Rules).ToHashSet(StringComparer.Ordinal)
        where executed.Count > 0 && !executed.SetEquals(alike.Select(mine => mine.Rules))
        from mine in alike.DistinctBy(mine => mine.Rules, StringComparer.Ordinal)
        select mine;

    private static IEnumerable<string> RulesOf(
        ColumnSchema before, ColumnSchema after, DdlSession session, bool isExecutor)
    {
        (ColumnType from, ColumnType to) = (before.Type, after.Type);
        if (FlavorConversion.DropsDigits(from, to))
        {
            // Rounding in two steps can give another result than in one.
            yield return session.TruncatesFractions is true ? "truncating" : $"rounding {from}";
        }

        // The binlog has no zone if the statement has converted no value. The target then uses UTC.
        if (ZoneConversion.Converts(before, after) && (isExecutor || session.TimeZone is not ""))
        {
            yield return $"time zone {(session.TimeZone is "" or "UTC" ? "+00:00" : session.TimeZone)}";
        }

        if (after.IsAutoIncrement && !before.IsAutoIncrement)
        {
            yield return ((TextModes)session.SqlMode).HasFlag(TextModes.NoAutoValueOnZero)
                ? "keeping 0"
                : "replacing 0";
        }
    }
}
