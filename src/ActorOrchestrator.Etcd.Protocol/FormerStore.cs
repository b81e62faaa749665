using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>The data folder of an embedded etcd that a host has, although its configuration chooses another store.
/// </summary>
/// <param name="ClusterId">Of the store in the folder.</param>
/// <param name="Revision">Its last one; 0 if <paramref name="Keys"/> is null.</param>
/// <param name="Keys">All that it has at that revision. Null if a server runs on the folder, so it cannot be read.
/// </param>
/// <param name="Refuse">Makes the error that stops the host.</param>
internal sealed record FormerStore(
    ulong ClusterId, long Revision, IReadOnlyDictionary<ByteString, KeyValue>? Keys, FormerStore.Refusal Refuse)
{
    /// <summary>Records in the folder that another store continues it, so that no host starts on it by mistake.
    /// </summary>
    public Action MarkAsMoved { get; init; } = static () => { };

    /// <param name="reason">Sentences about the folder.</param>
    /// <param name="cause">The failure behind them.</param>
    public delegate Exception Refusal(string reason, Exception? cause = null);
}

/// <summary>The server's package reads the folders and the orchestrator's package has the client. They meet here,
/// because neither references the other.</summary>
internal sealed class FormerStores
{
    /// <summary>Empty except while the host starts.</summary>
    public ImmutableArray<FormerStore> All { get; set; } = [];
}
