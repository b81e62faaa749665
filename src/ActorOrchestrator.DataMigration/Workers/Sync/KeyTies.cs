using ActorOrchestrator.DataMigration.Schemas;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>What foreign keys ask of the changes of a table.</summary>
/// <param name="Group">The same for all tables that foreign keys connect.</param>
/// <param name="CascadesDeletes">Whether deleting a row changes rows of a child.</param>
/// <param name="CascadingColumns">The columns whose update does.</param>
internal sealed record KeyTie(string Group, bool CascadesDeletes, ImmutableArray<string> CascadingColumns);

/// <summary>Finds the tables that cascades can reach, or be held up by.</summary>
/// <remarks>A cascade has to find the children that it found upstream, and no row that restricts it. So the changes of
/// all tables that are connected by any keys keep their order, if one of these keys cascades.</remarks>
internal static class KeyTies
{
    public static Dictionary<TableName, KeyTie> Of(
        ImmutableSortedDictionary<TableName, SyncTable> tables, KeyRules rules)
    {
        (TableName Child, TableName Parent, ForeignKey Key)[] edges =
        [
            .. from table in tables
               // A child whose copy has not begun has no rows to cascade to. Checking keys for its sake would reject
               // changes whose other parents are not loaded yet.
               where table.Value is { Pending: null or { IsBegun: true }, IsOutside: false }
               from key in rules.Kept(table.Key, table.Value.Schema.ForeignKeys)
               select (table.Value.Target, (TableName)key.Parent, key),
        ];
        ILookup<TableName, TableName> neighbours = edges.Select(edge => (From: edge.Child, To: edge.Parent))
            .Concat(edges.Select(edge => (From: edge.Parent, To: edge.Child)))
            .ToLookup(edge => edge.From, edge => edge.To);
        ILookup<TableName, ForeignKey> children = edges.ToLookup(edge => edge.Parent, edge => edge.Key);
        Dictionary<TableName, KeyTie> ties = [];
        foreach (TableName first in edges.Where(edge => edge.Key.Cascades).Select(edge => edge.Parent))
        {
            for (var open = new Stack<TableName>([first]); open.TryPop(out TableName target);)
            {
                if (!ties.ContainsKey(target))
                {
                    ties[target] = new KeyTie(
                        $"{first}",
                        children[target].Any(key => key.CascadesDeletes),
                        [.. children[target].Where(key => key.CascadesUpdates).SelectMany(key => key.ParentColumns)]);
                    neighbours[target].ToList().ForEach(open.Push);
                }
            }
        }

        return ties;
    }
}
