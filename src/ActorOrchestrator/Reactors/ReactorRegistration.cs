using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Reactors;

/// <summary>A reactor that was added.</summary>
/// <param name="Name">Unique in the orchestrator.</param>
/// <param name="Prefix">What it watches.</param>
/// <param name="Scope">When it runs.</param>
/// <param name="Options">How it runs.</param>
/// <param name="Make">Makes one, from the container if there is one.</param>
internal sealed record ReactorRegistration(
    string Name, KeyPrefix Prefix, ReactorScope Scope, ReactorOptions Options, Func<IServiceProvider?, IReactor> Make)
{
    public ImmutableArray<ViewSlot> Views { get; init; } = [];

    public ImmutableArray<KeySchema> Schemas { get; init; } = [];

    /// <summary>Whether the orchestrator has added it itself.</summary>
    public bool IsBuiltIn { get; init; }

    public TreeKeys KeysOf(OrchestratorOptions orchestrator, string member) =>
        TreeKeys.Of(Prefix,
            new ReservedKeys(Prefix, orchestrator.Advanced.ReservedPath, Options.Advanced.ShardSegments), member, Name);
}
