using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Target;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Finds the CHECK constraints of a target table that one of its shards does not have. Pure.</summary>
/// <remarks>The task does not replicate checks. So one that the source has dropped or changed stays in a table that was
/// created beforehand, or by an abandoned cutover, and rejects the applications' rows.</remarks>
internal static class CheckComparison
{
    /// <summary>The words and operators that all releases print alike.</summary>
    private static readonly ImmutableHashSet<string> Operators = ImmutableHashSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "<", ">", "=", "+", "-", "*", "/", "AND", "OR", "NOT", "IN", "BETWEEN", "NULL");

    /// <param name="table">As the servers show it.</param>
    /// <param name="equivalent">See <see cref="VerifyRecord.EquivalentObjects"/>.</param>
    public static IEnumerable<string> Mismatches(ComparedTable table, ImmutableArray<string> equivalent)
    {
        IEnumerable<(string Name, string Clause)> enforced = TableObjects.ChecksOf(table.Target.Create)
            .Where(check => !check.Clause.EndsWith("NOT ENFORCED", StringComparison.Ordinal));
        foreach ((string name, string clause) in enforced)
        {
            Shard[] lacking = [.. table.Shards.Where(shard => !Has(shard, clause))];
            if (lacking is [])
            {
                continue;
            }

            string check = Quoted.Write(name);
            string keyword = table.Target.Server.Profile.IsMariaDb ? "CONSTRAINT" : "CHECK";
            bool isOfColumn = !table.Target.Create.Contains($"CONSTRAINT {check} CHECK", StringComparison.Ordinal);
            string drop = isOfColumn
                ? $"Redefine the column {check} there without it."
                : $"Run there: ALTER TABLE {table.Target.Name} DROP {keyword} {check};";
            yield return Namesakes(lacking[0], table, name).Any()
                ? $"The check {check} has another text in the target. The cutover creates it if you drop it. {drop}"
                : $"Only the target has the check {check}, which rejects rows that {lacking[0]} accepts. {drop}";
        }

        bool Has(Shard shard, string clause) => TableObjects.ChecksOf(shard.Table.Create).Exists(own =>
            LookAlike(shard, own.Clause, table, clause)
            || equivalent.Contains(SqlText.Digest(own.Clause, clause), StringComparer.Ordinal));
    }

    /// <summary>The digests that make a check equal which was just created from its source's text, although the target
    /// prints it differently.</summary>
    public static IEnumerable<string> DigestsOfCreated(ComparedTable table, string name) =>
        from there in TableObjects.ChecksOf(table.Target.Create)
        where there.Name.Is(name)
        from shard in table.Shards
        from original in Namesakes(table.Shards[0], table, name)
        where !LookAlike(shard, original, table, there.Clause)
        select SqlText.Digest(original, there.Clause);

    private static IEnumerable<string> Namesakes(Shard shard, ComparedTable table, string name) =>
        from check in TableObjects.ChecksOf(shard.Table.Create)
        where check.Name.Is(name) || TableObjects.Routed(check.Name, table).Is(name)
        select check.Clause;

    private static bool LookAlike(Shard shard, string original, ComparedTable table, string there)
    {
        bool isSameRelease = shard.Table.Server.Profile.Version == table.Target.Server.Profile.Version;
        return Essence(original, isSameRelease).Is(Essence(there, isSameRelease));
    }

    /// <summary>Releases print functions and parentheses differently, and any may add a character set to a literal.
    /// </summary>
    private static string Essence(string clause, bool isSameRelease)
    {
        List<string> tokens = [];
        for (var reader = new DdlReader(clause); !reader.IsAtEnd;)
        {
            Token token = reader.Any();
            bool isOperand = token.Kind is not (TokenKind.Word or TokenKind.Symbol);
            if (isOperand || Operators.Contains(token.Text) || (isSameRelease && !token.Text.StartsWith('_')))
            {
                tokens.Add(token.Text);
            }
        }

        return string.Join('\0', tokens);
    }
}
