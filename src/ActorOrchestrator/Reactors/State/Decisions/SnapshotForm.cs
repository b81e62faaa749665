using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Reactors.State;

/// <summary>How the keys of a tree become snapshots.</summary>
/// <param name="Keys">Which keys are whose.</param>
/// <param name="Incarnation">Tells this session's markers from those of earlier ones.</param>
/// <param name="MemberCodec">Reads member keys.</param>
/// <param name="MemberGrace">How long a vanished member stays.</param>
internal sealed record SnapshotForm(
    TreeKeys Keys, string Incarnation, ICodec<MemberInfo> MemberCodec, TimeSpan MemberGrace)
{
    public ImmutableArray<ViewSlot> Views { get; init; } = [];

    /// <summary>The kinds of keys that the program has named.</summary>
    public ImmutableArray<KeySchema> Schemas { get; init; } = [];
}
