namespace ActorOrchestrator.DataMigration;

/// <content>Sources, workers and relays.</content>
public abstract partial record MigrationCommand
{
    /// <summary>Adds a source.</summary>
    /// <param name="Config">The source's configuration.</param>
    /// <param name="Worker">A free worker that is to serve it; empty leaves the choice to the master.</param>
    public sealed record AddSource(SourceConfig Config, string Worker = "") : MigrationCommand
    {
        internal override ImmutableArray<string> Resources =>
            Worker is "" ? [$"source:{Config.SourceId}"] : [$"source:{Config.SourceId}", $"worker:{Worker}"];
    }

    /// <summary>Replaces the configuration of a source that no task or relay uses.</summary>
    /// <param name="Config">The source's configuration.</param>
    public sealed record UpdateSource(SourceConfig Config) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"source:{Config.SourceId}"];
    }

    /// <summary>Removes a source without subtasks.</summary>
    /// <param name="Source">Its id.</param>
    public sealed record RemoveSource(string Source) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"source:{Source}"];
    }

    /// <summary>Moves a source to another worker. Its tasks pause meanwhile.</summary>
    /// <param name="Source">Its id.</param>
    /// <param name="Worker">A worker with free capacity.</param>
    public sealed record TransferSource(string Source, string Worker) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"source:{Source}", $"worker:{Worker}"];
    }

    /// <summary>Sets which workers may serve a source. It applies from the next placement.</summary>
    /// <param name="Source">Its id.</param>
    /// <param name="Weight">How much of a worker's capacity it takes; 1 at least.</param>
    /// <param name="Pin">The only worker that may serve it; empty for any.</param>
    public sealed record SetPlacement(string Source, int Weight = 1, string Pin = "") : MigrationCommand
    {
        /// <summary>Labels that the worker must have.</summary>
        public ImmutableSortedDictionary<string, string> Require
        {
            get => field ?? ImmutableSortedDictionary<string, string>.Empty;
            init;
        }

        /// <summary>Workers that must not serve it.</summary>
        public ImmutableArray<string> Avoid { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources => [$"source:{Source}"];
    }

    /// <summary>Carries out moves that were planned, one transfer after the other.</summary>
    public sealed record Rebalance : MigrationCommand
    {
        /// <summary>Moves as <c>source=worker</c>.</summary>
        public ImmutableArray<string> Moves { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources => ["rebalance:"];
    }

    /// <summary>Registers a worker. It is safe to repeat.</summary>
    /// <param name="Name">Its name.</param>
    /// <param name="Address">Where others reach it.</param>
    /// <param name="Capacity">The maximum total weight of the sources that it serves; at least 1.</param>
    public sealed record AddWorker(string Name, string Address, int Capacity = 1) : MigrationCommand
    {
        /// <summary>Labels that sources can require.</summary>
        public ImmutableSortedDictionary<string, string> Labels
        {
            get => field ?? ImmutableSortedDictionary<string, string>.Empty;
            init;
        }

        internal override ImmutableArray<string> Resources => [$"worker:{Name}"];
    }

    /// <summary>Removes a worker that is offline.</summary>
    /// <param name="Name">Its name.</param>
    public sealed record RemoveWorker(string Name) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"worker:{Name}"];
    }

    /// <summary>
    /// Cordons or drains a worker: sets whether it gets new sources, and whether it keeps its current ones.
    /// </summary>
    /// <param name="Name">Its name.</param>
    /// <param name="Cordon">No new sources.</param>
    /// <param name="Drain">Its sources go elsewhere, one by one; no new ones either.</param>
    public sealed record PlanWorker(string Name, bool Cordon, bool Drain = false) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"worker:{Name}"];
    }

    /// <summary>Makes workers copy the log of a source to their disks.</summary>
    /// <param name="Source">Its id.</param>
    public sealed record StartRelay(string Source) : MigrationCommand
    {
        /// <summary>The workers that relay; empty means whichever worker serves the source.</summary>
        public ImmutableArray<string> Workers { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources =>
            [$"source:{Source}", .. Workers.Select(worker => $"worker:{worker}")];
    }

    /// <summary>Stops a relay that <see cref="StartRelay"/> started.</summary>
    /// <param name="Source">Its id.</param>
    public sealed record StopRelay(string Source) : MigrationCommand
    {
        /// <summary>
        /// The workers that stop relaying; empty stops the relay of the worker that serves the source.
        /// </summary>
        public ImmutableArray<string> Workers { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources =>
            [$"source:{Source}", .. Workers.Select(worker => $"worker:{worker}")];
    }

    /// <summary>Pauses or resumes relays.</summary>
    /// <param name="Stage">Running or paused.</param>
    public sealed record SetRelayStage(Stage Stage) : MigrationCommand
    {
        /// <summary>Which sources.</summary>
        public ImmutableArray<string> Sources { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources => [.. Sources.Select(source => $"source:{source}")];
    }
}
