using ActorOrchestrator.EtcdServer.Http;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>How the web server of a member or a dashboard is secured.</summary>
internal sealed record WebSecurity
{
    /// <summary>Whether callers on its own machine need the token too.</summary>
    public bool RequiresToken { get; init; }

    /// <summary>Null serves plain HTTP.</summary>
    public ServerTlsFiles? Tls { get; init; }

    /// <summary>The authorities of the members that it calls, besides those of the system.</summary>
    public string? CaFile { get; init; }
}
