using ActorOrchestrator;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Reactors.State;
using Google.Protobuf;

namespace Benchmarks.Core;

/// <summary>What the state holds in memory, counted by the collector.</summary>
internal static class MemoryRow
{
    private const int Keys = 200_000;
    private const int PageKeys = 20_000;
    private const int ValueBytes = 256;
    private const double Mega = 1_000_000;

    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/memory/");

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        await Task.Yield();
        double data = (double)Keys * (Store.Key(Prefix.Text, 0).Length + ValueBytes);
        double limit = ((2 * data) + (200.0 * Keys)) / Mega;
        byte[][] pages = [.. Enumerable.Range(0, Keys / PageKeys).Select(page => Page(page, seed))];
        long before = GC.GetTotalMemory(forceFullCollection: true);
        var state = new EtcdState(HandLoops.State(Prefix).Form, TimeProvider.System);
        double loading = Read(state, pages) - before;
        yield return new Figure("while it loads; peer: keys and values", loading / Mega, "MB") { Peer = data / Mega }
            .AtMost(limit);
        double loaded = GC.GetTotalMemory(forceFullCollection: true) - before;
        yield return new Figure("loaded; peer: keys and values", loaded / Mega, "MB") { Peer = data / Mega }
            .AtMost(limit);
        double again = Read(state, pages) - before;
        yield return new Figure("while all is read again; peer: keys and values", again / Mega, "MB")
        {
            Peer = data / Mega,
        }.AtMost(limit);
        GC.KeepAlive(state);
        GC.KeepAlive(pages);
    }

    /// <returns>The most that was in use after a page.</returns>
    private static double Read(EtcdState state, byte[][] pages)
    {
        double most = 0;
        state.BeginList();
        foreach (byte[] page in pages)
        {
            state.AddPage([.. RangeResponse.Parser.ParseFrom(page).Kvs.Select(KeyState.Of)]);
            most = Math.Max(most, GC.GetTotalMemory(forceFullCollection: true));
        }

        state.CompleteList(1);
        return Math.Max(most, GC.GetTotalMemory(forceFullCollection: true));
    }

    // As it comes from the network: what the client makes of it counts.
    private static byte[] Page(int page, int seed)
    {
        var random = new Random(seed + page);
        byte[] value = new byte[ValueBytes];
        var response = new RangeResponse();
        for (int i = 0; i < PageKeys; i++)
        {
            random.NextBytes(value);
            response.Kvs.Add(new KeyValue
            {
                Key = Store.Key(Prefix.Text, (page * PageKeys) + i),
                Value = ByteString.CopyFrom(value),
                CreateRevision = 1,
                ModRevision = 1,
                Version = 1,
            });
        }

        return response.ToByteArray();
    }
}
