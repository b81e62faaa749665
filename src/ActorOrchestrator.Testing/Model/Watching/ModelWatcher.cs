using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Watching;

/// <summary>A watch that a member has created.</summary>
/// <param name="Stream">Where it is.</param>
/// <param name="Id">Its id there.</param>
/// <param name="Request">What the client asked for.</param>
internal sealed record ModelWatcher(WatchStream Stream, long Id, WatchCreateRequest Request)
{
    /// <summary>The first key, by which faults match it.</summary>
    public ByteString Key => Request.Key;

    public bool Fragments => Request.Fragment;
}
