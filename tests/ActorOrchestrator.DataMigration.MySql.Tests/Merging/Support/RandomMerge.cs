using ActorOrchestrator.DataMigration.MySql.Tests.Differential;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

/// <summary>Three shards run one random history at random distances, under a task whose hosts are killed.</summary>
internal sealed class RandomMerge(MergeCluster cluster, Random random, bool isOptimistic)
{
    private const int HistoryLength = 16;
    private const int FirstVersion = 3;
    private const int MaxRepairs = 30;
    private const int LooksBeforeCopy = 4;

    private static readonly string[][] Layouts = [["a", "b", "c"], ["a", "b", "c"], ["a", "a", "c"], ["a", "c", "c"]];
    private static readonly string[] Options =
        ["", "follow-shards: true\nauto-recopy: true", "follow-shards: false", "auto-recopy: true"];

    private static readonly TimeSpan Glance = TimeSpan.FromSeconds(1.5);

    private int _repairs;
    private int _comparisons;
    private int _vainLooks;
    private AppShard[] _shards = [];

    /// <summary>The version that the task is known to have passed on all its shards.</summary>
    private int _reached = FirstVersion;

    /// <returns>What the run has needed, in one line.</returns>
    public static async Task<string> RunAsync(SourceServers servers, string mode, int seed)
    {
        var random = new Random(seed);
        string option = Options[seed % Options.Length];
        long before = await CountEmptiedAsync(servers.Target);
        string result = "";
        long began = TimeProvider.System.GetTimestamp();
        await MergeCluster.RunAsync(servers, random.Pick(Layouts), async cluster =>
        {
            var run = new RandomMerge(cluster, random, mode is "optimistic");
            await run.PlayAsync($"shard-mode: {mode}\n{option}");
            result = $"{run._comparisons} comparisons, {run._repairs} orders of an operator";
        });
        long emptied = await CountEmptiedAsync(servers.Target) - before;
        return $"{mode} {seed} [{option.ReplaceLineEndings(", ")}]: {result}, {emptied} tables emptied, "
            + $"{TimeProvider.System.GetElapsedTime(began).TotalSeconds:F0} s";
    }

    private static async Task<long> CountEmptiedAsync(LocalServer target) =>
        (await target.QueryAsync("SHOW GLOBAL STATUS WHERE Variable_name IN ('Com_truncate', 'Com_drop_table')"))
        .Sum(row => long.Parse(row[1]!, provider: null));

    private async Task PlayAsync(string settings)
    {
        List<AppStep> history = AppHistory.Create(random, HistoryLength);
        _shards = [.. Enumerable.Range(0, 3).Select(number => new AppShard(cluster, number, history, random))];

        // The last shard is like the others, or has no table yet, or its source joins at any step.
        int start = random.Next(3);
        foreach (AppShard shard in start is 1 ? _shards[..2] : _shards)
        {
            await shard.UpgradeAsync(FirstVersion);
            await shard.WriteAsync(8);
        }

        int joinsIn = start is 2 ? random.Next(1, 12) : 0;
        await cluster.StartAsync(settings, sources: joinsIn > 0 ? ["a"] : []);
        while (!Array.TrueForAll(_shards, shard => shard.IsDone))
        {
            await MoveAsync();
            joinsIn -= joinsIn is 1 && LooksOlderThanItIs(history) ? 0 : 1;
            if (joinsIn is 0)
            {
                await cluster.StartAsync(settings);
            }
        }

        if (joinsIn > 0)
        {
            await SettleAsync();
            await cluster.StartAsync(settings);
        }

        await SettleAsync();

        // Now cascades and keys have to work.
        foreach (AppShard shard in _shards)
        {
            await shard.WriteAsync(20);
        }

        await SettleAsync();
    }

    /// <summary>Whether a shard has returned to a definition that another one has yet to leave, or has passed a
    /// statement that changes nothing. The binlog of a source that joins now does not tell, so an operator would have
    /// to end the lock.</summary>
    private bool LooksOlderThanItIs(List<AppStep> history) => _shards[1..].Any(shard =>
        Enumerable.Range(_reached, Math.Max(0, shard.Version - _reached)).Any(step =>
            history[step - 1].Tables.Except(history[step].Tables, ReferenceEqualityComparer.Instance).Cast<AppTable>()
                .Any(left => history[shard.Version - 1].Tables.Concat(history[step].Tables)
                    .Any(later => later.Definition.Is(left.Definition)))));

    private async Task MoveAsync()
    {
        AppShard shard = random.Pick([.. _shards.Where(one => !one.IsDone)]);
        await shard.UpgradeAsync(random.Pick(1, 1, 2, 3, 8));
        await random.Pick(_shards).WriteAsync(3);
        switch (random.Next(10))
        {
            case 0:
                await Task.Delay(random.Next(400));
                await cluster.KillAsync(random.Pick("one", "two"), losesFiles: random.Chance(50));
                break;
            case < 3:
                await LookAsync();
                break;
            case < 5:
                // A release reaches all shards.
                int version = _shards.Max(one => one.Version);
                foreach (AppShard behind in _shards.Where(_ => version - _shards.Min(one => one.Version) < 4).ToArray())
                {
                    await behind.UpgradeAsync(version - behind.Version);
                }

                await LookAsync();
                break;
            case < 7:
                await Task.Delay(300);
                break;
            default:
                break;
        }
    }

    private async Task<bool> LookAsync(bool isLevel = false)
    {
        if (await cluster.TryCatchUpAsync(Glance))
        {
            cluster.Log.Add("-- has caught up");
            await cluster.AssertMergedAsync(isLevel, mayBeWider: isOptimistic);
            _comparisons++;
            _vainLooks = 0;
            _reached = _shards.Take(cluster.Shards.Count()).Min(shard => shard.Version);
            return true;
        }

        _vainLooks += isLevel ? 1 : 0;
        if (await cluster.TryRepairAsync() || (_vainLooks >= LooksBeforeCopy && await cluster.TryEndWaitAsync()))
        {
            (_repairs, _vainLooks) = (_repairs + 1, 0);
        }

        Assert.InRange(_repairs, 0, MaxRepairs);
        return false;
    }

    private async Task SettleAsync()
    {
        await RealTime.UntilAsync(() => LookAsync(isLevel: true), () => "The task does not catch up.");
        await RealTime.UntilAsync(
            async () => (await cluster.Client.ReadAsync(default)).Locks.IsEmpty, () => "A lock is left.");
    }
}
