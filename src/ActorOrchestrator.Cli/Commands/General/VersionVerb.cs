using System.Reflection;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.General;

/// <summary><c>ao version</c>.</summary>
internal sealed class VersionVerb : Verb
{
    // Of the messages in ActorOrchestrator.Etcd.Protocol.
    private const string EtcdApi = "3.6";

    public VersionVerb()
        : base("version", "Shows the version, build details and supported protocols.", "ao version")
    {
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        Assembly ao = typeof(VersionVerb).Assembly;
        string[] version = ao.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion
            .Split('+', 2);
        var built = ao.GetCustomAttributes<AssemblyMetadataAttribute>()
            .ToDictionary(metadata => metadata.Key, metadata => metadata.Value, StringComparer.Ordinal);
        return Task.FromResult(call.Print(Report.One(
            ("version", version[0]),
            ("commit", version is [_, var commit] ? commit : null),
            ("akka", $"Akka.NET {built["AkkaVersion"]}"),
            ("etcdApi", EtcdApi),
            ("runtime", Environment.Version.ToString()))));
    }
}
