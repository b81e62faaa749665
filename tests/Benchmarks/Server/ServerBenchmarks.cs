using System.Globalization;
using ActorOrchestrator.Etcd;

namespace Benchmarks.Server;

/// <summary>The embedded server beside a real etcd, on the same disk in the same minutes (etcd.md 26).</summary>
internal static class ServerBenchmarks
{
    private const int Rounds = 5;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan OneRound = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongRound = TimeSpan.FromSeconds(20);

    /// <summary>Runs the groups that are named, all if none is; with <c>one</c> member, with <c>three</c>, or with
    /// both.</summary>
    public static async Task<int> RunAsync(string[] names)
    {
        Load[] all = [.. KeyLoads.All, .. LeaseLoads.All, .. WatchLoads.All];
        string[] groups = [.. all.Select(load => load.Group).Distinct(StringComparer.Ordinal), "members"];
        string[] sizes = ["one", "three"], known = [.. groups, .. sizes];
        if (names.Except(known, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            await Console.Error.WriteLineAsync($"Unknown row '{unknown}': type some of {string.Join(", ", known)}.")
                .ConfigureAwait(false);
            return 2;
        }

        string? given = Environment.GetEnvironmentVariable("AO_SEED");
        int seed = given is null ? Environment.ProcessId : int.Parse(given, CultureInfo.InvariantCulture);
        Load[] loads = [.. all.Where(load => IsWanted(load.Group, groups))];
        if (IsWanted("one", sizes))
        {
            await CompareAsync(loads, members: 1, seed).ConfigureAwait(false);
        }

        if (IsWanted("three", sizes))
        {
            await CompareAsync([.. loads.Select(load => load with { Must = 1.0, Aim = 1.3 })], members: 3, seed)
                .ConfigureAwait(false);
            await (IsWanted("members", groups) ? MemberRows.RunAsync() : Task.CompletedTask).ConfigureAwait(false);
        }

        return 0;

        bool IsWanted(string name, string[] among) =>
            names.Contains(name, StringComparer.Ordinal) || !names.Intersect(among, StringComparer.Ordinal).Any();
    }

    private static async Task CompareAsync(Load[] loads, int members, int seed)
    {
        foreach ((int turn, IGrouping<Load?, Load> together) in loads.GroupBy(load => load.IsHeavy ? load : null)
            .Index())
        {
            await using Target real = await Target.RealAsync(members).ConfigureAwait(false);
            await using Target ours = await Target.OursAsync(members).ConfigureAwait(false);
            if (turn == 0)
            {
                string version = (await real.Connection(0).Maintenance.StatusAsync().ConfigureAwait(false)).Version;
                Console.WriteLine($"{EtcdDefaults.Clock.GetUtcNow():yyyy-MM-dd HH:mm} UTC, peer: etcd {version}, "
                    + $"members: {members}, {Environment.ProcessorCount} processors shared with the load, seed {seed}");
                Console.WriteLine($"  {"",-48}{"ours/s",10}{"etcd/s",10}{"ratio",7}{"must",6}{"aim",5}{"",4}"
                    + $"{"p50",8}{"p99",8}{"etcd's",8}{"p99 ms",8}");
            }

            foreach (Load load in together)
            {
                await CompareAsync(load, real, ours, seed).ConfigureAwait(false);
            }
        }
    }

    // In turn, so that what else the machine does meets both; what compiles is done before.
    private static async Task CompareAsync(Load load, Target real, Target ours, int seed)
    {
        Func<int, Task<int>> ofReal = await load.Prepare(real, seed).ConfigureAwait(false);
        Func<int, Task<int>> ofOurs = await load.Prepare(ours, seed).ConfigureAwait(false);
        await Burst.MeasureAsync(load.Clients, WarmUp / 4, ofReal).ConfigureAwait(false);
        await Burst.MeasureAsync(load.Clients, WarmUp, ofOurs).ConfigureAwait(false);

        // A large store has pauses, of snapshots and of the garbage collector, that short rounds would leave out.
        TimeSpan time = load.IsHeavy ? LongRound : OneRound;
        List<Burst> reals = [], own = [];
        for (int round = 0; round < (load.IsHeavy ? 1 : Rounds); round++)
        {
            reals.Add(await Burst.MeasureAsync(load.Clients, time, ofReal).ConfigureAwait(false));
            own.Add(await Burst.MeasureAsync(load.Clients, time, ofOurs).ConfigureAwait(false));
        }

        (Burst peer, Burst here) = (Burst.Median(reals), Burst.Median(own));
        double ratio = here.Rate / peer.Rate;
        string met = ratio >= load.Aim ? "aim" : ratio >= load.Must ? "yes" : "NO";
        Console.WriteLine($"  {load.What,-48}{here.Rate,10:N0}{peer.Rate,10:N0}{ratio,7:N2}{load.Must,6}{load.Aim,5}"
            + $"{met,4}{here.P50,8:N2}{here.P99,8:N2}{peer.P50,8:N2}{peer.P99,8:N2}");
    }
}
