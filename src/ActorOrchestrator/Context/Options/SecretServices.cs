using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Context.Options;

/// <summary>Finds the cluster secret of a host.</summary>
internal static class SecretServices
{
    /// <summary>The file that the host's configuration or the environment names, or else the user's own.</summary>
    public static ClusterSecret Find(IServiceProvider? services) =>
        services?.GetService<ClusterSecret>() ?? ClusterSecret.Find(
            services?.GetService<IConfiguration>()?[ClusterSecret.Setting],
            services?.GetService<ILoggerFactory>()?.CreateLogger<EtcdClient>());
}
