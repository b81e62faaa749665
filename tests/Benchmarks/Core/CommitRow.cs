using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using Benchmarks.Etcd;

namespace Benchmarks.Core;

/// <summary>One reactor that increments: each tick sees the commit of the one before.</summary>
internal static class CommitRow
{
    private const int Commits = 200;
    private const int WarmUp = 5_000;
    private const int Most = 7;
    private const int OtherKeys = 200_000;
    private const int Groups = 1_000;
    private const int GroupTicks = 10;

    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/commit/");
    private static readonly KeyFamily<int, long> Numbers =
        KeySchema.Under(Prefix).Table<int, long>("n/{id}", Codec.Int64);

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        await using EtcdClient client = etcd.Client();
        var raw = new RawWriter(client);
        (double plain, double full, double watched, double ours) =
            await CompareAsync(client, raw, seed).ConfigureAwait(false);
        yield return new Figure("commits of one key; peer: bare transactions", ours, "1/s") { Peer = plain };
        yield return new Figure("commits of one key; peer: the same requests, bare", ours, "1/s") { Peer = full };
        yield return new Figure("commits of one key; peer: the same, and a watch", ours, "1/s") { Peer = watched };
        yield return new Figure("bare, with fence, marker and reads; peer: without", full, "1/s") { Peer = plain }
            .AtLeast(plain / 1.15);

        await foreach (Figure figure in ManyAsync(etcd, client, raw, seed).ConfigureAwait(false))
        {
            yield return figure;
        }

        await Store.FillAsync(client, Prefix.Text + "other/", OtherKeys, 256, seed).ConfigureAwait(false);
        (plain, _, _, double among) = await CompareAsync(client, raw, seed).ConfigureAwait(false);
        yield return new Figure($"beside {OtherKeys:N0} keys; peer: bare transactions", among, "1/s") { Peer = plain };
        yield return new Figure($"beside {OtherKeys:N0} keys; peer: without them", among, "1/s") { Peer = ours };
    }

    // In turn, so that what else the machine does meets all of them.
    private static async Task<(double Plain, double Full, double Watched, double Ours)> CompareAsync(
        EtcdClient client, RawWriter raw, int seed)
    {
        var counter = new Counter(groups: 1);
        await using var live = new Live("commit", client, seed, o => o.AddReactor(
            "count", Prefix, () => new Ticks(counter.Tick), configure: Ticks.Unlimited));
        live.Start();

        // The runtime compiles hot code twice more, in the background: that is not what is compared.
        await raw.WatchedAsync(WarmUp).ConfigureAwait(false);
        await counter.RunAsync(live, WarmUp).ConfigureAwait(false);
        double[] medians = await Rounds.MediansAsync(Most * 5, async () =>
        [
            await Rounds.RateAsync(Commits, () => raw.PlainAsync(Commits)).ConfigureAwait(false),
            await Rounds.RateAsync(Commits, () => raw.FullAsync(Commits)).ConfigureAwait(false),
            await Rounds.RateAsync(Commits, () => raw.WatchedAsync(Commits)).ConfigureAwait(false),
            await Rounds.RateAsync(Commits, () => counter.RunAsync(live, Commits)).ConfigureAwait(false),
        ]).ConfigureAwait(false);
        return (medians[0], medians[1], medians[2], medians[3]);
    }

    private static async IAsyncEnumerable<Figure> ManyAsync(
        EtcdProcess etcd, EtcdClient client, RawWriter raw, int seed)
    {
        const int KeysMax = 126;
        var counter = new Counter(Groups);
        await using var live = new Live("many", client, seed, o => o.AddReactor(
            "count", Prefix, () => new Ticks(counter.Tick), configure: Ticks.Unlimited));
        live.Start();
        const int Txns = GroupTicks * Groups / KeysMax;
        double[] medians = await Rounds.MediansAsync(Most, async () =>
        {
            double bare = await Rounds.RateAsync(Txns * KeysMax, () => raw.WideAsync(Txns, KeysMax))
                .ConfigureAwait(false);
            double txns = await TxnsAsync(etcd).ConfigureAwait(false);
            double ours = await Rounds.RateAsync(GroupTicks * Groups, () => counter.RunAsync(live, GroupTicks))
                .ConfigureAwait(false);
            return [ours, bare, await TxnsAsync(etcd).ConfigureAwait(false) - txns];
        }).ConfigureAwait(false);

        yield return new Figure(
            $"{Groups:N0} groups a tick; peer: bare, {KeysMax} at a time", medians[0], "1/s")
        {
            Peer = medians[1],
        }.AtLeast(10_000);
        yield return new Figure($"{Groups:N0} groups a tick: transactions", medians[2] / GroupTicks, "").AtMost(9);
    }

    private static Task<double> TxnsAsync(EtcdProcess etcd) =>
        Store.CountAsync(etcd, "grpc_server_handled_total", "Txn");

    /// <summary>Increments a number in each group, as many ticks as it is told.</summary>
    private sealed class Counter(int groups)
    {
        private readonly ImmutableArray<PatchGroup> _groups = [.. Enumerable.Range(0, groups).Select(i =>
            PatchGroup.Named($"add-{i}").Mutate(Numbers, i, old => Patch.Set(old.OrElse(0) + 1)))];
        private TaskCompletionSource _done = new();
        private int _left;

        public async Task RunAsync(Live live, int ticks)
        {
            _done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            while (await live.Own.AskAsync(new OrchestratorProtocol.SendInput(ticks)).ConfigureAwait(false)
                is not OrchestratorProtocol.InputAccepted)
            {
                // It does not lead yet.
                await Task.Delay(TimeSpan.FromMilliseconds(20), EtcdDefaults.Clock).ConfigureAwait(false);
            }

            await _done.Task.ConfigureAwait(false);
        }

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            foreach (SettledGroup settled in context.Settled)
            {
                if (settled.Outcome is not GroupOutcome.Committed)
                {
                    _done.TrySetException(new InvalidOperationException($"{settled}"));
                }
            }

            _left += context.Inputs.OfType<int>().Sum();
            if (_left == 0)
            {
                _done.TrySetResult();
                return TickResult.Nothing;
            }

            _left--;
            return new TickResult.Continue(_groups);
        }
    }
}
