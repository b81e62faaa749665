using ActorOrchestrator.Hosting;
using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Dashboard;

/// <summary>Tells all that is wrong with the options at once, each with what to type.</summary>
internal sealed class WebRules(IServiceProvider services) : IValidateOptions<WebOptions>
{
    /// <inheritdoc/>
    public ValidateOptionsResult Validate(string? name, WebOptions options) => Validate(options, moduleFaults: []);

    /// <param name="options">What is checked.</param>
    /// <param name="moduleFaults">What is wrong with the options of modules; null for an option that is valid.</param>
    public ValidateOptionsResult Validate(WebOptions options, IEnumerable<string?> moduleFaults)
    {
        string?[] faults =
        [
            options.Interval >= Limits.IntervalMin && options.Interval <= Limits.IntervalMax ? null
                : $"Interval is {options.Interval}. Allowed: 10 ms to 1 minute. For example: \"00:00:01\".",
            options.MemberPath is null or "" or ['/', ..] ? null
                : $"MemberPath is \"{options.MemberPath}\". It must begin with a slash. For example: \"/ao\".",
            options.Root is null ? OfOrchestrator(options.Orchestrator) : OfRoot(options),
            .. moduleFaults,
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

    private string? OfRoot(WebOptions options) =>
        options.Orchestrator is not null ? "Root and Orchestrator are both set. Remove one of them."
        : !IsThere<IEtcdClient>() ? "Root is set, but the container has no IEtcdClient. Add one as a singleton."
        : Thrown(nameof(options.Root), () => KeyPrefix.Of(options.Root ?? ""));

    private bool IsThere<T>() => services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(T));

    /// <summary>Why an option cannot be used; null if it can.</summary>
    public static string? Thrown(string option, Func<object> make)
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
