using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Moves the data of one source for one task. It knows logs and rows, and nothing of etcd.</summary>
/// <remarks>
/// One call at a time, never two at once. Each call ends soon: pause, stop and answers act between two of them. What a
/// call throws counts as <see cref="StepOutcome.Failed"/> that cannot be resumed by itself.
/// </remarks>
internal interface ISubtaskRunner : IAsyncDisposable
{
    /// <summary>Where it is. Immutable, and readable from any thread at any time.</summary>
    RunnerStatus Status { get; }

    /// <summary>What the call that is under way waits for, for people. Readable from any thread.</summary>
    string Awaited => "its source";

    /// <summary>Takes the downstream over for its epoch, and continues from the checkpoint there, if there is one.
    /// Afterwards <see cref="Status"/> has all tables, and the DDL that was executed but not acknowledged.</summary>
    ValueTask<StepOutcome> OpenAsync(CancellationToken stop);

    /// <summary>Does the next piece of work: 1,000 events or 100 milliseconds at most.</summary>
    ValueTask<StepOutcome> StepAsync(CancellationToken stop);

    /// <summary>Carries out what was decided about the DDL of <see cref="RunnerStatus.Ddl"/>. Repeating it is nothing.
    /// </summary>
    ValueTask<StepOutcome> AnswerAsync(DdlAnswer answer, CancellationToken stop);

    /// <summary>Makes rows and checkpoint durable: before a pause, and before the end.</summary>
    ValueTask<StepOutcome> FlushAsync(CancellationToken stop);

    /// <summary>Tells it a newer order for the same work: from any thread, also during a call. Most need not know.
    /// </summary>
    void Hear(SubtaskOrder newer)
    {
    }
}

/// <summary>Makes runners.</summary>
internal interface ISubtaskRunnerFactory
{
    ISubtaskRunner Create(RunnerSetting setting);
}

/// <summary>What a runner is made of.</summary>
/// <param name="Config">What it moves.</param>
/// <param name="Epoch">Of the bound: the downstream refuses lower ones (W6).</param>
/// <param name="Folder">For its files alone, dumps above all; empty for none.</param>
/// <param name="Time">The clock.</param>
internal sealed record RunnerSetting(SubtaskConfig Config, long Epoch, string Folder, TimeProvider Time)
{
    /// <summary>Whether the source is a folder of events, and not a server that changes while it is read.</summary>
    public bool IsEventLog => Config.Flavor is Flavors.EventLog;

    /// <summary>The folder with the worker's copy of the log; empty for none: then it reads the log itself.</summary>
    public string LogCopy { get; init; } = "";

    /// <summary>Statements that an operator has replaced, by position; an empty text skips one.</summary>
    public ImmutableSortedDictionary<string, string> Replaced { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Schemas that an operator has set. They count from the next event on, each of them once.</summary>
    public ImmutableArray<ForcedSchema> Forced { get => field.IsDefault ? [] : field; init; }

    /// <inheritdoc cref="ConnectorContext.StartRevision"/>
    public long StartRevision { get; init; }

    /// <summary>Null for none. It counts once.</summary>
    public CopyOrder? CopyOrder { get; init; }

    /// <summary>Is told of each DDL that the target has committed.</summary>
    public Action<SubtaskConfig, DdlChange>? OnDdl { get; init; }
}

/// <summary>What an operator says that an upstream table looks like.</summary>
/// <param name="Table">Which.</param>
/// <param name="Schema">As CREATE TABLE.</param>
/// <param name="Revision">When it was said: no other one has the same.</param>
internal sealed record ForcedSchema(TableName Table, string Schema, long Revision);

/// <summary>Tables that an operator wants emptied in the target, and copied again.</summary>
/// <param name="Tables">Upstream.</param>
/// <param name="Revision">When it was said: no other one has the same.</param>
internal sealed record CopyOrder(ImmutableArray<TableName> Tables, long Revision)
{
    /// <inheritdoc cref="Keys.CopyOrderRecord.Targets"/>
    public ImmutableArray<TableName> Targets { get; init; } = [];
}

/// <summary>What a call of a runner has come to.</summary>
internal abstract record StepOutcome
{
    private StepOutcome()
    {
    }

    /// <summary>Work was done, and there may be more.</summary>
    public sealed record Advanced(int Events) : StepOutcome;

    /// <summary>Nothing to do for now.</summary>
    public sealed record Idle(TimeSpan RetryAfter) : StepOutcome;

    /// <summary>A DDL has to be decided: see <see cref="RunnerStatus.Ddl"/>.</summary>
    public sealed record Waiting : StepOutcome;

    /// <summary>All is moved, and nothing more will come.</summary>
    public sealed record Finished : StepOutcome;

    /// <summary>It cannot go on.</summary>
    /// <param name="Code">Such as AO-WRK-4212.</param>
    /// <param name="Message">What is wrong, and what to do.</param>
    /// <param name="IsPassing">Whether it may heal by itself: it is tried again, later and later.</param>
    public sealed record Failed(string Code, string Message, bool IsPassing = false) : StepOutcome
    {
        /// <summary>Where the statement is that an operator can replace; empty if that would not help.</summary>
        public string Statement { get; init; } = "";

        /// <inheritdoc cref="RunnerException.IsWorkerSpecific"/>
        public bool IsWorkerSpecific { get; init; }

        /// <summary>The pause before the next try; null for exponential backoff.</summary>
        public TimeSpan? RetryAfter { get; init; }
    }
}
