using System.Globalization;

namespace ShardMerge;

/// <summary>Everything that happens in one source: rows and schema changes of its four tables, as an event
/// log.</summary>
internal sealed class SourceLog
{
    private readonly List<string> _events = [];
    private readonly List<string> _tables = [];
    private readonly Random _random;

    /// <param name="number">Which source, from 1 on.</param>
    /// <param name="rows">Events between two schema changes of a table.</param>
    /// <param name="seed">The same seed gives the same log.</param>
    /// <param name="changesMind">See <see cref="Alteration.OfCustomers"/>.</param>
    public SourceLog(int number, int rows, int seed, bool changesMind)
    {
        _random = new Random(seed + number);
        Id = $"replica-0{number.ToString(CultureInfo.InvariantCulture)}";
        string schema = $"shard_{number.ToString(CultureInfo.InvariantCulture)}";
        Shard[] orders = [Make(schema, "orders_1", number, 1), Make(schema, "orders_2", number, 2)];
        Shard[] customers = [Make(schema, "customers_1", number, 3), Make(schema, "customers_2", number, 4)];
        Orders = orders;
        Customers = customers;
        foreach (Shard shard in orders)
        {
            Create(shard, "amount INT");
            shard.Add("amount", null);
        }

        foreach (Shard shard in customers)
        {
            Create(shard, "name VARCHAR(40)");
            shard.Add("name", null);
        }

        IReadOnlyList<Alteration> ofCustomers = Alteration.OfCustomers(changesMind);
        for (int i = 0; i < Math.Max(Alteration.OfOrders.Count, ofCustomers.Count); i++)
        {
            Change([.. orders, .. customers], rows);
            Alter(orders, Alteration.OfOrders, i);
            if (i == Alteration.Contested)
            {
                Contested = _events.Count;
            }

            Alter(customers, ofCustomers, i);
            if (i == Alteration.Contested && changesMind)
            {
                Contested = _events.Count;
            }
        }

        Change([.. orders, .. customers], rows);
    }

    /// <summary>Its name.</summary>
    public string Id { get; }

    /// <summary>Its tables that become <c>shop.orders</c>, as they are at the end.</summary>
    public IReadOnlyList<Shard> Orders { get; }

    /// <summary>Its tables that become <c>shop.customers</c>, as they are at the end.</summary>
    public IReadOnlyList<Shard> Customers { get; }

    /// <summary>The tables that are there from the beginning, as CREATE TABLE.</summary>
    public IReadOnlyList<string> Tables => _tables;

    /// <summary>How many events happen before shards can contradict each other.</summary>
    public int Contested { get; }

    /// <summary>All events without their time and their closing brace.</summary>
    public IReadOnlyList<string> Events => _events;

    private static Shard Make(string schema, string table, int source, int index) =>
        new(schema, table, ((source * 10L) + index) * 1_000_000);

    private void Create(Shard shard, string column) =>
        _tables.Add($"CREATE TABLE {shard.Name} (id BIGINT PRIMARY KEY, {column});");

    private void Alter(Shard[] shards, IReadOnlyList<Alteration> alterations, int index)
    {
        if (index >= alterations.Count)
        {
            return;
        }

        // The second table of a source follows a little later: rows of the new form wait for it.
        foreach (Shard shard in shards)
        {
            string sql = $"ALTER TABLE {shard.Table} {alterations[index].Sql}";
            _events.Add($$"""{"op":"ddl","schema":"{{shard.Schema}}","sql":"{{sql}}" """);
            alterations[index].Apply(shard);
            Change(shards, 4);
        }
    }

    private void Change(Shard[] shards, int count)
    {
        for (int i = 0; i < count; i++)
        {
            _events.Add(shards[_random.Next(shards.Length)].Change(_random));
        }
    }
}
