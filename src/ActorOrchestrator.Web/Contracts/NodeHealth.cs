using System.Text.Json.Serialization;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>The health of a process, check by check.</summary>
/// <param name="Status">That of the worst check.</param>
/// <param name="Checks">The checks of the page.</param>
internal sealed record NodeHealth(HealthStatus Status, ImmutableArray<NodeCheck> Checks)
{
    /// <summary>Converts the report of ASP.NET Core.</summary>
    public static NodeHealth Of(HealthReport report) =>
        new(report.Status, [.. report.Entries.Select(entry => NodeCheck.Of(entry.Key, entry.Value))]);
}

/// <summary>The result of one check.</summary>
/// <param name="Name">Such as <c>actororchestrator-migration-ready</c>.</param>
/// <param name="Status">Healthy, degraded or unhealthy.</param>
/// <param name="Code">Such as AO-SES-1503; null if healthy.</param>
/// <param name="Reason">The worst one, for people; null if healthy.</param>
/// <param name="Since">When it began; null if healthy or unknown.</param>
/// <param name="Duration">How long the check took.</param>
internal sealed record NodeCheck(
    string Name, HealthStatus Status, string? Code, string? Reason, DateTimeOffset? Since, TimeSpan Duration)
{
    /// <summary>Converts an entry. Checks of other libraries have only a description.</summary>
    public static NodeCheck Of(string name, HealthReportEntry entry) => new(
        name, entry.Status, entry.Data.GetValueOrDefault("code") as string,
        entry.Data.GetValueOrDefault("reason") as string ?? entry.Description,
        entry.Data.GetValueOrDefault("since") as DateTimeOffset?, entry.Duration);
}

/// <summary>Health in the JSON of the API.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(SecondsConverter), typeof(WordConverter<HealthStatus>)])]
[JsonSerializable(typeof(NodeHealth))]
internal sealed partial class HealthJson : JsonSerializerContext;
