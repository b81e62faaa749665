namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>The address at which a connection came in. Kestrel keeps it with the connection.</summary>
/// <param name="IsSecure">Whether it has TLS.</param>
/// <param name="IsLoopback">Whether only this machine can reach it.</param>
/// <param name="IsForMetrics">Whether it serves only metrics and health.</param>
internal sealed record Entrance(bool IsSecure, bool IsLoopback, bool IsForMetrics = false);
