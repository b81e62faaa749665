namespace ShardMerge;

/// <summary>A change of a table's schema, and what it does to its rows.</summary>
/// <param name="Sql">What follows ALTER TABLE and the table's name.</param>
/// <param name="Apply">What a database would do.</param>
internal sealed record Alteration(string Sql, Action<Shard> Apply)
{
    /// <summary>What happens to orders. All shards have the same changes in the same order: pessimistic.</summary>
    public static IReadOnlyList<Alteration> OfOrders { get; } =
    [
        Add("note", "VARCHAR(40)", null),
        Add("priority", "INT NOT NULL DEFAULT 1", "1"),
        Keeping("MODIFY COLUMN priority BIGINT NOT NULL DEFAULT 1"),
        Keeping("ADD INDEX by_amount (amount)"),
        Add("paid_at", "DATETIME", null),
        Rename("note", "remark"),
        Keeping("DROP INDEX by_amount"),
        Add("weight", "INT DEFAULT 0", "0"),
        Drop("weight"),
        Keeping("MODIFY COLUMN remark VARCHAR(80)"),
        Add("channel", "VARCHAR(8) DEFAULT 'web'", "web"),
        Drop("priority"),
    ];

    /// <summary>The change of customers that shards can contradict each other in.</summary>
    public const int Contested = 3;

    /// <summary>What happens to customers: every shard has its own pace, since none waits for another: optimistic.
    /// </summary>
    /// <param name="changesMind">Whether the shard adds a column with one type, and later with another one: shards that
    /// come with the other type meanwhile have to wait.</param>
    public static IReadOnlyList<Alteration> OfCustomers(bool changesMind) =>
    [
        Add("city", "VARCHAR(40)", null),
        Add("level", "INT DEFAULT 0", "0"),
        Keeping("MODIFY COLUMN name VARCHAR(60)"),
        .. changesMind ? [Add("seen_at", "TEXT", null), Drop("seen_at")] : Array.Empty<Alteration>(),
        Add("seen_at", "DATETIME", null),
        Keeping("ADD INDEX by_city (city)"),
        Add("score", "INT DEFAULT 5", "5"),
        Keeping("MODIFY COLUMN name VARCHAR(80)"),
        Add("phone", "VARCHAR(20)", null),
        Keeping("DROP INDEX by_city"),
        Drop("score"),
        Add("vip", "INT DEFAULT 0", "0"),
        Drop("phone"),
    ];

    private static Alteration Add(string column, string type, string? byDefault) =>
        new($"ADD COLUMN {column} {type}", shard => shard.Add(column, byDefault));

    private static Alteration Drop(string column) => new($"DROP COLUMN {column}", shard => shard.Drop(column));

    private static Alteration Rename(string column, string name) =>
        new($"RENAME COLUMN {column} TO {name}", shard => shard.Rename(column, name));

    private static Alteration Keeping(string sql) => new(sql, _ => { });
}
