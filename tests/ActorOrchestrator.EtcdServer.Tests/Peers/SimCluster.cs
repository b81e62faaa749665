using System.Buffers;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>Whole servers in virtual time, on a network that encodes, delays, reorders and loses their frames. Their
/// election timeout is half a second. The same seed gives the same run.</summary>
internal sealed class SimCluster
{
    private readonly HashSet<(ulong From, ulong To)> _cut = [];

    public SimCluster(int seed = 1, int members = 3, int snapshotCount = 10_000, CorruptionChecks? checks = null)
    {
        (Random, SnapshotCount, Checks) = (new Random(seed), snapshotCount, checks);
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

    /// <summary>Null for the server's defaults.</summary>
    public CorruptionChecks? Checks { get; }

    /// <summary>The lines of all members.</summary>
    public RecordingLog Log { get; } = new();

    public List<SimMember> Members { get; } = [];

    /// <summary>The share of frames that is lost.</summary>
    public double Loss { get; set; }

    public int FlushMillisecondsMax { get; set; } = 5;

    /// <summary>Sees every frame that leaves, and says whether it is lost.</summary>
    public Func<ulong, ulong, PeerFrame, bool> Drops { get; set; } = (_, _, _) => false;

    /// <summary>Which members exchange neither timelines nor digests, so that only Raft can notice another history.
    /// </summary>
    public Func<ulong, bool> HidesHistory { get; set; } = _ => false;

    /// <summary>The member that leads in the newest term; null for none.</summary>
    public SimMember? Leader => Members.Where(member => member.Runs && member.Core.Progress.Leader == member.Id)
        .MaxBy(member => member.Core.Progress.Term);

    /// <summary>Runs a test once there is a leader, which comes first.</summary>
    public static void Run(Func<SimCluster, SimMember, SimMember, SimMember, Task> test) =>
        new SimCluster().Play(test);

    /// <summary>A cluster with the same ids as any other, which was founded later and has written some keys.</summary>
    public static SimCluster Twin()
    {
        var twin = new SimCluster();
        twin.Members.ForEach(member => member.CutPower());
        twin.Time.Run(async () =>
        {
            await twin.WaitAsync(600.123);
            twin.Members.ForEach(member => member.Server.Start());
            SimMember leader = await twin.SettleAsync();
            for (int i = 0; i < 100; i++)
            {
                await leader.Client.Kv.PutAsync($"k{i % 10}", "of the twin");
            }

            await twin.SettleAsync();
        });
        return twin;
    }

    /// <inheritdoc cref="Run"/>
    public void Play(Func<SimCluster, SimMember, SimMember, SimMember, Task> test) => Time.Run(async () =>
    {
        SimMember leader = await SettleAsync();
        SimMember[] others = [.. Members.Except([leader])];
        await test(this, leader, others[0], others[1]);
    });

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
            .All(member => member.Core.Progress == leader.Core.Progress && member.Core.IsVerified));
        return Leader!;
    }

    /// <summary>Starts a member that was added.</summary>
    public SimMember Join(ulong id)
    {
        Members.Add(new SimMember(this, id, []));
        return Members[^1];
    }

    /// <summary>Starts a member that is down with another folder, under the same id.</summary>
    /// <param name="member">Is replaced in <see cref="Members"/>.</param>
    /// <param name="folder">The files; none for a member that has lost its folder and founds the cluster again.</param>
    public SimMember StartWith(SimMember member, IReadOnlyDictionary<string, byte[]>? folder = null) =>
        Members[Members.IndexOf(member)] = new SimMember(this, member.Id, member.Founders, new SimDisk(folder));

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

        if (HidesHistory(from) || HidesHistory(to))
        {
            if (frame is PeerFrame.Diverged or PeerFrame.Digest)
            {
                return;
            }

            frame = frame is PeerFrame.Consensus consensus ? new PeerFrame.Consensus(consensus.Message) : frame;
        }

        var bytes = new ArrayBufferWriter<byte>();
        PeerCodec.Write(frame, bytes);
        int late = Random.NextDouble() < Loss ? Random.Next(2_000) : 0;
        After(1 + late, () => Members.Find(member => member.Id == to && member.Runs)?.Core
            .Receive(from, PeerCodec.Read(bytes.WrittenSpan[PeerCodec.PrefixBytes..])!));
    }
}
