using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Watcher.WatcherProtocol;

namespace ActorOrchestrator.Reactors.Watcher;

/// <content>What an operator has to know of the feed.</content>
internal sealed partial class WatchLoop
{
    // One failure is no news; several in a row, or a refusal, are what an operator wants to know.
    private void Degraded(StoreFailure why, bool isSure = true)
    {
        if (!_isDegraded && (isSure || _failures >= Limits.ListAttempts))
        {
            _isDegraded = true;
            _tree.Telemetry.FeedDegraded(why.Code, why.Text);
            _state.Tell(new FeedDegraded(why), _carrier.Self);
        }
    }

    private void Recovered()
    {
        _failures = 0;
        if (_isDegraded)
        {
            _isDegraded = false;
            _state.Tell(new FeedRecovered(), _carrier.Self);
        }
    }

    /// <summary>A restored store can catch up with the watch before that has noticed anything; it then skips what was
    /// written meanwhile, and keeps what the restore took back. Other calls of the client may have seen it.</summary>
    private void CheckStoreOfClient()
    {
        if (_client.StoreChange is { } change && !ReferenceEquals(change, _storeChange))
        {
            throw new StoreChangedException("AO-WAT-2006", $"Another request has found that {change}.");
        }
    }

    /// <summary>W12: what was concluded from another store must not be written into this one.</summary>
    /// <param name="header">Of an answer.</param>
    /// <param name="atLeast">What it must have reached if it is linearizable; else 0.</param>
    private void CheckStore(ResponseHeader header, long atLeast)
    {
        if (_clusterId != 0 && header.ClusterId != 0 && header.ClusterId != _clusterId)
        {
            throw new StoreChangedException(
                "AO-WAT-2005", $"The cluster id was {_clusterId:x} and is {header.ClusterId:x}.");
        }

        if (header.Revision < atLeast)
        {
            throw new StoreChangedException(
                "AO-WAT-2006", $"The store was at revision {atLeast} and is at {header.Revision}.");
        }

        _clusterId = header.ClusterId != 0 ? header.ClusterId : _clusterId;
    }
}
