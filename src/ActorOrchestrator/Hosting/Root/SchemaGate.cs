using ActorOrchestrator.Context;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Keeps trees away from keys of another version, and has the leader migrate them.</summary>
/// <remarks>
/// Programs of two versions never write at the same time. Each session first leaves a key under its lease, then reads
/// the version, and only then gets trees, whose transactions fail once that lease is gone. A migration begins only
/// while no such key of an older program exists, and marks the version key as it does. So either it sees the older
/// session and waits, or that session sees the mark and stops. The key of a member's session is its member key; a
/// member that waits adds a declaration of its version. The session of standalone trees always declares its version.
/// </remarks>
internal sealed class SchemaGate(
    ICarrier carrier, OrchestratorSetting setting, RootState state, OrchestratorClient client, Trees trees,
    Candidacy candidacy, Listeners listeners)
{
    // While older members run, another process migrates, or etcd does not answer.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    // Each attempt at a migration reads all keys.
    private static readonly TimeSpan MaxFailurePause = TimeSpan.FromSeconds(15);

    private SchemaQuery? _asked;
    private ImmutableArray<long> _declared = [];
    private SessionStarted? _waiting;
    private long? _migratingFrom;
    private long? _migratedFrom;
    private int _failures;

    private int Own => setting.Options.Advanced.SchemaVersion;

    // Where no reactor ever leads, any member may do it: the progress key keeps two from doing it twice.
    private bool MayMigrate => state.Session is not null && (state.IsLeading || !trees.Owners.Any());

    /// <summary>The keys may have been migrated since the last session.</summary>
    public void OnMemberSession() => state.IsSchemaRight = state.IsSchemaChecked = false;

    /// <summary>Reads the version, if a session waits for it. An earlier read counts no more.</summary>
    public void Check()
    {
        bool isOpen = state is { Session: not null, IsSchemaRight: false }
            or { Standalone: not null, IsStandaloneRight: false };
        if (!isOpen || state.IsLeaving || _migratingFrom is not null)
        {
            return;
        }

        SessionStarted?[] declaring = [state.Standalone, ReferenceEquals(_waiting, state.Session) ? _waiting : null];
        _asked = new SchemaQuery(
            state.Session, state.Standalone, [.. declaring.OfType<SessionStarted>().Select(one => one.Session.LeaseId)],
            MayMigrate);
        client.ReadSchema(_asked, [.. _asked.Declared.Except(_declared)]);
    }

    /// <returns>False if the keys are those of a newer program, so that this one must stop.</returns>
    public bool OnRead(SchemaRead read)
    {
        if (!ReferenceEquals(read.Query, _asked) || state.IsLeaving)
        {
            return true;
        }

        if (read.Failure is not null)
        {
            carrier.Remind<ReadDue>(Pause);
            return true;
        }

        if (read.ReleaseRefusal is { } refusal)
        {
            Refuse(refusal);
            return false;
        }

        _declared = read.Query.Declared;
        if (StoredSchema.Parse(read.Version) is not { } stored)
        {
            Fail($"The stored schema version \"{read.Version}\" is not a number. Put the right one there.");
            return true;
        }

        SchemaStep step = SchemaPlan.Decide(stored, Own, read.Query.WithOlder && MayMigrate, read.Older);
        if (step is SchemaStep.Refuse)
        {
            string partly = stored.Target > stored.Version ? " in part" : "";
            Refuse($"The stored keys have version {stored.Target}{partly}, and this program understands {Own}. "
                + "Start a newer program.");
            return false;
        }

        // An empty store has nothing of another version, and standalone trees do not depend on there being a leader.
        bool isEmpty = stored.Target == 0 && setting.Options.Migrations.Count == 0;
        state.RightStandalone = step is SchemaStep.Go || isEmpty ? read.Query.Standalone : null;
        state.IsSchemaRight = step is SchemaStep.Go && IsCurrent(read.Query.Member);
        if (step is SchemaStep.Go)
        {
            Go();
        }
        else
        {
            Wait(read, stored, step);
        }

        trees.Plan();
        return true;
    }

    /// <summary>Leaves the migration to another process. What the step does when it returns is behind the fence.
    /// </summary>
    public void OnHung(StepHung hung)
    {
        if (_migratingFrom is not null)
        {
            state.HungStep = (hung.Reason, setting.Now);
            Fail(hung.Reason);
            candidacy.Withdraw();
        }
    }

    public void OnMigrated(MigrationEnded ended)
    {
        if (state.HungStep is not null)
        {
            state.HungStep = null;
            candidacy.Join();
        }

        (_migratedFrom, _migratingFrom) = (ended.HasWritten ? _migratingFrom : null, null);
        if (ended.Failure is { } failure)
        {
            Fail(failure.Text);
        }
        else if (ended.HasWritten)
        {
            Check();
        }
        else
        {
            // It has met its fence, or a process that has just started: repeating it at once is useless.
            carrier.Remind<ReadDue>(Pause);
        }
    }

    private bool IsCurrent(SessionStarted? member) => member is not null && ReferenceEquals(member, state.Session);

    private void Go()
    {
        (state.SchemaTrouble, _failures) = (null, 0);
        if (_migratedFrom is { } from)
        {
            _migratedFrom = null;
            setting.Telemetry.Migrated((int)from, Own);
            listeners.Publish(new OrchestratorEvent.Migrated((int)from, Own));
        }

        if (state.IsSchemaRight)
        {
            setting.Board.Hold(isHeld: false);
            Join();
        }
    }

    private void Wait(SchemaRead read, StoredSchema stored, SchemaStep step)
    {
        // A failure is shown for as long as this process goes on trying.
        _failures = step is SchemaStep.Migrate ? _failures : 0;
        if (_failures == 0)
        {
            Tell(stored, read.Older, step);
        }

        if (!IsCurrent(read.Query.Member))
        {
            carrier.Remind<ReadDue>(Pause);
            return;
        }

        if (stored.Version > 0 && !ReferenceEquals(_waiting, state.Session))
        {
            // Until it has declared its version, others take this member for an older one.
            _waiting = state.Session;
            Check();
            return;
        }

        setting.Board.Hold(isHeld: stored.Version > 0 || setting.Options.Migrations.Count > 0);
        Join();
        if (step is SchemaStep.Migrate)
        {
            _migratingFrom = stored.Version;
            SessionStarted session = state.Session!;
            var watchdog = new Watchdog(setting.Time, reason => carrier.Send(carrier.Self, new StepHung(reason)));
            client.Migrate(
                new SchemaMigrationClient(setting, read, stored, state.Tenure?.Token ?? session.Member!, watchdog),
                state.Tenure?.Gate ?? session.Gate);
            return;
        }

        if (step is SchemaStep.GiveWay && state.IsLeading)
        {
            candidacy.BeginResign();
        }

        carrier.Remind<ReadDue>(Pause);
    }

    private void Join()
    {
        if (!state.IsSchemaChecked)
        {
            state.IsSchemaChecked = true;
            candidacy.Join();
        }
    }

    private void Tell(StoredSchema stored, OlderProcesses older, SchemaStep step)
    {
        if (stored.Version == 0)
        {
            state.SchemaTrouble = null;
            return;
        }

        string next = stored.Target > stored.Version || step is SchemaStep.Migrate
            ? "the keys are being migrated"
            : "the keys are migrated when the last older member has left";
        string who = older.Names.IsEmpty ? "" : $" ({ListText.Of(older.Names)})";
        if (state.SchemaTrouble is null)
        {
            setting.Telemetry.SchemaOlder(stored.Version, Own);
        }

        Note("AO-TRE-2704", $"version {stored.Version} is stored, this program has {Own}; {next}{who}", isFatal: false);
    }

    private void Fail(string reason)
    {
        setting.Telemetry.MigrationFailed(reason);
        Note("AO-TRE-2705", reason, isFatal: true);
        carrier.Remind<ReadDue>(Backoff.Doubled(Pause, MaxFailurePause, _failures++));
    }

    private void Refuse(string reason)
    {
        setting.Telemetry.SchemaNewer(reason);
        Note("AO-TRE-2703", reason, isFatal: true);
        setting.Fail("AO-TRE-2703", reason, Limits.RefusedExit);
    }

    private void Note(string code, string reason, bool isFatal) => state.SchemaTrouble =
        (new Trouble(code, reason, isFatal, TimeSpan.Zero), state.SchemaTrouble?.At ?? setting.Now);

    public sealed record ReadDue : IInnerMessage;

    public sealed record StepHung(string Reason) : IInnerMessage;
}

/// <summary>One read of the version. It counts only for the sessions that were open before it.</summary>
/// <param name="Member">Null if there was none.</param>
/// <param name="Standalone">Null if there was none.</param>
/// <param name="Declared">The leases under which this program's version is declared when the read is done.</param>
/// <param name="WithOlder">Whether it also looks for older processes.</param>
internal sealed record SchemaQuery(
    SessionStarted? Member, SessionStarted? Standalone, ImmutableArray<long> Declared, bool WithOlder);

/// <summary>The version of the stored keys, or why it is not known.</summary>
/// <param name="Query">What was asked.</param>
/// <param name="Version">The value of the version key; "0" if there is none.</param>
internal sealed record SchemaRead(SchemaQuery Query, string Version) : IInnerMessage
{
    public StoreFailure? Failure { get; init; }

    /// <summary>Why this release of the library must not use the store; null if it may.</summary>
    public string? ReleaseRefusal { get; init; }

    /// <summary>The revision of the store at the read.</summary>
    public long Revision { get; init; }

    public OlderProcesses Older { get; init; } = OlderProcesses.None;
}

/// <summary>An attempt at a migration is over.</summary>
/// <param name="HasWritten">Whether it may have changed the version.</param>
/// <param name="Failure">Null if nothing has failed.</param>
internal sealed record MigrationEnded(bool HasWritten, StoreFailure? Failure) : IInnerMessage;
