using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Snapshots;

namespace ActorOrchestrator.EtcdServer.Peers;

/// <summary>The snapshots that a leader sends, at most one to each member. Thread-safe; it encodes them beside the
/// section.</summary>
/// <param name="core">Makes the images, and is told how each transfer has ended.</param>
/// <param name="setting">The member's.</param>
internal sealed class SnapshotOutbox(MemberCore core, MemberSetting setting)
{
    private readonly Errands _errands = new(setting);
    private readonly Dictionary<ulong, SnapshotSending> _sending = [];

    // Ticks until Raft hears of a failure: it would send the next snapshot at once, also to a disk that is full.
    private readonly Dictionary<ulong, int> _failed = [];
    private readonly long _bytesPerTick =
        (long)(Limits.SnapshotBytesPerSecond * setting.HeartbeatInterval.TotalSeconds);

    private volatile bool _isBusy;

    /// <summary>Sends a member the newest state.</summary>
    public void Begin(ulong to, long transfer, long term) => _errands.Post(() =>
    {
        _sending.GetValueOrDefault(to)?.Dispose();
        SnapshotSending sending = _sending[to] = new(transfer, term, _bytesPerTick, part => core.Send(to, part));
        _failed.Remove(to);
        _isBusy = true;
        ServerLog.SendingSnapshot(setting.Log, to);
        _ = OpenAsync(to, sending);
    });

    /// <summary>A member has answered.</summary>
    public void OnReceipt(ulong from, PeerFrame.SnapshotReceipt receipt) => _errands.Post(() =>
    {
        if (!_sending.TryGetValue(from, out SnapshotSending? sending) || sending.Transfer != receipt.Transfer)
        {
            return;
        }

        if (receipt.State is TransferState.Running)
        {
            sending.OnReceipt(receipt.Offset);
        }
        else if (receipt.State is TransferState.Installed)
        {
            End(from, isInstalled: true);
        }
        else
        {
            Rest(from);
        }
    });

    /// <summary>One unit of time has passed.</summary>
    public void Tick()
    {
        if (_isBusy)
        {
            _errands.Post(TickAll);
        }
    }

    /// <summary>This member does not lead any more.</summary>
    public void Clear() => _errands.Post(() =>
    {
        _sending.Values.ToList().ForEach(sending => sending.Dispose());
        _sending.Clear();
        _failed.Clear();
        _isBusy = false;
    });

    private void TickAll()
    {
        _sending.Keys.ToList().ForEach(Tick);
        foreach (ulong to in _failed.Keys.ToArray())
        {
            if (--_failed[to] == 0 && _failed.Remove(to))
            {
                core.ReportSnapshot(to, isInstalled: false);
            }
        }

        _isBusy = _sending.Count + _failed.Count > 0;
    }

    private void Tick(ulong to)
    {
        if (!_sending[to].Tick(setting.ElectionTicks))
        {
            End(to, isInstalled: false);
        }
    }

    private async Task OpenAsync(ulong to, SnapshotSending sending)
    {
        try
        {
            SnapshotImage image = await core.OpenImageAsync().ConfigureAwait(false);
            _errands.Post(() =>
            {
                if (_sending.GetValueOrDefault(to) == sending)
                {
                    sending.Begin(image);
                }
                else
                {
                    image.Dispose();
                }
            });
        }
        catch (RefusedException)
        {
            // The member has stopped, and has cleared all transfers.
        }
    }

    private void Rest(ulong to)
    {
        if (_sending.Remove(to, out SnapshotSending? sending))
        {
            sending.Dispose();
            _failed[to] = Limits.SilentElectionsOfSnapshot * setting.ElectionTicks;
        }
    }

    private void End(ulong to, bool isInstalled)
    {
        if (_sending.Remove(to, out SnapshotSending? sending))
        {
            sending.Dispose();
            core.ReportSnapshot(to, isInstalled);
        }
    }
}
