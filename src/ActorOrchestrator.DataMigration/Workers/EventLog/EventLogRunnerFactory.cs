using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Runners for sources that are folders of events.</summary>
/// <param name="downstreams">Where they write to.</param>
/// <param name="files">Where they read from.</param>
internal sealed class EventLogRunnerFactory(Downstreams downstreams, ISourceFiles files) : ISubtaskRunnerFactory
{
    public string Flavor => "event-log";

    /// <summary>What is moved may change, and where it goes from now on; shards first have to leave the locks of their
    /// tables, and what is there already belongs to one source and one downstream.</summary>
    public string? WhyNotUpdatable(SubtaskConfig current, SubtaskConfig proposed)
    {
        if (proposed.ShardMode is not ShardMode.None && current.ShardMode == proposed.ShardMode
            && !current.Routes.SequenceEqual(proposed.Routes))
        {
            return "routes of shards cannot change while they share locks. Stop the task, and start it again with the "
                + "new file: it continues where it left off.";
        }

        (string from, string to) = (current.From.Directory, proposed.From.Directory);
        (string What, bool IsSame)[] fixedParts =
        [
            ("task-mode", current.Mode == proposed.Mode),
            ("shard-mode", current.ShardMode == proposed.ShardMode),
            ("the directory of the source", from.Equals(to, StringComparison.Ordinal)),
            ("target-database", current.To with { Unknown = null } == proposed.To with { Unknown = null }),
        ];
        return fixedParts.FirstOrDefault(part => !part.IsSame).What is { } changed
            ? $"{changed} cannot change while data is being migrated; only block-allow-list, filters, routes and "
                + "strictness can. Stop the task, and start it again with --remove-meta."
            : null;
    }

    public ISubtaskRunner Create(RunnerSetting setting) =>
        new EventLogRunner(setting, downstreams.At(setting.Config.To), files);
}
