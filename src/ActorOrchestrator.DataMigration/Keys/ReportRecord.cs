namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>What a subtask really is, by its worker; it ends with the worker's session. Written when it changes, once a
/// second at most.</summary>
/// <param name="Worker">The worker.</param>
/// <param name="Epoch">Of the bound that it acts on.</param>
/// <param name="Stage">Where it is.</param>
/// <param name="Unit">Its phase: dump, load or sync.</param>
internal sealed record ReportRecord(string Worker, long Epoch, Stage Stage, string Unit = "") : Stored
{
    /// <summary>The revision at which the leader has made the subtask: one that is started anew under its name is
    /// another one. 0 for a relay.</summary>
    public long Made { get; init; }

    /// <summary>The code of what stopped it; empty if nothing did.</summary>
    public string Code { get => field ?? ""; init; }

    /// <summary>What stopped it, or what it waits for if there is no code; for people.</summary>
    public string Error { get => field ?? ""; init; }

    /// <summary>Since when it has had a code, Unix milliseconds; 0 if it has none.</summary>
    public long FailsSince { get; init; }

    /// <summary>When it is tried again, Unix milliseconds; 0 if it is not. Workers of 0.2.0 never say.</summary>
    public long RetriesAt { get; init; }

    /// <summary>Where the statement is that it cannot get past, or that it waits at; empty for none.</summary>
    public string Statement { get => field ?? ""; init; }

    /// <summary>Where in the source's log.</summary>
    public string Position { get => field ?? ""; init; }

    /// <summary>Events read since the beginning.</summary>
    public long Events { get; init; }

    /// <summary>Rows written since the beginning.</summary>
    public long Rows { get; init; }

    /// <summary>Bytes of the log that are done, of <see cref="BytesKnown"/>.</summary>
    public long BytesDone { get; init; }

    /// <summary>Bytes of the log that there are.</summary>
    public long BytesKnown { get; init; }

    /// <summary>Time of the last event that was applied, Unix milliseconds; 0 for none.</summary>
    public long LastEventAt { get; init; }

    /// <summary>The lock that it waits for; empty if for none.</summary>
    public string WaitsFor { get => field ?? ""; init; }

    /// <summary>Since when it waits, Unix milliseconds.</summary>
    public long WaitsSince { get; init; }

    /// <summary>Its rate, and the progress of its copy.</summary>
    public Throughput Figures { get => field ?? Throughput.None; init; }

    /// <summary>What its source wants an operator to know.</summary>
    public ImmutableArray<string> Warnings { get => field.IsDefault ? [] : field; init; }

    /// <summary>Upstream tables that are left behind until a lock resolves, with the reason.</summary>
    public ImmutableArray<string> Parked { get => field.IsDefault ? [] : field; init; }

    /// <summary>The one rule by which status, page, metrics and log judge a report.</summary>
    public HealthState Health() => this switch
    {
        { Code: not "" } => RetriesAt == 0 ? HealthState.Failed : HealthState.Retrying,
        { Stage: Stage.Paused } => HealthState.Paused,
        { Stage: Stage.Finished } => HealthState.Finished,
        { Stage: Stage.Running, Error: "", WaitsFor: "", Parked: [] } => HealthState.Normal,
        _ => HealthState.Waiting,
    };
}
