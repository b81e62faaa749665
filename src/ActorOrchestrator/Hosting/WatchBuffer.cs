using System.Threading.Channels;
using ActorOrchestrator.Etcd.Protocol;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Hosting;

/// <summary>What the reader of a watch has not taken yet: the latest state of each key, in the order of their last
/// changes. So a slow reader costs one entry for each key that exists, or that it knows. Thread-safe.</summary>
internal sealed class WatchBuffer
{
    private readonly Lock _gate = new();
    private readonly LinkedList<KeyChange> _order = [];
    private readonly Dictionary<EtcdKey, LinkedListNode<KeyChange>> _waiting = [];
    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(1);

    /// <summary>Takes what a mirror says.</summary>
    public void Add(IInnerMessage message)
    {
        switch (message)
        {
            case Mirrored mirrored:
                Merge(mirrored.Changes);
                _signal.Writer.TryWrite(true);
                break;
            case Troubled { Why: { Class: ErrorClass.Permanent } why }:
                _signal.Writer.TryComplete(new InvalidOperationException($"etcd refuses the watch: {why.Text}"));
                break;
            case Closed:
                _signal.Writer.TryComplete(new InvalidOperationException(
                    "AO-ORC-0103  The watch has ended with its orchestrator, and misses all later changes."));
                break;
        }
    }

    /// <summary>Waits for the next key.</summary>
    /// <exception cref="InvalidOperationException">No more can come.</exception>
    public async ValueTask<KeyChange> TakeAsync(CancellationToken cancel)
    {
        while (true)
        {
            cancel.ThrowIfCancellationRequested();
            lock (_gate)
            {
                if (_order.First is { Value: var first })
                {
                    _order.RemoveFirst();
                    _waiting.Remove(first.Key);
                    return first;
                }
            }

            await _signal.Reader.WaitToReadAsync(cancel).ConfigureAwait(false);
            _signal.Reader.TryRead(out _);
        }
    }

    private void Merge(ImmutableArray<KeyChange> changes)
    {
        lock (_gate)
        {
            foreach (KeyChange change in changes)
            {
                KeyState? known = change.Before;
                if (_waiting.Remove(change.Key, out LinkedListNode<KeyChange>? earlier))
                {
                    _order.Remove(earlier);
                    known = earlier.Value.Before;
                }

                // A key that has come and gone unseen is no news.
                if ((known ?? change.After) is not null)
                {
                    _waiting[change.Key] = _order.AddLast(change with { Before = known });
                }
            }
        }
    }
}
