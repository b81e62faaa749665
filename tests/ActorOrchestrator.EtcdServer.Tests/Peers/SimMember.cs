using System.Runtime.InteropServices;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using ActorOrchestrator.EtcdServer.Tests.Storage;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>A machine of a <see cref="SimCluster"/>: a whole server, a disk whose flushes take time, and a clock.
/// </summary>
internal sealed class SimMember : TimeProvider, IPeerNetwork
{
    private readonly SimCluster _cluster;
    private readonly Queue<Action> _hanging = new();
    private int _life;

    public SimMember(SimCluster cluster, ulong id, ImmutableArray<Member> founders, SimDisk? disk = null)
    {
        (_cluster, Id, Founders, Disk) = (cluster, id, founders, disk ?? new SimDisk());
        Server = new SimServer(cluster.Time, Disk, cluster.Random.Next(), cluster.SnapshotCount, setting => setting with
        {
            Identity = new MemberIdentity(0xC1, id),
            Founders = founders,
            Network = this,
            Time = this,
            Beside = Beside,
            Checks = cluster.Checks ?? setting.Checks,
            Log = cluster.Log,
        });
        Client = Server.Connect();
    }

    public ulong Id { get; }

    public ImmutableArray<Member> Founders { get; }

    public SimDisk Disk { get; }

    public SimServer Server { get; }

    public MemberCore Core => Server.Core;

    /// <summary>Asks this member only.</summary>
    public IEtcdClient Client { get; }

    public bool Runs => Server.Entrance is not null && !Core.IsOver;

    /// <summary>Whether its timers stand still, as those of a stopped process: a leader then believes that it leads.
    /// </summary>
    public bool IsFrozen { get; set; }

    /// <summary>Whether work for the disk waits, until <see cref="MendDisk"/>.</summary>
    public bool DiskHangs { get; set; }

    public override long TimestampFrequency => _cluster.Time.TimestampFrequency;

    /// <summary>The power fails: what was not flushed may be lost.</summary>
    public void CutPower()
    {
        _life++;
        _hanging.Clear();
        Disk.Crash(_cluster.Random.Next());
        Server.Kill();
    }

    /// <summary>Changes a value behind the log's back, as failing memory or a bug would.</summary>
    public void Corrupt(long revision)
    {
        ReadOnlyMemory<byte> stored = Core.View.ReadAt(Core.View.PositionOf(revision))[0]!.Encoded;
        MemoryMarshal.AsMemory(stored).Span[^1] ^= 1;
    }

    /// <summary>The code with which it has stopped by itself.</summary>
    public async Task<string> EndedAsync()
    {
        await _cluster.UntilAsync(() => Core.Ended.IsCompleted);
        return Assert.IsType<ServerException>(await Core.Ended).Code;
    }

    public void MendDisk()
    {
        DiskHangs = false;
        while (_hanging.TryDequeue(out Action? work))
        {
            Beside(work);
        }
    }

    public void Send(ulong to, PeerFrame frame) => _cluster.Carry(Id, to, frame);

    public void SetMembers(MemberTable members)
    {
        // The cluster finds members by their ids.
    }

    public override long GetTimestamp() => _cluster.Time.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => _cluster.Time.GetUtcNow();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        _cluster.Time.CreateTimer(given => (IsFrozen ? null : callback)?.Invoke(given), state, dueTime, period);

    private void Beside(Action work)
    {
        int life = _life;
        if (DiskHangs)
        {
            _hanging.Enqueue(work);
            return;
        }

        _cluster.After(_cluster.Random.Next(1, _cluster.FlushMillisecondsMax), () =>
        {
            if (life == _life)
            {
                work();
            }
        });
    }
}
