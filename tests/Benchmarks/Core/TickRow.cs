using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;

namespace Benchmarks.Core;

/// <summary>What a tick costs without the user's code: state, gate, snapshot, reactor and the way back.</summary>
internal static class TickRow
{
    private const int Keys = 200_000;
    private const int FewKeys = 2_000;
    private const int Groups = 10_000;
    private const int Most = 9;

    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/tick/");

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        var nowhere = new EtcdEndpoint("nowhere", 1, Tls: false);
        await using var etcd = new EtcdClient(new EtcdClientOptions { Endpoints = { nowhere } }, new SilentTransport());
        var large = new HandTree(Prefix, Keys, seed);
        var small = new HandTree(Prefix, FewKeys, seed);
        (int, int, double)[] all = [(0, 2_000, 20), (100, 200, 500), (10_000, 4, 40_000)];
        foreach ((int changes, int times, double limit) in all)
        {
            (double time, double bytes) = Measure(large, changes, times);
            (double fewTime, _) = Measure(small, changes, times);
            string what = changes == 0 ? "no change" : $"{changes:N0} changes";
            yield return new Figure($"{what}; peer: with {FewKeys:N0} keys", time, "us") { Peer = fewTime }
                .AtMost(limit);
            Figure memory = new($"{what}: allocated", bytes, "B");
            yield return changes == 0 ? memory.AtMost(2048) : memory;
        }

        yield return new Figure($"{Groups:N0} patches evaluated in one attempt", Evaluate(etcd), "ms").AtMost(30);
    }

    private static (double Micros, double Bytes) Measure(HandTree tree, int changes, int times)
    {
        double[] medians = Rounds.Medians(Most, () =>
        {
            int before = tree.Ticks;
            TimeSpan took = TimeSpan.Zero;
            long bytes = 0;
            for (int i = 0; i < times; i++)
            {
                // Events have just come from the network when a tree takes them.
                ILocalMessage news = changes == 0 ? new OrchestratorProtocol.TickNow() : tree.Changes(changes);
                long allocated = GC.GetAllocatedBytesForCurrentThread();
                TimeSpan start = Figure.Cpu;
                tree.Take(news);
                took += Figure.Cpu - start;
                bytes += GC.GetAllocatedBytesForCurrentThread() - allocated;
            }

            return tree.Ticks == before + times
                ? [took.TotalMicroseconds / times, (double)bytes / times]
                : throw new InvalidOperationException($"{tree.Ticks - before} ticks instead of {times}.");
        });
        return (medians[0], medians[1]);
    }

    // One key for each group; the first transaction is packed and sent, and nobody answers.
    private static double Evaluate(IEtcdClient etcd)
    {
        var schema = KeySchema.Under(Prefix);
        KeyFamily<int, long> numbers = schema.Table<int, long>("{id}", Codec.Int64);
        StateSpec spec = HandLoops.State(Prefix);
        var commits = new TxnSpec(spec.Tree, spec.Permit, etcd, TimeSpan.FromSeconds(10), "1", HandLoops.Nobody);
        var state = new EtcdState(spec.Form, spec.Tree.Time);
        state.BeginList();
        state.AddPage([.. Enumerable.Range(0, Groups).Select(i => numbers.At(i).Key).Order().Select(key =>
            new KeyState(key, Google.Protobuf.ByteString.CopyFromUtf8("41"), 1, 1))]);
        state.CompleteList(1);
        return Rounds.Medians(Most, () =>
        {
            ImmutableArray<PatchGroup> groups = [.. Enumerable.Range(0, Groups).Select(i =>
                PatchGroup.Named($"add-{i}").Mutate(numbers, i, old => Patch.Set(old.OrElse(0) + 1)))];
            var loops = new HandLoops();
            HandLoops.Carrier txn = loops.Add(commits.Make);
            txn.Tell(new TxnProtocol.Commit(1, TxnProtocol.Base.Of(state), groups), HandLoops.Nobody);
            GC.Collect();
            TimeSpan start = Figure.Cpu;
            loops.Run();
            return [(Figure.Cpu - start).TotalMilliseconds];
        })[0];
    }
}
