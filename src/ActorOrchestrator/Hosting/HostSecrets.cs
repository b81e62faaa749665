using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Hosting;

/// <summary>The credentials of a host, for packages that must keep them from what users submit.</summary>
internal static class HostSecrets
{
    /// <summary>The password for etcd, and the secrets in the options of all its orchestrators.</summary>
    public static IEnumerable<string> ValuesOf(IEtcdClient etcd, IServiceProvider services)
    {
        IEnumerable<string> secrets = OptionsOf(services).SelectMany(options => options.Secrets);
        return etcd is EtcdClient { Password: { } password } ? secrets.Append(password) : secrets;
    }

    /// <returns>Null for each that is not set.</returns>
    public static ImmutableArray<string?> PathsOf(IEtcdClient etcd, IServiceProvider services) =>
        [(etcd as EtcdClient)?.KeyFile, .. services.GetService<EmbeddedSecrets>()?.Paths ?? []];

    private static IEnumerable<OrchestratorOptions> OptionsOf(IServiceProvider services)
    {
        if (services.GetService<OrchestratorDirectory>() is not { } directory)
        {
            return [];
        }

        // Those that Akka.Hosting adds have no name in the directory, and are known only once they run.
        return directory.Names
            .Select(name => services.GetRequiredService<IOptionsMonitor<OrchestratorOptions>>().Get(name))
            .Concat(directory.RunningOptions());
    }
}
