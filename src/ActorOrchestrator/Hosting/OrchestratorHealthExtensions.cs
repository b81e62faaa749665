using ActorOrchestrator.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator;

/// <summary>Adds the health of orchestrators to that of the host.</summary>
public static class OrchestratorHealthExtensions
{
    /// <summary>
    /// Adds three checks for each orchestrator. <c>actororchestrator-{name}-live</c>, with the tag <c>live</c>, fails
    /// when restarting the process would help; <c>actororchestrator-{name}-ready</c>, with the tag <c>ready</c>, fails
    /// while the member cannot do its work. <c>actororchestrator-{name}-alerts</c> has no tag, and is degraded while
    /// the cluster has an alert, such as a failed job, task or feed.
    /// </summary>
    /// <remarks>
    /// <para>A result that is not healthy has <c>code</c>, <c>reason</c> and <c>since</c> in its data.</para>
    /// <para>Orchestrators that an actor system starts by <c>WithOrchestrator</c> have these checks already. The check
    /// <c>actororchestrator</c>, with the tag <c>ready</c>, fails until they have started.</para>
    /// </remarks>
    /// <param name="builder">The builder returned by <c>AddHealthChecks</c>.</param>
    /// <param name="names">
    /// The names of the orchestrators that the actor system is expected to start. Others are found automatically.
    /// </param>
    public static IHealthChecksBuilder AddActorOrchestrator(this IHealthChecksBuilder builder, params string[] names)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(names);
        var directory = OrchestratorDirectory.Of(builder.Services);
        builder.Services.Configure<HealthCheckServiceOptions>(options =>
        {
            // Asked for when the container is complete: the order of Add… does not matter.
            IEnumerable<(string Name, string[] Tags, IHealthCheck Check)> checks = directory.Names
                .SelectMany(name => OrchestratorHealthCheck.Of(name, () => directory.Find(name)));
            if (directory.Names.IsEmpty || names.Length > 0)
            {
                checks = checks.Append(("actororchestrator", ["ready"], new StartedHealthCheck(directory, names)));
            }

            // An application may ask twice, and a host refuses two checks of one name.
            foreach ((string name, string[] tags, IHealthCheck check) in checks.ExceptBy(
                options.Registrations.Select(known => known.Name), one => one.Name, StringComparer.OrdinalIgnoreCase))
            {
                options.Registrations.Add(new HealthCheckRegistration(name, check, failureStatus: null, tags));
            }
        });
        return builder;
    }
}
