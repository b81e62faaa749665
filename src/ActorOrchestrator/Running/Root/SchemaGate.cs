using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Running.Root;

/// <summary>Keeps trees away from keys of another version, and has the leader migrate them.</summary>
internal sealed class SchemaGate(
    ICarrier carrier, OrchestratorSetting setting, RootState state, OrchestratorClient client, Trees trees,
    Listeners listeners)
{
    private const int RefusedExit = 4;

    // While another process migrates, or etcd does not answer.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private int? _migratingFrom;

    /// <returns>False if the keys are those of a newer program, so that this one must stop.</returns>
    public bool OnRead(SchemaRead read)
    {
        (int? migratedFrom, _migratingFrom) = (_migratingFrom, null);
        if (state is not { Session: { } session, IsSchemaRight: false })
        {
            return true;
        }

        if (read is { IsMigration: true, Failure: { } failure })
        {
            setting.Telemetry.MigrationFailed(failure.Text);
        }

        // Where no reactor ever leads, any member may do it: the progress key keeps two from doing it twice.
        bool mayMigrate = state.Tenure is not null || !trees.Owners.Any();
        int own = setting.Options.SchemaVersion;
        switch (read.Failure is null ? SchemaPlan.Decide(read.Version, own, mayMigrate) : SchemaStep.Wait)
        {
            case SchemaStep.Go:
                state.IsSchemaRight = true;
                if (migratedFrom is { } from)
                {
                    setting.Telemetry.Migrated(from, own);
                    listeners.Publish(new OrchestratorEvent.Migrated(from, own));
                }

                trees.Plan();
                return true;

            // A migration that left the version as it was has met the fence: repeating it at once is useless.
            case SchemaStep.Migrate when read.Version != migratedFrom:
                _migratingFrom = (int)read.Version;
                client.Migrate(
                    read.Version, state.Tenure?.Token ?? session.Member!, state.Tenure?.Gate ?? session.Gate);
                return true;
            case SchemaStep.Refuse:
                string reason = $"The stored keys have version {read.Version}, and this program understands {own}. "
                    + "Start a newer program.";
                setting.Telemetry.SchemaNewer(read.Version, own);
                setting.Fail("AO-TRE-2703", reason, RefusedExit);
                return false;
            default:
                carrier.Remind<ReadDue>(Pause);
                return true;
        }
    }

    public sealed record ReadDue : IInnerMessage;
}
