using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Target;

namespace ActorOrchestrator.DataMigration;

/// <summary>Connects the workers of a migration cluster to MySQL and MariaDB.</summary>
public static class MySqlExtensions
{
    /// <summary>Adds the source flavors <c>mysql</c> and <c>mariadb</c>, and the target kind <c>mysql</c>. Every worker
    /// that may be given such a source needs it; masters do not.</summary>
    /// <param name="worker">The worker's options, which are not modified.</param>
    /// <returns>The options for <see cref="MigrationExtensions.AddMigrationWorker"/>.</returns>
    public static MigrationWorkerOptions WithMySql(this MigrationWorkerOptions worker)
    {
        ArgumentNullException.ThrowIfNull(worker);
        return worker with
        {
            Connectors = worker.Connectors
                .WithSource(Flavors.MySql, (context, tracker) => new MySqlSource(context, tracker))
                .WithSource(Flavors.MariaDb, (context, tracker) => new MySqlSource(context, tracker))
                .WithTarget(Flavors.MySql, context => new MySqlTarget(context)),
        };
    }
}
