using System.Net;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>How one member runs.</summary>
internal sealed record NodeSetting
{
    /// <summary>Its name among the members; empty for one that is made of machine and process.</summary>
    public string Name { get; init; } = "";

    /// <summary>Where its API answers; port 0 takes a free one.</summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>The URL at which others reach it; null for the one that it listens on.</summary>
    public string? Advertise { get; init; }

    public WebSecurity Security { get; init; } = new();

    /// <summary>Whether it is an alert if it goes without a drain.</summary>
    public bool IsMissed { get; init; } = true;

    /// <summary>What it does.</summary>
    public NodeWork Work { get; init; } = NodeWork.Migration;

    /// <summary>The migration cluster that it belongs to.</summary>
    public MigrationOptions Migration { get; init; } = new();

    /// <summary>The cluster of captures that it belongs to; null if it runs no feeds.</summary>
    public FeedKeys? Feeds { get; init; }

    /// <summary>What the references of its feeds may name.</summary>
    public ReferencePolicy References { get; init; } = ReferencePolicy.Unconfined;

    /// <summary>Whether a member of a migration also runs <see cref="CounterJobs"/>, under the same root.</summary>
    public bool HasCounters { get; init; }

    /// <summary>Whether it can lead a migration.</summary>
    public bool IsMaster { get; init; } = true;

    /// <summary>Whether it serves sources of a migration.</summary>
    public bool IsWorker { get; init; } = true;

    /// <summary>How many sources it serves.</summary>
    public int Capacity { get; init; } = 1;

    /// <summary>Where it keeps files of its own.</summary>
    public string Data { get; init; } = "ao-data";

    /// <summary>Whether it serves the web page, and the API of the whole cluster.</summary>
    public bool HasDashboard { get; init; }

    /// <summary>Whether those may change things.</summary>
    public bool AllowsCommands { get; init; }

    /// <summary>Whether it logs everything.</summary>
    public bool IsVerbose { get; init; }

    /// <summary>Whether each event is a line of JSON.</summary>
    public bool LogsJson { get; init; }

    /// <summary>The variables that begin with OTEL_: where metrics and traces are sent.</summary>
    public ImmutableDictionary<string, string> Telemetry { get; init; } = ImmutableDictionary<string, string>.Empty;
}

/// <summary>What a member does.</summary>
internal enum NodeWork
{
    /// <summary>It moves data; and runs feeds too, if <see cref="NodeSetting.Feeds"/> is set.</summary>
    Migration,

    /// <summary>It runs feeds.</summary>
    Capture,

    /// <summary>It runs <see cref="CounterJobs"/>.</summary>
    Counters,
}
