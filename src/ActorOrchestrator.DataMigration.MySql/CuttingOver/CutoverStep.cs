namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>The steps of a cutover. <see cref="CutoverPlan"/> orders them, and <see cref="CutoverRunner"/> executes
/// them. Each can be repeated after a failure.</summary>
internal enum CutoverStep
{
    CatchUp,
    CompareAll,

    /// <summary>Compares all definitions, and the rows that have changed since the last comparison.</summary>
    CompareChanges,

    /// <summary>The same, and compares in full the tables that an earlier verification left open.</summary>
    CompareChangesAndOpenTables,

    /// <summary>Creates the objects that do not disturb the running task.</summary>
    CreateHarmlessObjects,

    /// <summary>Repeats the trials of the dry run, since the comparison may have taken hours.</summary>
    Rehearse,

    /// <summary>Sets or waits for <c>read_only</c>. The outage begins here.</summary>
    CloseSources,

    FinalCatchUp,
    FinalCompare,
    CheckForLateWrites,

    /// <summary>Raises the counters, and creates triggers and disabled events.</summary>
    CreateRemainingObjects,

    CheckForWritesAfterTriggers,

    /// <summary>Stores the end of the target's binlog, and the definitions that its tables have there.</summary>
    RecordPosition,

    /// <summary>Makes the files of the rollback task.</summary>
    PrepareRollback,

    /// <summary>Records in the target that this start of the task must never write to it again. From here on, the
    /// cutover can only be completed.</summary>
    MarkTarget,

    /// <summary>Begins the continuation of a cutover that was interrupted after <see cref="MarkTarget"/>.</summary>
    CheckForWritesAfterMark,

    EnableEvents,

    /// <summary>The mark stops only a task that starts. A running one would still apply its sources' writes.</summary>
    PauseTask,

    /// <summary>Drops the sources' triggers and events, and starts the rollback task.</summary>
    StartRollback,

    /// <summary>Looks for a write that has arrived after the final comparison.</summary>
    WatchSources,

    /// <summary>Removes the task, and with it the record from which a cutover is continued.</summary>
    StopTask,
}
