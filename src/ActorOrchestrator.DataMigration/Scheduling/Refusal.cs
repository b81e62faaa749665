using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>Refusals that several commands share.</summary>
internal static class Refusal
{
    /// <summary>Some sources of the task have no worker.</summary>
    public const string SourcesUnserved = "AO-SCH-4009";

    /// <summary>Something was faster. The next tick decides anew.</summary>
    public const string Stale = "AO-SCH-4041";

    public static Ruling.Refuse UnknownSource(string source) =>
        new("AO-SCH-4008", $"There is no source \"{source}\". Run ao dm source list to see all.");

    public static Ruling.Refuse UnknownWorker(string worker) =>
        new("AO-SCH-4004", $"There is no worker \"{worker}\". Run ao dm worker list to see all.");

    public static Ruling.Refuse Held(string operation, OperationRecord record, string resource) => new(
        "AO-SCH-4024",
        $"Operation {operation} ({record.Step}) holds {resource}. Wait for it to finish, or run ao dm operation "
        + $"cancel {operation}.");
}
