namespace ActorOrchestrator.Cli.Dev;

/// <summary>The SQL that two shops run, step by step. Shop 0 has the even ids, shop 1 the odd ones. Pure.</summary>
/// <param name="rows">About how many events a shop has between two changes of a schema.</param>
internal sealed class ShopWorkload(int rows)
{
    public const int Steps = 20;

    // The second shop changes each schema so many steps later: locks wait for it, and people see that.
    private const int Late = 3;

    private readonly int _batch = Math.Max(2, rows / 25);

    /// <summary>Each table is merged by a task of its name, in a shard mode.</summary>
    public static ImmutableArray<(string Name, string Mode)> Tables =>
        [("customers", "optimistic"), ("orders", "pessimistic")];

    /// <summary>The least that a subtask counts: rows copied, rows changed, and three commits a step.</summary>
    public long Events => Last(0) + (Steps * ((2L * _batch) + 1 + 3));

    /// <summary>The ids of the rows that the two shops add last in a step; step 0 is the creation.</summary>
    public string LastIds(int step) => $"{2 * Last(step)}, {(2 * Last(step)) + 1}";

    /// <summary>The tables, with the rows that the full copy finds.</summary>
    public string Create(int shop) => $"""
        CREATE DATABASE shop; USE shop;
        CREATE TABLE customers (id INT PRIMARY KEY, name VARCHAR(40), visits INT UNSIGNED, token BINARY(16));
        CREATE TABLE orders (id INT PRIMARY KEY, total DECIMAL(12,2), state ENUM('new','paid'), placed DATETIME(3));
        {Insert(shop, 1, Last(0))}
        """;

    public string Step(int shop, int step)
    {
        int age = step - (shop * Late);
        string alter = age switch
        {
            3 => "ALTER TABLE orders ADD COLUMN note VARCHAR(40) DEFAULT 'none';",
            7 => "ALTER TABLE customers ADD COLUMN city VARCHAR(40);",
            11 => "ALTER TABLE orders ADD INDEX by_state (state);",
            15 => "ALTER TABLE customers MODIFY name VARCHAR(80);",
            _ => "",
        };
        string newest = $"ORDER BY id DESC LIMIT {_batch}";
        return $"""
            USE shop; {alter} BEGIN;
            UPDATE orders SET state = 'paid'{(age >= 3 ? ", note = CONCAT('invoice ', id)" : "")} {newest};
            UPDATE customers SET visits = visits + 1{(age >= 7 ? ", city = 'Zürich'" : "")} {newest};
            DELETE FROM orders ORDER BY id LIMIT 1; DELETE FROM customers ORDER BY id LIMIT 1; COMMIT;
            {Insert(shop, Last(step - 1) + 1, Last(step))}
            """;
    }

    private int Last(int step) => (Steps + step) * _batch;

    private static string Insert(int shop, int first, int last) => $"""
        INSERT INTO customers (id, name, visits, token)
            SELECT 2 * seq + {shop}, CONCAT('Zoë ', seq), seq % 7, UNHEX(MD5(seq)) FROM seq_{first}_to_{last};
        INSERT INTO orders (id, total, state, placed)
            SELECT 2 * seq + {shop}, seq * 1.25, 'new', NOW(3) FROM seq_{first}_to_{last}
        """;
}
