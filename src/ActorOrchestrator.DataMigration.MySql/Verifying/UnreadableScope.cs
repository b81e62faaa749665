using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>A part of what a task selects on a source, in which the account may not read every table. Pure.</summary>
/// <param name="Schema">Its name on the source, or the pattern of <see cref="IsPattern"/>.</param>
/// <param name="Advice">What cannot be read, and what to do.</param>
internal sealed record UnreadableScope(string Schema, string Advice)
{
    /// <summary>Whether it stands for databases whose names are hidden from the account.</summary>
    public bool IsPattern { get; init; }

    /// <summary>The unreadable tables; empty if their names are hidden too.</summary>
    public ImmutableArray<TableName> Tables { get; init; } = [];

    /// <summary>Whether one of its tables may be routed to a table of the target.</summary>
    /// <param name="target">That table.</param>
    /// <param name="readable">The other tables of the source.</param>
    public bool MayFeed(TableName target, RoutedTables readable)
    {
        if (!Tables.IsEmpty)
        {
            return Tables.Any(table => readable.TargetOf(table) == target);
        }

        if (IsPattern)
        {
            bool isListed = readable.All.Any(table => table.Schema.Is(target.Schema));
            return (!isListed && readable.TargetOf(target) == target)
                || readable.Config.Routes.Any(rule => rule.TargetSchema.Is(target.Schema)
                    && (rule.TargetTable is "" || rule.TargetTable.Is(target.Table)));
        }

        return readable.MayRouteUnlisted(Schema, target);
    }
}
