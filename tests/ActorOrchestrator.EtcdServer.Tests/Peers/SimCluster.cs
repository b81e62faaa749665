using System.Buffers;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>Whole servers in virtual time, on a network that encodes, delays, reorders and loses their frames. Their
/// election timeout is half a second. The same seed gives the same run.</summary>
internal sealed class SimCluster
{
    private readonly HashSet<(ulong From, ulong To)> _cut = [];

    public SimCluster(int seed = 1, int members = 3, int snapshotCount = 10_000)
    {
        (Random, SnapshotCount) = (new Random(seed), snapshotCount);
        ImmutableArray<Member> founders =
        [
            .. Enumerable.Range(1, members).Select(
                id => new Member { ID = (ulong)id, Name = $"n{id}", PeerURLs = { $"http://n{id}:2380" } }),
        ];
        Members.AddRange(founders.Select(founder => new SimMember(this, founder.ID, founders)));
    }

    public VirtualTime Time { get; } = new();

    public Random Random { get; }

    public int SnapshotCount { get; }

    public List<SimMember> Members { get; } = [];

    /// <summary>The share of frames that is lost.</summary>
    public double Loss { get; set; }

    public int FlushMillisecondsMax { get; set; } = 5;

    /// <summary>Sees every frame that leaves, and says whether it is lost.</summary>
    public Func<ulong, ulong, PeerFrame, bool> Drops { get; set; } = (_, _, _) => false;

    /// <summary>The member that leads in the newest term; null for none.</summary>
    public SimMember? Leader => Members.Where(member => member.Runs && member.Core.Progress.Leader == member.Id)
        .MaxBy(member => member.Core.Progress.Term);

    /// <summary>Runs a test once there is a leader, which comes first.</summary>
    public static void Run(Func<SimCluster, SimMember, SimMember, SimMember, Task> test)
    {
        var cluster = new SimCluster();
        cluster.Time.Run(async () =>
        {
            SimMember leader = await cluster.SettleAsync();
            SimMember[] others = [.. cluster.Members.Except([leader])];
            await test(cluster, leader, others[0], others[1]);
        });
    }

    public Task WaitAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), Time);

    /// <summary>Waits until a condition holds; fails if it does not within a minute.</summary>
    public async Task UntilAsync(Func<bool> holds)
    {
        for (int looks = 0; !holds(); looks++)
        {
            Assert.True(looks < 6_000, "It did not happen within a minute.");
            await WaitAsync(0.01);
        }
    }

    /// <summary>Waits until all members that run follow one leader, and have applied what it has.</summary>
    public async Task<SimMember> SettleAsync()
    {
        await UntilAsync(() => Leader is { Core.Leases.IsPrimary: true } leader && Members.Where(member => member.Runs)
            .All(member => member.Core.Progress == leader.Core.Progress));
        return Leader!;
    }

    /// <summary>Starts a member that was added.</summary>
    public SimMember Join(ulong id)
    {
        Members.Add(new SimMember(this, id, []));
        return Members[^1];
    }

    public void Cut(SimMember from, SimMember to) => _cut.Add((from.Id, to.Id));

    public void Isolate(SimMember member) => Members.ForEach(other =>
    {
        Cut(member, other);
        Cut(other, member);
    });

    public void Heal() => _cut.Clear();

    public void After(int milliseconds, Action action) =>
        Time.CreateTimer(_ => action(), null, TimeSpan.FromMilliseconds(milliseconds), Timeout.InfiniteTimeSpan);

    public void Carry(ulong from, ulong to, PeerFrame frame)
    {
        if (Drops(from, to, frame) || _cut.Contains((from, to)) || Random.NextDouble() < Loss)
        {
            return;
        }

        var bytes = new ArrayBufferWriter<byte>();
        PeerCodec.Write(frame, bytes);
        int late = Random.NextDouble() < Loss ? Random.Next(2_000) : 0;
        After(1 + late, () => Members.Find(member => member.Id == to && member.Runs)?.Core
            .Receive(from, PeerCodec.Read(bytes.WrittenSpan[PeerCodec.PrefixBytes..])!));
    }
}
