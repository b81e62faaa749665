using ActorOrchestrator.EtcdServer.Snapshots;

namespace ActorOrchestrator.EtcdServer.Peers;

/// <summary>One snapshot on its way to one member. One thread at a time.</summary>
/// <remarks><para>Parts stay in a window until their receipt comes, and are sent again if none does: so a transfer
/// continues where a broken connection has left it.</para></remarks>
/// <param name="transfer">Its number.</param>
/// <param name="term">In which this member leads.</param>
/// <param name="bytesPerTick">Limits the rate, so that the log's traffic has room.</param>
/// <param name="send">Sends a part to the member.</param>
internal sealed class SnapshotSending(long transfer, long term, long bytesPerTick, Action<PeerFrame> send) : IDisposable
{
    private readonly Queue<PeerFrame.SnapshotPart> _window = new();
    private SnapshotImage? _image;
    private long _offset;
    private long _spent;
    private bool _isRead;
    private int _ticksStuck;
    private int _ticksSilent;

    /// <summary>Its number.</summary>
    public long Transfer => transfer;

    /// <summary>The state is taken.</summary>
    /// <param name="image">Disposed with this object.</param>
    public void Begin(SnapshotImage image)
    {
        _image = image;
        Fill();
    }

    /// <summary>The receiver has so many bytes.</summary>
    public void OnReceipt(long offset)
    {
        // Less than was acknowledged: a late receipt, or a receiver that has restarted and will never get further.
        if (_window.TryPeek(out PeerFrame.SnapshotPart? oldest) && offset < oldest.Offset)
        {
            return;
        }

        _ticksSilent = 0;

        // The empty last part stays: sending it again asks whether the receiver is still loading.
        while (_window.TryPeek(out PeerFrame.SnapshotPart? part) && !part.Bytes.IsEmpty && part.Offset < offset)
        {
            _window.Dequeue();
            _ticksStuck = 0;
        }

        Fill();
    }

    /// <summary>One unit of time has passed.</summary>
    /// <param name="electionTicks">How many make an election timeout.</param>
    /// <returns>False if the receiver has been silent for too long.</returns>
    public bool Tick(int electionTicks)
    {
        if (_image is null)
        {
            return true;
        }

        _spent = Math.Max(_spent - bytesPerTick, 0);
        if (++_ticksStuck >= electionTicks)
        {
            _ticksStuck = 0;
            foreach (PeerFrame.SnapshotPart part in _window.ToArray())
            {
                send(part);
            }
        }

        Fill();
        return ++_ticksSilent < Limits.SilentElectionsOfSnapshot * electionTicks;
    }

    /// <inheritdoc/>
    public void Dispose() => _image?.Dispose();

    private void Fill()
    {
        while (_image is not null && !_isRead && _spent < bytesPerTick && _window.Count < Limits.SnapshotPartsUnderWay)
        {
            byte[] bytes = GC.AllocateUninitializedArray<byte>(Limits.SnapshotPartBytes);
            int length = _image.Read(bytes);
            var part = new PeerFrame.SnapshotPart(transfer, term, _offset, bytes.AsMemory(0, length));
            _isRead = length == 0;
            _offset += length;
            _spent += length;
            _window.Enqueue(part);
            send(part);
        }
    }
}
