using System.Threading.Tasks.Sources;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>A caller that waits for the cluster.</summary>
/// <param name="since">When it came: a timestamp of the member's clock.</param>
internal class Waiter(long since) : IValueTaskSource<Applied>
{
    private ManualResetValueTaskSourceCore<Applied> _answer;

    /// <summary>When it came: a timestamp of the member's clock.</summary>
    public long Since => since;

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
internal readonly record struct Outcome(Applied Applied, Exception? Refusal)
{
    /// <summary>A refusal with a line of etcd's table.</summary>
    public static Outcome Refused(EtcdError error) => new(default, new RefusedException(error));

    /// <summary>A response that is not that of an entry.</summary>
    public static Outcome Of(IMessage response) => new(new Applied(response, 0), null);
}
