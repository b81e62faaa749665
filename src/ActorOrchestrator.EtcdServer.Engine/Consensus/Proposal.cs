using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>A request that is to be applied, and the caller that waits for that.</summary>
/// <param name="request">With its header.</param>
/// <param name="since">When it was made: a timestamp of the member's clock.</param>
internal sealed class Proposal(InternalRaftRequest request, long since) : Waiter(since)
{
    private volatile bool _isOver;

    /// <summary>Unique over restarts, and nearly always over members.</summary>
    public ulong Id => request.Header.ID;

    /// <summary>What <see cref="Data"/> says.</summary>
    public InternalRaftRequest Request => request;

    /// <summary>The data of the entry.</summary>
    public ReadOnlyMemory<byte> Data { get; } = Encode(request);

    /// <summary>The only term in which it can enter the log, once it was given to a leader.</summary>
    public long Term { get; set; }

    /// <summary>Whether its caller was answered.</summary>
    public bool IsOver
    {
        get => _isOver;
        set => _isOver = value;
    }

    private static byte[] Encode(InternalRaftRequest request)
    {
        byte[] data = GC.AllocateUninitializedArray<byte>(request.CalculateSize());
        request.WriteTo(data.AsSpan());
        return data;
    }
}
