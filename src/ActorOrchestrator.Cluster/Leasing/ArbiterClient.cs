using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;

namespace ActorOrchestrator.Cluster.Leasing;

/// <summary>Decides splits by a list of losers in etcd, one node a line (decision 0015).</summary>
internal sealed class ArbiterClient(SharedClient shared, ArbiterSettings settings, string name)
{
    private readonly string _key = $"{settings.Prefix}/{IdText.Escape(name)}";

    /// <summary>Lists the nodes that this one cannot reach, unless it is listed itself.</summary>
    /// <param name="self">This node.</param>
    /// <param name="unreachable">The other side.</param>
    /// <param name="isMinority">Akka lets the smaller side ask later, but an outage of etcd levels that.</param>
    /// <returns>Whether this node's side survives.</returns>
    /// <exception cref="TimeoutException">etcd was silent for longer than the patience.</exception>
    /// <exception cref="EtcdException">etcd refuses.</exception>
    public async Task<bool> DecideAsync(NodeId self, ImmutableArray<NodeId> unreachable, bool isMinority = false)
    {
        string[] others = [.. unreachable.Select(node => $"{node}")];
        for (long began = shared.Time.GetTimestamp(); ;)
        {
            try
            {
                KeyValue? stored =
                    await shared.Etcd.Kv.GetAsync(_key, cancellationToken: shared.Closing).ConfigureAwait(false);
                if (isMinority && shared.Time.GetElapsedTime(began) > Limits.PromptAnswer)
                {
                    isMinority = false;
                    await Task.Delay(Limits.HeadStart, shared.Time, shared.Closing).ConfigureAwait(false);
                }
                else if (await TryAsync(stored, $"{self}", others).ConfigureAwait(false) is { } survives)
                {
                    return survives;
                }
            }
            catch (EtcdException silent) when (silent.Class is not ErrorClass.Permanent)
            {
                if (shared.Time.GetElapsedTime(began) >= settings.Patience)
                {
                    throw new TimeoutException(silent.Message, silent);
                }

                await shared.BackOffAsync("The split-brain resolver", silent, shared.Closing).ConfigureAwait(false);
            }
        }
    }

    /// <returns>Null if another side has written in between.</returns>
    private async Task<bool?> TryAsync(KeyValue? stored, string self, string[] unreachable)
    {
        string[] losers = stored?.Value.ToStringUtf8().Split('\n', StringSplitOptions.RemoveEmptyEntries) ?? [];
        if (losers.Contains(self, StringComparer.Ordinal))
        {
            shared.Log.SplitLost(_key);
            return false;
        }

        // After a lost answer this writes the same list again.
        IEnumerable<string> next = losers.Except(unreachable, StringComparer.Ordinal)
            .TakeLast(Limits.DownedNodes - unreachable.Length).Concat(unreachable);
        TxnResponse answer = await Txn.When(Guard.ModRevision(_key).EqualTo(stored?.ModRevision ?? 0))
            .Then(Op.Put(_key, string.Join('\n', next)))
            .CommitAsync(shared.Etcd.Kv, cancellationToken: shared.Closing).ConfigureAwait(false);
        return answer.Succeeded ? true : null;
    }
}
