using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.Hosting;
using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Dashboard;

/// <summary>Tells all that is wrong with the options at once, each with what to type.</summary>
internal sealed class DashboardRules(IServiceProvider services) : IValidateOptions<DashboardOptions>
{
    /// <inheritdoc/>
    public ValidateOptionsResult Validate(string? name, DashboardOptions options)
    {
        string?[] faults =
        [
            options.Interval >= Limits.IntervalMin && options.Interval <= Limits.IntervalMax ? null
                : $"Interval is {options.Interval}. Allowed: 10 ms to 1 minute. For example: \"00:00:01\".",
            options.MemberPath is null or "" or ['/', ..] ? null
                : $"MemberPath is \"{options.MemberPath}\". It must begin with a slash. For example: \"/ao\".",
            options.Root is null ? OfOrchestrator(options.Orchestrator) : OfRoot(options),
            Thrown(nameof(options.Migration), () => MigrationRules.Checked(options.Migration ?? new())),
            Thrown(nameof(options.FeedCluster), () => new FeedKeys(options.FeedCluster ?? "default")),
            options.CommandPolicy is null || services.GetService<IAuthorizationPolicyProvider>() is not null ? null
                : "CommandPolicy is set, but the host has no authorization. Call AddAuthorization, and add the policy.",
        ];
        string[] found = [.. faults.OfType<string>().Select(fault => $"AO-API-9500  {fault}")];
        return found is [] ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(found);
    }

    // Those that Akka.Hosting adds are not known before they start.
    private string? OfOrchestrator(string? name) => services.GetRequiredService<OrchestratorDirectory>().Names switch
    {
        [] when !IsThere<Akka.Actor.ActorSystem>() =>
            "There is no orchestrator to show. Call AddActorOrchestrator, or set Root to watch a cluster from outside.",
        [var first, _, ..] names when name is null =>
            $"There are several orchestrators: {string.Join(", ", names)}. Name one: Orchestrator = \"{first}\".",
        _ => null,
    };

    private string? OfRoot(DashboardOptions options) =>
        options.Orchestrator is not null ? "Root and Orchestrator are both set. Remove one of them."
        : !IsThere<IEtcdClient>() ? "Root is set, but the container has no IEtcdClient. Add one as a singleton."
        : Thrown(nameof(options.Root), () => KeyPrefix.Of(options.Root ?? ""));

    private bool IsThere<T>() => services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(T));

    private static string? Thrown(string option, Func<object> make)
    {
        try
        {
            _ = make();
            return null;
        }
        catch (ArgumentException wrong)
        {
            return $"{option}: {wrong.Message}";
        }
    }
}
