namespace ActorOrchestrator.Cluster.Owning;

/// <summary>A command on its way to the leader, or the answer to it.</summary>
/// <param name="Id">Of the command, in its proxy.</param>
/// <param name="Kind">The name of its type, or one of the constants here.</param>
/// <param name="Body">JSON.</param>
internal sealed record OwnerEnvelope(long Id, string Kind, ImmutableArray<byte> Body) : IInnerMessage
{
    /// <summary>The receiver does not lead or is not ready, and has done nothing.</summary>
    public const string Later = "later";

    /// <summary>The command may have been executed; the body says why there is no answer.</summary>
    public const string Unknown = "unknown";
}
