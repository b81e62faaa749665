using System.Diagnostics;
using Benchmarks.Core;

namespace Benchmarks.Jobs;

/// <summary>What three processes cost while their jobs have nothing to do. All sides are measured at once.</summary>
internal static class IdleJobsRow
{
    // Until the runtime has done compiling.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    public static async IAsyncEnumerable<Figure> RunAsync()
    {
        using Service cluster = await Service.StartAsync(Runner.AkkaCluster);
        using Service own = await Service.StartAsync(Runner.Orchestrator);
        using Service inAkka = await Service.StartAsync(Runner.OrchestratorInAkka);
        await Task.Delay(Settling);
        (double Cpu, double Megabytes)[] all = await Task.WhenAll(
            MeasureAsync(ProcessesOf(cluster)), MeasureAsync(ProcessesOf(own)), MeasureAsync([own.Etcd!.Id]),
            MeasureAsync(ProcessesOf(inAkka)));
        var (peer, ours, etcd, hosted) = (all[0], all[1], all[2], all[3]);

        yield return new Figure("CPU of the three and etcd", ours.Cpu, "% of core").AheadOf(peer.Cpu);
        yield return new Figure("  etcd's share", etcd.Cpu, "% of core");
        yield return new Figure("  all four, in the application's actor system", hosted.Cpu, "% of core")
            .AheadOf(peer.Cpu);
        yield return new Figure("working set of the three and etcd", ours.Megabytes, "MB").AheadOf(peer.Megabytes);
        yield return new Figure("  etcd's share", etcd.Megabytes, "MB");
        yield return new Figure("  all four, in the application's actor system", hosted.Megabytes, "MB")
            .AheadOf(peer.Megabytes);
    }

    private static int[] ProcessesOf(Service service)
    {
        int[] members = [.. service.Members.Select(member => member.Id)];
        return service.Etcd is { } etcd ? [.. members, etcd.Id] : members;
    }

    private static async Task<(double Cpu, double Megabytes)> MeasureAsync(int[] processIds)
    {
        var before = Usage.Of(processIds);
        long start = Stopwatch.GetTimestamp();
        await Task.Delay(Window);
        var after = Usage.Of(processIds);
        double seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
        return (100 * (after.CpuSeconds - before.CpuSeconds) / seconds, after.Megabytes);
    }
}
