using System.Globalization;
using ActorOrchestrator.Context;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>What the parts of the root know of each other. Each fact is written by the part named beside it.</summary>
internal sealed class RootState(OrchestratorSetting setting)
{
    private long _children;

    public OrchestratorPhase Phase
    {
        get;
        set
        {
            PhaseAt = value == field ? PhaseAt : setting.Now;
            field = value;
        }
    }

    /// <summary>When the phase began.</summary>
    public TimeSpan PhaseAt { get; private set; } = setting.Now;

    public bool IsLeaving => Phase is OrchestratorPhase.Draining or OrchestratorPhase.Stopped;

    /// <summary>The member's session; null if there is none (<see cref="Sessions"/>).</summary>
    public SessionStarted? Session { get; set; }

    /// <summary>The session of standalone trees; null if there is none (<see cref="Sessions"/>).</summary>
    public SessionStarted? Standalone { get; set; }

    /// <summary>The tenure of this process; null if it does not lead (<see cref="Candidacy"/>).</summary>
    public Leading? Tenure { get; set; }

    /// <summary>The leader as last seen (<see cref="Candidacy"/>).</summary>
    public LeaderInfo? Leader { get; set; }

    /// <summary>Whether the leadership is being given back (<see cref="Candidacy"/>).</summary>
    public bool IsResigning { get; set; }

    /// <summary>Whether the process stays out of the election (<see cref="Candidacy"/>).</summary>
    public bool IsEvicted { get; set; }

    /// <summary>Whether the stored keys have this program's version (<see cref="SchemaGate"/>).</summary>
    public bool IsSchemaRight { get; set; }

    /// <summary>Whether this session has found them not to be newer, and may lead (<see cref="SchemaGate"/>).</summary>
    public bool IsSchemaChecked { get; set; }

    /// <summary>The last standalone session that has found them right (<see cref="SchemaGate"/>).</summary>
    public SessionStarted? RightStandalone { get; set; }

    public bool IsStandaloneRight => Standalone is not null && ReferenceEquals(Standalone, RightStandalone);

    /// <summary>Why the keys are known to have another version, and since when (<see cref="SchemaGate"/>).</summary>
    public (Trouble What, TimeSpan At)? SchemaTrouble { get; set; }

    /// <summary>Whether the host of jobs has yet to hand over (<see cref="JobHosting"/>).</summary>
    public bool HasJobs { get; set; }

    /// <summary>Whether this process places the jobs for a leader that has none (<see cref="JobHosting"/>).</summary>
    public bool IsDeputy { get; set; }

    /// <summary>Whether the time for handing work over has run out (<see cref="Shutdown"/>).</summary>
    public bool IsOutOfTime { get; set; }

    /// <summary>The reactors whose code has not returned, why, and since when (<see cref="Supervisor"/>).</summary>
    public Dictionary<TreeSlot, (string Reason, TimeSpan At)> Hung { get; } = [];

    /// <summary>Why a migration step counts as hanging, and since when (<see cref="SchemaGate"/>).</summary>
    public (string Reason, TimeSpan At)? HungStep { get; set; }

    public bool IsLeading => Tenure is not null && !IsResigning;

    public Random Random { get; } = new(setting.Seed);

    public bool Hangs(ReactorScope scope) =>
        Hung.Keys.Any(slot => slot.Scope == scope) || (scope is ReactorScope.Owner && HungStep is not null);

    /// <summary>A name that no child has had: a stopped actor keeps its name for a while.</summary>
    public string NameChild(string kind) => string.Create(CultureInfo.InvariantCulture, $"{kind}-{++_children}");
}
