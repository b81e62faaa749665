using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Target;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>A table of the target with its shards: which columns and keys they can be compared by. Pure.</summary>
internal sealed class ComparedTable
{
    public ComparedTable(ImmutableArray<Shard> shards, ShownTable target)
    {
        (Shards, Target) = (shards, target);
        Sides = [.. shards.Select(shard => shard.Table), target];

        bool printsAlike =
            Sides.DistinctBy(side => (side.Server.Profile.Version.Major < 8, side.Server.JsonSample)).Count() is 1;
        Columns = [.. target.Columns.Select(column => Pair(column, printsAlike)).OfType<ComparedColumn>()];

        ComparedColumn?[] key = [.. Sides[0].Key.Select(Column)];
        Key = key is [] || key.Any(column => column is null or { Kind: ValueForm.Document })
            ? []
            : [.. key!, .. Columns.Where(column => column.IsOfRoute)];
        Order = target.Indexes.Where(index => !index.HasPrefix).Select(OrderOf).DefaultIfEmpty([])
            .MaxBy(order => order.Length);
    }

    public ImmutableArray<Shard> Shards { get; }

    public ShownTable Target { get; }

    /// <summary>The shards, and the target last.</summary>
    public ImmutableArray<ShownTable> Sides { get; }

    public int TargetSide => Sides.Length - 1;

    /// <summary>Those that all sides have.</summary>
    public ImmutableArray<ComparedColumn> Columns { get; }

    /// <summary>What names a row; none if only all of its values do.</summary>
    public ImmutableArray<ComparedColumn> Key { get; }

    /// <summary>The part of the key that cuts the table into ranges; none if no index on all sides serves any.
    /// </summary>
    public ImmutableArray<ComparedColumn> Order { get; }

    /// <summary>Whether the servers' sums say nothing of some column.</summary>
    public bool HasDocuments => Columns.Any(column => column.Kind is ValueForm.Document);

    public ComparedColumn? Column(string name) => Columns.FirstOrDefault(column => column.Name.Is(name));

    /// <summary>A key for people.</summary>
    public string Show(string key) => Key.IsEmpty
        ? $"the row with the hash {key}"
        : string.Join(", ", Key.Zip(key.Split(','), (column, hex) => $"{column.Name}={column.Show(hex)}"));

    private ComparedColumn? Pair(ShownColumn target, bool printsAlike)
    {
        ImmutableArray<ShownColumn?> sides = [.. Sides.Select(side => side.Column(target.Name))];
        ImmutableArray<ServerTraits> servers = [.. Sides.Select(side => side.Server.Traits)];
        if (Shards.Any(shard => shard.ValueOf(target.Name) is not null))
        {
            ImmutableArray<string> constants = [.. Shards.Select(shard => shard.ValueOf(target.Name) ?? "")];
            return new ComparedColumn(sides, servers, constants, printsAlike);
        }

        // A virtual column stores nothing, and may depend on the time.
        return sides.Contains(null) || sides.All(column => column!.IsVirtual)
            ? null
            : new ComparedColumn(sides, servers, [], printsAlike);
    }

    private ImmutableArray<ComparedColumn> OrderOf(ShownIndex index)
    {
        List<ComparedColumn> order = [];
        foreach (string name in index.Columns)
        {
            if (Key.FirstOrDefault(column => column.Name.Is(name)) is not { IsOrdered: true } next
                || Sides.Any(side => side.BreaksRanges(name)))
            {
                break;
            }

            string[] own = [.. order.Append(next).Where(column => !column.IsOfRoute).Select(column => column.Name)];
            if (!Shards.All(shard => shard.Table.IsIndexedBy(own)))
            {
                break;
            }

            order.Add(next);
        }

        return [.. order];
    }
}

/// <summary>An upstream table.</summary>
/// <param name="Source">Whose.</param>
/// <param name="Table">As it is now.</param>
internal sealed record Shard(ComparedSource Source, ShownTable Table)
{
    private readonly ImmutableArray<(string Name, string Value)> _added = ShardColumns.Of(Source.Config, Table.Name);

    /// <summary>What its route writes into a column; null if it adds no such column.</summary>
    public string? ValueOf(string column) => _added.FirstOrDefault(one => one.Name.Is(column)).Value;

    public override string ToString() => $"{Table.Name} of {Source.Config.Source}";
}
