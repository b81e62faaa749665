using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Jobs;

/// <summary>How long jobs and the singleton run nowhere when their process ends.</summary>
internal static class PauseRows
{
    private const int Kills = 3;
    private const double HandOverMilliseconds = 1000;

    // Each has new processes, so that all start alike.
    private static readonly bool[] StopsLeader = [true, false, true];

    // For the peer to spread what it remembers, and for the runtime to compile what the start has used.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Ttl = new OrchestratorOptions().SessionTtl;

    public static async IAsyncEnumerable<Figure> HandOverAsync()
    {
        List<Round> ours = [];
        List<Round> peers = [];
        foreach (bool stopsLeader in StopsLeader)
        {
            ours.Add(await StopAsync(Runner.Orchestrator, stopsLeader));
            peers.Add(await StopAsync(Runner.AkkaCluster, stopsLeader));
        }

        double start = Figure.Median(peers.Select(round => round.Start));
        yield return new Figure("until 1,000 jobs run", Figure.Median(ours.Select(round => round.Start)), "s")
            .AheadOf(start);
        yield return Pause("a follower stops: median pause of a job", all => Figure.Median(JobPauses(all, false)));
        yield return Pause("  the longest", all => JobPauses(all, false).Max());
        yield return Pause("the leader stops: median pause of a job", all => Figure.Median(JobPauses(all, true)));
        yield return Pause("  the longest", all => JobPauses(all, true).Max());
        yield return new Figure("  longest pause of the singleton", LeaderPause(ours), "ms")
        {
            Peer = LeaderPause(peers),
        };
        yield return new Figure("from the signal until all run elsewhere, longest", ours.Max(round => round.All), "s")
        {
            Peer = peers.Max(round => round.All),
        };

        Figure Pause(string what, Func<List<Round>, double> of) =>
            new Figure(what, 1000 * of(ours), "ms").AtMost(HandOverMilliseconds).AheadOf(1000 * of(peers));

        static double LeaderPause(List<Round> all) => 1000 * (all.Max(round => round.Leader) ?? 0);

        static IEnumerable<double> JobPauses(List<Round> all, bool ofLeader) =>
            all.Where(round => round.Leader.HasValue == ofLeader).SelectMany(round => round.Jobs);
    }

    public static async IAsyncEnumerable<Figure> KillAsync()
    {
        // The peer only waits for most of a minute, in which ours is killed several times.
        using Service cluster = await Service.StartAsync(Runner.AkkaCluster);
        await Task.Delay(Settling);
        Task<Round> waiting = KillLeaderAsync(cluster);
        List<Round> ours = [];
        for (int i = 0; i < Kills; i++)
        {
            // What is left of the lease depends on the last keep-alive, and one is sent in each third of the TTL.
            using Service service = await Service.StartAsync(Runner.Orchestrator);
            await Task.Delay(Ttl / 3 * i / Kills);
            ours.Add(await KillLeaderAsync(service));
        }

        Round peer = await waiting;
        double[] jobs = [.. ours.SelectMany(round => round.Jobs)];
        yield return Pause("median pause of a job", Figure.Median(jobs), Figure.Median(peer.Jobs));
        yield return Pause("  the longest", jobs.Max(), peer.Jobs.Max());
        yield return Pause("longest pause of the singleton", ours.Max(one => one.Leader) ?? 0, peer.Leader ?? 0);

        static Figure Pause(string what, double value, double peer) =>
            new Figure(what, value, "s").AtMost(Ttl.TotalSeconds + 1).AheadOf(peer);
    }

    private static async Task<Round> StopAsync(Runner runner, bool stopsLeader)
    {
        using Service service = await Service.StartAsync(runner);
        await Task.Delay(Settling);
        MemberProcess victim = stopsLeader ? service.Leader : service.Follower;
        return await PausesAsync(
            service, victim, () => Signals.Send(victim.Id, Signals.Terminate),
            id => service.Witness.StoppedAsync(id, victim.Name));
    }

    private static Task<Round> KillLeaderAsync(Service service)
    {
        MemberProcess victim = service.Leader;
        Task<long> now = Task.FromResult(Stopwatch.GetTimestamp());
        return PausesAsync(service, victim, victim.Kill, _ => now);
    }

    private static async Task<Round> PausesAsync(
        Service service, MemberProcess victim, Action end, Func<string, Task<long>> stopped)
    {
        string[] ids = service.JobsOf(victim);
        bool isLeader = victim == service.Leader;
        long signalled = Stopwatch.GetTimestamp();
        long last = signalled;
        end();
        List<double> jobs = [];
        foreach (string id in ids)
        {
            jobs.Add(await PauseAsync(id));
        }

        double? leader = isLeader ? await PauseAsync(IMember.Leader) : null;
        return new Round(service.StartSeconds, jobs, leader, Stopwatch.GetElapsedTime(signalled, last).TotalSeconds);

        async Task<double> PauseAsync(string id)
        {
            long started = await service.Witness.StartedAsync(id, notOn: victim.Name);
            last = Math.Max(last, started);
            return Stopwatch.GetElapsedTime(await stopped(id), started).TotalSeconds;
        }
    }

    /// <param name="Start">Seconds until all jobs ran at first.</param>
    /// <param name="Jobs">Seconds of each pause.</param>
    /// <param name="Leader">The same of the singleton; null if a follower has ended.</param>
    /// <param name="All">Seconds from the signal until the last one ran again.</param>
    private sealed record Round(double Start, List<double> Jobs, double? Leader, double All);
}
