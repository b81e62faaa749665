using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Hosting;

/// <summary>The credentials of a host, for packages that must keep them from what users submit.</summary>
internal static class HostSecrets
{
    /// <summary>The keys in the options of all its orchestrators. The password for etcd is not among them: a database
    /// may have the same one, and its feed must keep working.</summary>
    public static IEnumerable<string> ValuesOf(IServiceProvider services)
    {
        ClusterSecret secret = ClusterSecretOf(services);
        IEnumerable<string> derived = secret.IsShared || File.Exists(secret.Path) ? secret.Read().Disclosures : [];
        return OptionsOf(services).SelectMany(options => options.Secrets).Concat(derived);
    }

    /// <returns>Null for each that is not set.</returns>
    public static ImmutableArray<string?> PathsOf(IEtcdClient etcd, IServiceProvider services) =>
    [
        (etcd as EtcdClient)?.KeyFile, ClusterSecretOf(services).Path, ClusterSecret.UserFile,
        .. services.GetService<EmbeddedSecrets>()?.Paths ?? [],
    ];

    /// <inheritdoc cref="SecretServices.Find"/>
    public static ClusterSecret ClusterSecretOf(IServiceProvider? services) => SecretServices.Find(services);

    /// <summary>The cluster secret with which a client was made.</summary>
    public static ClusterSecret ClusterSecretOf(IEtcdClient? etcd) =>
        (etcd as EtcdClient)?.Secret ?? ClusterSecret.Find();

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
