using System.Runtime.CompilerServices;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Keeps the upgrade of each version of a table.</summary>
/// <param name="upgradeOf">Returns null if the rows need none.</param>
internal sealed class RowUpgrades(Func<ChangeTable, BinlogPosition, RowUpgrade?> upgradeOf)
{
    private readonly ConditionalWeakTable<ChangeTable, RowUpgrade?> _byTable = [];

    public ReadOnlyMemory<Change> Apply(ReadOnlyMemory<Change> batch) => Array.ConvertAll(batch.ToArray(), Apply);

    private Change Apply(Change change)
    {
        if (change.Row is null || change.Origin.File is "")
        {
            return change;
        }

        if (!_byTable.TryGetValue(change.Table, out RowUpgrade? upgrade))
        {
            upgrade = upgradeOf(change.Table, new BinlogPosition(change.Origin.File, change.Origin.Offset));
            _byTable.Add(change.Table, upgrade);
        }

        return upgrade?.Apply(change) ?? change;
    }
}
