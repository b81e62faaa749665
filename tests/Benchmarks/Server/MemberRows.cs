using System.Diagnostics;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Core;
using Benchmarks.Etcd;
using Google.Protobuf;

namespace Benchmarks.Server;

/// <summary>What it costs a cluster of three when a member dies and returns.</summary>
internal static class MemberRows
{
    private const int Writers = 32;
    private const int Missed = 50_000;

    private static readonly ByteString Value = ByteString.CopyFrom(new byte[10 << 10]);

    public static async Task RunAsync()
    {
        Measured real = await MeasureAsync(Target.RealAsync).ConfigureAwait(false);
        Measured ours = await MeasureAsync(Target.OursAsync).ConfigureAwait(false);
        Console.WriteLine(Figure.Heading);
        Console.WriteLine(
            new Figure($"follower catches up {Missed:N0} entries of 10 KiB", ours.CatchUp, "s") { Peer = real.CatchUp }
                .AtMost(real.CatchUp));
        Console.WriteLine(new Figure("writes in that time", ours.During, "1/s") { Peer = real.During }
            .AtLeast(ours.Before / 2));
        Console.WriteLine(new Figure("writes before, while it was down", ours.Before, "1/s") { Peer = real.Before }
            .AtLeast(real.Before));
        Console.WriteLine(new Figure("leader killed, until the next write", ours.Failover, "s") { Peer = real.Failover }
            .AtMost(2.5));
    }

    private static async Task<Measured> MeasureAsync(Func<int, Task<Target>> start)
    {
        await using Target target = await start(3).ConfigureAwait(false);
        EtcdProcess follower = target.Members[2];
        follower.Kill();
        long left = Missed;
        double before = await WriteAsync(target, () => Interlocked.Decrement(ref left) >= 0).ConfigureAwait(false);

        long restarted = Stopwatch.GetTimestamp();
        follower.Restart();
        Task ready = follower.ReadyAsync();
        double during = await WriteAsync(target, () => !ready.IsCompleted).ConfigureAwait(false);
        await ready.ConfigureAwait(false);
        double catchUp = Stopwatch.GetElapsedTime(restarted).TotalSeconds;
        return new Measured(before, during, catchUp, await FailOverAsync(target).ConfigureAwait(false));
    }

    /// <returns>Writes a second.</returns>
    private static async Task<double> WriteAsync(Target target, Func<bool> isWanted)
    {
        long start = Stopwatch.GetTimestamp(), writes = 0;
        await Task.WhenAll(Enumerable.Range(0, Writers).Select(writer => Task.Run(async () =>
        {
            var put = new PutRequest { Key = ByteString.CopyFromUtf8($"writer/{writer}"), Value = Value };
            while (isWanted())
            {
                await target.Connection(0).Kv.PutAsync(put).ConfigureAwait(false);
                Interlocked.Increment(ref writes);
            }
        }))).ConfigureAwait(false);
        return writes / Stopwatch.GetElapsedTime(start).TotalSeconds;
    }

    // With a short deadline: etcd lets a write that went to the dead leader wait for its own timeout.
    private static async Task<double> FailOverAsync(Target target)
    {
        StatusResponse[] states = await Task.WhenAll(target.Members.Select(member => member.ReadyAsync()))
            .ConfigureAwait(false);
        int leader = Array.FindIndex(states, state => state.Leader == state.Header.MemberId);
        var brief = new CallOptions { Deadline = TimeSpan.FromMilliseconds(200) };
        target.Members[leader].Kill();
        for (long killed = Stopwatch.GetTimestamp(); ;)
        {
            try
            {
                await target.Connection(leader + 1).Kv.PutAsync("after", "", options: brief).ConfigureAwait(false);
                return Stopwatch.GetElapsedTime(killed).TotalSeconds;
            }
            catch (EtcdException) when (Stopwatch.GetElapsedTime(killed).TotalMinutes < 1)
            {
                // There is no leader yet.
            }
        }
    }

    private sealed record Measured(double Before, double During, double CatchUp, double Failover);
}
