using System.Diagnostics;
using ActorOrchestrator.Etcd;
using Benchmarks.Core;
using Benchmarks.Etcd;

namespace Benchmarks.Jobs;

/// <summary>Whether ten times the jobs cost about ten times as much, and nothing once they run.</summary>
internal static class StartRow
{
    private const int Members = 10;
    private const int Few = 1_000;
    private const int Many = 10_000;
    private const int Repeats = 3;
    private const double MaxFactor = 12;

    // Longer than a session's TTL.
    private static readonly TimeSpan Idling = TimeSpan.FromSeconds(11);

    public static async IAsyncEnumerable<Figure> RunAsync()
    {
        // The first round is not compared: compiling would count for the few jobs, and flatter the ratio.
        Round first = await MeasureAsync(Many, Idling);
        List<Round> few = [];
        List<Round> many = [];
        for (int i = 0; i < Repeats; i++)
        {
            few.Add(await MeasureAsync(Few, TimeSpan.Zero));
            many.Add(await MeasureAsync(Many, TimeSpan.Zero));
        }

        yield return Compare("until all run", "s", round => round.Seconds);
        yield return Compare("processor time of the members and etcd", "s", round => round.Cpu);
        yield return Compare("  etcd's share", "s", round => round.EtcdCpu);
        yield return Compare("growth of the members' heap", "MB", round => round.Heap);
        yield return Compare("keys written", "", round => round.Puts);
        yield return new Figure($"revisions in {Idling.TotalSeconds} idle seconds", first.IdleRevisions, "").AtMost(0);

        Figure Compare(string what, string unit, Func<Round, double> of)
        {
            double peer = Figure.Median(few.Select(of));
            return new Figure(what, Figure.Median(many.Select(of)), unit) { Peer = peer }.AtMost(MaxFactor * peer);
        }
    }

    private static async Task<Round> MeasureAsync(int jobs, TimeSpan idling)
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync();
        await using EtcdClient client = etcd.Client();
        var witness = new Witness();
        OurMember[] members =
        [
            .. Enumerable.Range(0, Members).Select(i => $"m{i}").Select(name => new OurMember(
                Runner.Orchestrator, name, $"{etcd.Endpoint}",
                (id, isRunning) => witness.Add(name, id, isRunning, Stopwatch.GetTimestamp()))),
        ];
        try
        {
            await Task.WhenAll(members.Select(member => member.StartAsync()));
            await Task.WhenAll(members.Select(member => member.ProbeAsync()));
            double puts = await PutsAsync();
            long heap = GC.GetTotalMemory(forceFullCollection: true);
            (TimeSpan cpu, double etcdCpu) = (Figure.Cpu, Usage.Of(etcd.Id).CpuSeconds);
            long start = Stopwatch.GetTimestamp();

            await members[^1].PutAsync(jobs);
            long end = await witness.AllStartedAsync(jobs);

            (cpu, etcdCpu) = (Figure.Cpu - cpu, Usage.Of(etcd.Id).CpuSeconds - etcdCpu);
            heap = GC.GetTotalMemory(forceFullCollection: true) - heap;
            await Task.Delay(idling); // The leader's next summary still reports the start.
            long revision = await RevisionAsync();
            await Task.Delay(idling);
            return new Round(
                Stopwatch.GetElapsedTime(start, end).TotalSeconds, cpu.TotalSeconds + etcdCpu, etcdCpu, heap / 1e6,
                await PutsAsync() - puts, await RevisionAsync() - revision);
        }
        finally
        {
            await Task.WhenAll(members.Select(member => member.Host.StopAsync()));
            Array.ForEach(members, member => member.Host.Dispose());
        }

        Task<double> PutsAsync() => Store.CountAsync(etcd, "etcd_mvcc_put_total");

        async Task<long> RevisionAsync() => (await client.Maintenance.StatusAsync()).Header.Revision;
    }

    private sealed record Round(
        double Seconds, double Cpu, double EtcdCpu, double Heap, double Puts, long IdleRevisions);
}
