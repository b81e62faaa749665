namespace ActorOrchestrator.Entities.Typed;

/// <summary>What all entities of a kind have in common.</summary>
internal sealed record EntityType<TState>(string Kind, ICodec<TState> Codec)
{
    public CommandContracts Contracts { get; } = new(Kind, typeof(TState));
}
