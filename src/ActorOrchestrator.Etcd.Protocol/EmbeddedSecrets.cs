namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Where the embedded server of a host keeps its private keys and its data.</summary>
/// <param name="Paths">Null for each that is not set.</param>
internal sealed record EmbeddedSecrets(ImmutableArray<string?> Paths);
