using ActorOrchestrator.Deciding.Campaign;
using static ActorOrchestrator.Running.Protocols.CampaignProtocol;

namespace ActorOrchestrator.Running.Root;

/// <content>No tree touches keys of another version.</content>
internal sealed partial class OrchestratorLoop
{
    private const string NewSchema = "schema";
    private const int RefusedExit = 4;

    // While another process migrates, or etcd does not answer.
    private static readonly TimeSpan SchemaPause = TimeSpan.FromSeconds(1);

    private bool _isMigrating;
    private int _migratedFrom;

    private void OnSchema(SchemaRead read)
    {
        bool wasMigrating = _isMigrating;
        _isMigrating = false;
        if (_session is null || _isSchemaRight)
        {
            return;
        }

        if (read.Failure is { } failure)
        {
            if (read.IsMigration)
            {
                _setting.Telemetry.MigrationFailed(failure.Text);
            }

            _carrier.Remind(NewSchema, SchemaPause, new Woken(NewSchema));
            return;
        }

        // Where no reactor ever leads, any member may do it: the progress key keeps two from doing it twice.
        bool mayMigrate = _leading is not null || !HasOwners;
        switch (SchemaPlan.Decide(read.Version, _setting.Options.SchemaVersion, mayMigrate))
        {
            case SchemaStep.Go:
                _isSchemaRight = true;
                if (wasMigrating)
                {
                    _setting.Telemetry.Migrated(_migratedFrom, _setting.Options.SchemaVersion);
                    Happened(new OrchestratorEvent.Migrated(_migratedFrom, _setting.Options.SchemaVersion));
                }

                Plan();
                break;
            case SchemaStep.Migrate when wasMigrating && read.Version == _migratedFrom:
                // The fence kept it from being written: it has moved on since, or is about to be told so.
                _carrier.Remind(NewSchema, SchemaPause, new Woken(NewSchema));
                break;
            case SchemaStep.Migrate:
                _isMigrating = true;
                _migratedFrom = (int)read.Version;
                Leading? leading = _leading;
                _client.Migrate(read.Version, leading?.Token ?? _session.Member!, leading?.Gate ?? _session.Gate);
                break;
            case SchemaStep.Wait:
                _carrier.Remind(NewSchema, SchemaPause, new Woken(NewSchema));
                break;
            case SchemaStep.Refuse:
                string reason = $"The stored keys have version {read.Version}, and this program understands "
                    + $"{_setting.Options.SchemaVersion}. Start a newer program.";
                _setting.Telemetry.SchemaNewer(read.Version, _setting.Options.SchemaVersion);
                _setting.Fail("AO-TRE-2703", reason, RefusedExit);
                _phase = OrchestratorPhase.Stopped;
                Stop(ref _campaign);
                Stop(ref _sessionLoop);
                break;
        }
    }
}
