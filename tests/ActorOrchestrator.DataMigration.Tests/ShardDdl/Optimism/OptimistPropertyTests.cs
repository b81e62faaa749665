namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>
/// Goal: however far each table is, the downstream table takes the rows of all, is their join whenever nobody waits,
/// and nobody waits when all have made the same changes.
/// Method: all tables make the same random changes at random times, while leaders change and workers begin anew. The
/// seed is in the message.
/// </summary>
public sealed class OptimistPropertyTests
{
    // Each name has one definition. Those of one line can be renamed into each other.
    private static readonly ImmutableArray<ImmutableArray<string>> Columns =
    [
        ["a INT", "b INT", "c INT"],
        ["x VARCHAR(10) NOT NULL", "y VARCHAR(10) NOT NULL"],
        ["n INT NOT NULL DEFAULT 0"],
        ["e DATETIME"],
    ];

    [Fact]
    public void All_tables_end_as_one_and_meanwhile_all_rows_fit() =>
        Seeds.ForEach(9, Run, first: 3, regressions: [2, 12, 47, 82, 93, 130, 233, 345]);

    private static void Run(int seed)
    {
        var random = new Random(seed);
        int tables = random.Next(2, 5);
        var world = new OptimistWorld(tables, "a INT, e DATETIME");
        string[][] changes = [.. Lists(random, [.. Changes(random, ["a INT", "e DATETIME"], 8)])];
        int[] done = new int[tables];
        while (done.Any(count => count < changes.Length))
        {
            int table = random.Next(tables);
            switch (random.Next(10))
            {
                case 0:
                    world.ChangeLeader();
                    break;
                case 1:
                    world.Log($"s{table + 1}").Restart();
                    break;
                case 2:
                    world.Settle();
                    Check(world.IsAtEnd ? SchemaLattice.Join(world.Schemas).Schema : null);
                    break;
                case 3 or 4 when done[table] < changes.Length:
                    world.Alter($"t{table + 1}", changes[done[table]++]);
                    break;
                case 5 or 6:
                    world.Master();
                    break;
                default:
                    world.Work($"s{table + 1}");
                    break;
            }

            Check(null);
        }

        world.Settle();
        Check(world.Schemas.First());
        Claim(world.IsAtEnd && world.Left == 0, "somebody still waits");

        void Check(TableSchema? expected)
        {
            Claim(world.Misfits.Count == 0, "a statement does not fit");
            Claim(expected is null || expected.Equals(world.Downstream), $"it is not {expected}");
            foreach (TableSchema schema in world.Flowing)
            {
                Claim(SchemaLattice.Compare(schema, world.Downstream).Sign is <= 0, $"there is no room for {schema}");
            }
        }

        void Claim(bool holds, string otherwise) =>
            Assert.True(holds, holds ? "" : $"Seed {seed}: {otherwise}.\n{Story()}");

        string Story() =>
            $"{tables} tables make: {string.Join("; ", changes.Select(some => string.Join(", ", some)))}\n"
            + $"Done: {string.Join(' ', done)}\n"
            + $"Executed:\n  {string.Join("\n  ", world.History)}\nMisfits:\n  {string.Join("\n  ", world.Misfits)}\n"
            + $"Told:\n  {string.Join("\n  ", world.Told)}\nDownstream: {world.Downstream}\n"
            + string.Join('\n', world.Views.Select(view => $"{view.State} {view.Owner} {view.Reason}"));
    }

    /// <summary>The same change has the same list in all tables: it is one statement.</summary>
    private static IEnumerable<string[]> Lists(Random random, string[] changes)
    {
        for (int at = 0, length; at < changes.Length; at += length)
        {
            length = Math.Min(random.Next(1, 4), changes.Length - at);
            yield return changes[at..(at + length)];
        }
    }

    /// <summary>Changes of one table. A column that was dropped is not added again: a table that does it while others
    /// have done it long ago is refused (AO-DDL-5105), since nobody can tell its old values from new ones.</summary>
    private static IEnumerable<string> Changes(Random random, HashSet<string> columns, int count)
    {
        HashSet<string> dropped = [];
        for (int change = 0; change < count; change++)
        {
            ImmutableArray<string> kind = Columns[random.Next(Columns.Length)];
            string column = kind[random.Next(kind.Length)];
            string other = kind[random.Next(kind.Length)];
            if (columns.Contains(column) && random.Next(2) is 0 && !dropped.Contains(other) && columns.Add(other))
            {
                columns.Remove(column);
                yield return $"RENAME COLUMN {column[0]} TO {other[0]}";
            }
            else if (columns.Remove(column))
            {
                dropped.Add(column);
                yield return $"DROP {column[0]}";
            }
            else if (!dropped.Contains(column) && columns.Add(column))
            {
                yield return $"ADD {column}";
            }
        }
    }
}
