using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Cluster.Downing;

/// <summary>Decides splits by a list of losers in etcd, one node a line (decision 0015).</summary>
internal sealed class ArbiterClient(SharedClient shared, ArbiterSettings settings, string name)
{
    // An answer that takes longer may be the first one after an outage of etcd.
    private static readonly TimeSpan PromptAnswer = TimeSpan.FromSeconds(1);

    // Of the larger side after an outage: its client needs a moment to connect.
    private static readonly TimeSpan HeadStart = TimeSpan.FromSeconds(5);

    private readonly string _key = $"{settings.Prefix}/{IdText.Escape(name)}";

    /// <summary>Lists the nodes that this one cannot reach, unless it has lost already.</summary>
    /// <remarks>
    /// <para>When etcd is back after an outage, the peers may be back too, and Akka needs seconds to notice. So the
    /// split has to last for a while again. The outage has also levelled the delay of the smaller side.</para>
    /// <para>A write without an answer may have been applied, or may still be. A request that is withdrawn after one
    /// therefore writes the list unchanged: that fails the guard of the earlier write, and shows what it has done.
    /// </para>
    /// </remarks>
    /// <param name="split">What this node sees.</param>
    /// <param name="stableAfter">How long the split has to last after an outage of etcd.</param>
    /// <param name="withdrawn">Fires when this node sees something else. No loser is added from then on.</param>
    /// <returns>All losers; null if the request was withdrawn before it had written.</returns>
    /// <exception cref="TimeoutException">etcd was silent for longer than the patience.</exception>
    /// <exception cref="EtcdException">etcd refuses.</exception>
    public async Task<ImmutableHashSet<NodeId>?> DecideAsync(
        Split split, TimeSpan stableAfter, CancellationToken withdrawn = default)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(withdrawn, shared.Closing);
        long began = shared.Time.GetTimestamp();
        (bool hasSent, bool hasFailed, bool hasPaused) = (false, false, false);
        while (hasSent || !withdrawn.IsCancellationRequested)
        {
            try
            {
                KeyValue? stored =
                    await shared.Etcd.Kv.GetAsync(_key, cancellationToken: shared.Closing).ConfigureAwait(false);
                NodeId[] losers = Parse(stored);
                if (split.HasLost(losers.ToHashSet()))
                {
                    shared.Log.SplitLost(_key);
                    return Verdict(losers, "lost");
                }

                if (hasFailed || (!hasPaused && shared.Time.GetElapsedTime(began) > PromptAnswer))
                {
                    (hasFailed, hasPaused) = (false, true);
                    TimeSpan pause = split.IsMinority ? stableAfter + HeadStart : stableAfter;
                    await Task.Delay(pause, shared.Time, either.Token)
                        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    continue;
                }

                bool isWithdrawn = withdrawn.IsCancellationRequested;
                if (isWithdrawn && !hasSent)
                {
                    break;
                }

                NodeId[] next = isWithdrawn ? losers : Append(losers, split.Unreachable);
                hasSent = true;
                if (await TryWriteAsync(stored, next).ConfigureAwait(false))
                {
                    return Verdict(next, split.Unreachable.All(next.Contains) ? "won" : null);
                }
            }
            catch (EtcdException silent) when (silent.Class is not ErrorClass.Permanent)
            {
                if (shared.Time.GetElapsedTime(began) >= settings.Patience)
                {
                    throw new TimeoutException(silent.Message, silent);
                }

                hasFailed = true;
                await shared.BackOffAsync("The split-brain resolver", silent, shared.Closing).ConfigureAwait(false);
            }
        }

        return null;
    }

    // A line that names no node cannot decide anything, and is not kept.
    private static NodeId[] Parse(KeyValue? stored) =>
        [.. (stored?.Value.ToStringUtf8() ?? "").Split('\n').Select(NodeId.Parse).OfType<NodeId>()];

    private static NodeId[] Append(NodeId[] losers, ImmutableArray<NodeId> more) =>
        [.. losers.Except(more).TakeLast(Limits.DownedNodes - more.Length), .. more];

    private ImmutableHashSet<NodeId> Verdict(NodeId[] losers, string? outcome)
    {
        if (outcome is not null)
        {
            shared.Instruments.Splits.Add(1, Instruments.Outcome(outcome));
        }

        return [.. losers];
    }

    /// <returns>False if another side has written in between.</returns>
    private async Task<bool> TryWriteAsync(KeyValue? stored, NodeId[] losers)
    {
        TxnResponse answer = await Txn.When(Guard.ModRevision(_key).EqualTo(stored?.ModRevision ?? 0))
            .Then(Op.Put(_key, string.Join('\n', losers)))
            .CommitAsync(shared.Etcd.Kv, cancellationToken: shared.Closing).ConfigureAwait(false);
        return answer.Succeeded;
    }
}
