using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>The health checks of a node as a table for people.</summary>
internal static class HealthTable
{
    public static string Of(NodeHealth health, DateTimeOffset now)
    {
        IEnumerable<Row> rows = health.Checks.Select(check =>
            new Row(check.Name, Values.Word(check.Status), check.Code, EscapedText.Of(check.Reason), check.Since));
        var report = new Report(["name", "status", "code", "reason", "since"], [.. rows]);
        return TableText.Of(report, Screen.None, now).Text;
    }
}
