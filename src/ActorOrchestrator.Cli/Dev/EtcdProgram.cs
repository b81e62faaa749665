using ActorOrchestrator.Cli.Serving;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>The server that <see cref="DevEtcd"/> starts.</summary>
/// <param name="Command">Is followed by etcd's flags.</param>
/// <param name="HasTls">Whether it protects its ports with the cluster secret.</param>
internal sealed record EtcdProgram(ImmutableArray<string> Command, bool HasTls)
{
    /// <summary>The server that is in ao.</summary>
    public static EtcdProgram Embedded(ClusterSecret secret)
    {
        ImmutableArray<string> command = [.. Programs.Ao, ServerProcess.Verb];
        return new(secret.IsShared ? command.Add($"--secret-key-file={secret.Path}") : command, HasTls: true);
    }

    /// <summary>etcd itself.</summary>
    /// <exception cref="CliException">AO-CLI-9100: it is not installed.</exception>
    public static EtcdProgram Real() => new(
        [Programs.Find("etcd", Environment.GetEnvironmentVariable("PATH")) ?? throw new CliException("AO-CLI-9100")],
        HasTls: false);
}
