using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Peers;

/// <summary>Takes a leader's snapshot: writes it, checks it and loads it, all beside the section, which only swaps the
/// state. Thread-safe.</summary>
/// <param name="core">Installs what was loaded.</param>
/// <param name="setting">The member's.</param>
/// <param name="folder">Gives the folder that the file goes to.</param>
internal sealed class SnapshotInbox(MemberCore core, MemberSetting setting, Func<MemberDisk> folder)
{
    private readonly Errands _errands = new(setting);
    private Arrival? _arrival;

    /// <summary>Bytes have come. If the disk is behind they are dropped, and come again.</summary>
    public void OnPart(ulong from, PeerFrame.SnapshotPart part)
    {
        if (_errands.Waiting < 2 * Limits.SnapshotPartsUnderWay)
        {
            _errands.Post(() => Take(from, part));
        }
    }

    /// <summary>Deletes a file that is not complete, since the member stops.</summary>
    public void Clear() => _errands.Post(() => _arrival?.File?.Dispose());

    private void Take(ulong from, PeerFrame.SnapshotPart part)
    {
        if (core.IsOver || (_arrival is { IsLoading: true } && !_arrival.Is(from, part)))
        {
            // Only one state is loaded at a time. The sender repeats its parts.
            return;
        }

        if (_arrival?.Is(from, part) is not true)
        {
            if (part.Term < Math.Max(core.Progress.Term, _arrival?.Term ?? 0))
            {
                core.Send(from, new PeerFrame.SnapshotReceipt(part.Transfer, 0, TransferState.Failed));
                return;
            }

            _arrival?.File?.Dispose();
            _arrival = new Arrival(from, part.Transfer, part.Term);
        }

        Write(_arrival, part);
        Answer(_arrival);
    }

    private void Write(Arrival arrival, PeerFrame.SnapshotPart part)
    {
        if (arrival.State is not TransferState.Running || arrival.IsLoading || part.Offset != arrival.Offset)
        {
            return;
        }

        try
        {
            arrival.File ??= folder().ReceiveSnapshot();
            arrival.File.Write(part.Bytes.Span);
            arrival.Offset += part.Bytes.Length;
        }
        catch (ServerException failure)
        {
            arrival.File?.Dispose();
            Fail(arrival, failure);
            return;
        }

        if (part.Bytes.IsEmpty)
        {
            (SnapshotReceiver file, arrival.File, arrival.IsLoading) = (arrival.File, null, true);
            setting.Beside(() => _ = LoadAsync(arrival, file));
        }
    }

    private async Task LoadAsync(Arrival arrival, SnapshotReceiver file)
    {
        try
        {
            SnapshotMeta meta;
            Applier state = null!;
            using (file)
            {
                meta = file.Complete(reader => state = StateLoader.Load(setting, reader));
            }

            await core.InstallAsync(arrival.From, arrival.Term, meta, state).ConfigureAwait(false);
            _errands.Post(() => arrival.End(TransferState.Installed));
        }
        catch (Exception failure)
        {
            // Whatever it was, the old state is intact, or the member has ended and said why.
            _errands.Post(() => Fail(arrival, failure));
        }

        _errands.Post(() => Answer(arrival));
    }

    private void Fail(Arrival arrival, Exception failure)
    {
        arrival.End(TransferState.Failed);
        if (!core.IsOver)
        {
            ServerLog.SnapshotLost(setting.Log, "AO-SRV-7009", arrival.From, failure);
        }
    }

    private void Answer(Arrival arrival) =>
        core.Send(arrival.From, new PeerFrame.SnapshotReceipt(arrival.Transfer, arrival.Offset, arrival.State));

    private sealed class Arrival(ulong from, long transfer, long term)
    {
        public ulong From => from;

        public long Transfer => transfer;

        public long Term => term;

        public SnapshotReceiver? File { get; set; }

        public long Offset { get; set; }

        public bool IsLoading { get; set; }

        public TransferState State { get; private set; }

        public void End(TransferState state) => (State, IsLoading, File) = (state, false, null);

        public bool Is(ulong sender, PeerFrame.SnapshotPart part) => sender == from && part.Transfer == transfer;
    }
}
