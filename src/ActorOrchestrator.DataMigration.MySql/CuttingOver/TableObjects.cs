using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.DataMigration.Schemas;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>What a table of the target lacks of its shards: checks and foreign keys. Pure.</summary>
internal static class TableObjects
{
    public static IEnumerable<MissingObject> Of(ComparedTable table) => [.. Checks(table), .. ForeignKeys(table)];

    private static IEnumerable<MissingObject> Checks(ComparedTable table)
    {
        List<(string Name, string Clause)> there = ChecksOf(table.Target.Create);
        List<(string Name, string Clause)>[] shards = [.. table.Shards.Select(shard => ChecksOf(shard.Table.Create))];
        bool isMariaDb = table.Target.Server.Profile.IsMariaDb;
        return
            from check in shards.SelectMany(checks => checks).DistinctBy(one => one.Clause, StringComparer.Ordinal)
            let name = Routed(check.Name, table)
            where !there.Exists(one => one.Name.Is(name) || one.Clause.Is(check.Clause))

            // On a rollback, MariaDB still has the check whose name got the table's in front for MySQL.
            where !(isMariaDb && there.Exists(one => check.Name.Is($"{table.Shards[0].Table.Name.Table}_{one.Name}")))
            select new MissingObject(
                ObjectKind.Check, table.Target.Name,
                $"ALTER TABLE {table.Target.Name} ADD CONSTRAINT {Quoted.Write(name)} {check.Clause}")
            {
                // The rows have passed it upstream. MySQL has no such setting, and copies the table.
                Settings = isMariaDb ? "check_constraint_checks=0" : "",
                Constraint = name,
                Problem = check switch
                {
                    _ when table.Target.Server.Traits.WhyNoChecks is { } reason =>
                        $"The target does not enforce CHECK constraints: {reason}.",
                    _ when !shards.All(checks => checks.Exists(one => one.Clause.Is(check.Clause))) =>
                        "Not all shards have it.",
                    _ when isMariaDb && check.Clause.EndsWith("NOT ENFORCED", StringComparison.Ordinal) =>
                        "MariaDB enforces all checks.",
                    _ => null,
                },
            };
    }

    /// <summary>In MySQL a name is unique in its schema, so those that servers give have their table's.</summary>
    public static string Routed(string name, ComparedTable table) => table.Shards
        .Select(shard => $"{shard.Table.Name.Table}_chk_")
        .Where(start => name.StartsWith(start, StringComparison.Ordinal))
        .Select(start => $"{table.Target.Name.Table}_chk_{name[start.Length..]}")
        .Append(table.Shards[0].Table.Server.Profile.IsMariaDb && !table.Target.Server.Profile.IsMariaDb
            ? $"{table.Target.Name.Table}_{name}"
            : name)
        .First();

    /// <summary>MariaDB shows a check that was written beside a column there, and calls it like the column.</summary>
    public static List<(string Name, string Clause)> ChecksOf(string create)
    {
        List<(string, string)> checks = [];
        var reader = new DdlReader(create);
        for (string name = ""; !reader.IsAtEnd;)
        {
            int mark = reader.Mark;
            if (reader.Take("CHECK") && reader.SkipEnclosed())
            {
                _ = reader.Take("NOT", "ENFORCED");
                if (reader.Since(mark) is var clause && !clause.Is($"CHECK (json_valid({Quoted.Write(name)}))"))
                {
                    checks.Add((name, clause));
                }
            }
            else if (reader.Any() is { Kind: TokenKind.Word or TokenKind.Symbol, Text: "," or "(" or "CONSTRAINT" }
                && reader.Next.Kind is TokenKind.Name && IsAtStartOfPart(create, reader.Next))
            {
                name = reader.Any().Text;
            }
        }

        return checks;
    }

    private static bool IsAtStartOfPart(string create, Token name) => create.AsSpan(0, name.At - 1) is var before
        && (before.EndsWith("\n  ") || before.EndsWith("\n  CONSTRAINT "));

    private static IEnumerable<MissingObject> ForeignKeys(ComparedTable table)
    {
        List<(Shard Shard, ForeignKey Key, string? Why)> keys =
        [
            .. from shard in table.Shards
               let rules = new KeyRules(shard.Source.Config, shard.Source.Tables.TargetOf)
               from key in shard.Table.ForeignKeys
               let why = rules.WhyNever(shard.Table.Name, key)
               select (shard, why is null ? rules.Routed(shard.Table.Name, key) : key, why),
        ];
        return
            from one in keys.DistinctBy(one => $"{one.Key with { Name = "" }}", StringComparer.Ordinal)
            where !table.Target.ForeignKeys.Any(one.Key.Ties)
            let isCommon = table.Shards.All(
                shard => keys.Exists(own => own.Shard == shard && own.Key.ActsLike(one.Key)))
            select new MissingObject(
                ObjectKind.ForeignKey, table.Target.Name, $"ALTER TABLE {table.Target.Name} ADD {one.Key}")
            {
                Settings = "foreign_key_checks=0",
                Constraint = one.Key.Name,
                Problem = (one.Why, isCommon) switch
                {
                    ({ } why, _) => $"{why[..why.LastIndexOf(". ", StringComparison.Ordinal)]}.",
                    (_, false) => "Not all shards have it, or their sources exclude its parent.",
                    _ when table.Target.Server.Traits.WhyNoForeignKeys is { } reason =>
                        $"The target does not enforce foreign keys: {reason}.",
                    _ => null,
                },
            };
    }
}
