using System.Threading.Tasks.Sources;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>A request that is to be applied, and whoever waits for that.</summary>
internal sealed class Proposal : IValueTaskSource<Applied>
{
    private ManualResetValueTaskSourceCore<Applied> _answer;

    public Proposal(InternalRaftRequest request, long since)
    {
        Request = request;
        Since = since;
        byte[] data = new byte[request.CalculateSize()];
        request.WriteTo(data.AsSpan());
        Data = data;
    }

    /// <summary>Unique over members and restarts.</summary>
    public ulong Id => Request.Header.ID;

    /// <summary>What <see cref="Data"/> says.</summary>
    public InternalRaftRequest Request { get; }

    /// <summary>The data of the entry.</summary>
    public ReadOnlyMemory<byte> Data { get; }

    /// <summary>When it was made: a timestamp of the member's clock.</summary>
    public long Since { get; }

    /// <summary>The answer, or a <see cref="RefusedException"/>. To be awaited once.</summary>
    public ValueTask<Applied> Answer => new(this, _answer.Version);

    /// <summary>Ends the waiting. What follows it runs inside this call.</summary>
    public void Complete(in Outcome outcome)
    {
        if (outcome.Refusal is null)
        {
            _answer.SetResult(outcome.Applied);
        }
        else
        {
            _answer.SetException(outcome.Refusal);
        }
    }

    /// <inheritdoc/>
    public Applied GetResult(short token) => _answer.GetResult(token);

    /// <inheritdoc/>
    public ValueTaskSourceStatus GetStatus(short token) => _answer.GetStatus(token);

    /// <inheritdoc/>
    public void OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _answer.OnCompleted(continuation, state, token, flags);
}

/// <summary>What a request did.</summary>
/// <param name="Response">Without its header.</param>
/// <param name="Revision">Of the store, right after it.</param>
internal readonly record struct Applied(IMessage Response, long Revision);

/// <summary>How a proposal ended.</summary>
/// <param name="Applied">Counts if there is no refusal.</param>
/// <param name="Refusal">Why it changed nothing, or nobody knows.</param>
internal readonly record struct Outcome(Applied Applied, Exception? Refusal);
