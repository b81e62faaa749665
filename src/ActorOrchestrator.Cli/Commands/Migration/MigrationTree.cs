using System.CommandLine;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>All verbs about migration clusters.</summary>
internal static class MigrationTree
{
    /// <summary>Makes the noun with all its verbs.</summary>
    public static Command Create() => new(
        "dm", "Migrates data from one or more sources to a target. You can omit dm: ao source list.")
    {
        new MigrationStatusVerb(),
        new Command("source", "The databases that data is migrated from.")
        {
            new SourceList(), new SourceShow(), SourceAdd.New(), SourceAdd.Update(), new SourceRemove(),
        },
        new Command("task", "Migration tasks: which tables are copied to which target.")
        {
            new TaskList(), new TaskShow(), new TaskCheckVerb(), TaskStart.New(), TaskStart.Update(),
            TaskStage.Pause(), TaskStage.Resume(), TaskStage.Stop(), new TaskWait(), new TaskCopy(),
            new TaskVerify(), new TaskObjects(), new TaskCutoverVerb(),
        },
        new Command("lock", "Locks that coordinate DDL statements across shards.")
        {
            new LockList(), new LockShow(), new LockUnlock(),
        },
        new Command("worker", "The workers that run migration tasks.")
        {
            new WorkerList(), new WorkerShow(), WorkerChange.Cordon(), WorkerChange.Uncordon(), WorkerChange.Drain(),
            WorkerChange.Remove(),
        },
        new TransferVerb(),
        new RebalanceVerb(),
        new Command("placement", "The rules that assign sources to workers.")
        {
            new PlacementExplain(), new PlacementSet(),
        },
        new Command("relay", "Relay logs: copies of source logs on the workers' disks.")
        {
            RelayChange.Start(), RelayChange.Stop(), RelayChange.Pause(), RelayChange.Resume(),
        },
        new Command("downstream", "The migrated data in the target.")
        {
            new DownstreamTables(), new DownstreamRows(), new DownstreamHistory(),
        },
        new Command("schema", "The table schemas that tasks track.")
        {
            new SchemaGet(), new SchemaSet(),
        },
        new Command("statement", "Statements that block a subtask.")
        {
            StatementChange.Skip(), StatementChange.Replace(), StatementChange.Revert(),
        },
        new Command("operation", "Long-running operations, such as transfers.")
        {
            new OperationList(), new OperationShow(), new OperationCancel(),
        },
        new JournalVerb(),
        new AuditVerb(),
    };
}
