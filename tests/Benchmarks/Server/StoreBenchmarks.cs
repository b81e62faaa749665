using System.Buffers;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer.Mvcc;
using Benchmarks.Core;
using Google.Protobuf;

namespace Benchmarks.Server;

/// <summary>The server's store by itself, in processor time: what no part of the server around it can better.</summary>
internal static class StoreBenchmarks
{
    private const int Keys = 100_000;
    private const int ListLength = 10_000;
    private const int ValueBytes = 100;

    // As many writes share a publication as a group commit of many clients has.
    private const int Batch = 100;

    private static readonly ByteString Zero = ByteString.CopyFrom(0);

    public static async Task RunAsync()
    {
        // The order is mixed, and always the same.
        PutRequest[] puts = [.. Enumerable.Range(0, Keys).Select(i => new PutRequest
        {
            Key = ByteString.CopyFromUtf8($"/bench/{i * 7919L % Keys:D8}"),
            Value = ByteString.CopyFrom(new byte[ValueBytes]),
        })];
        long before = GC.GetTotalMemory(forceFullCollection: true);
        var store = new MvccStore(new NoLeases());
        Write(store, puts, Batch);
        double weight = (double)(GC.GetTotalMemory(forceFullCollection: true) - before) / Keys;

        var output = new ArrayBufferWriter<byte>();
        var everything = new RangeRequest { Key = Zero, RangeEnd = Zero, Limit = ListLength };
        var count = new RangeRequest { Key = puts[0].Key, RangeEnd = puts[^1].Key, CountOnly = true };
        double[] seconds = Rounds.Medians(9, () =>
        [
            Seconds(1, () => Write(store, puts, Batch)),
            Seconds(50, () => List(store.View, everything, output)),
            Seconds(1000, () => store.View.Range(count)),
        ]);
        Console.WriteLine(Figure.Heading);
        Console.WriteLine(new Figure("put, one thread, 100,000 keys", Keys / seconds[0], "/s").AtLeast(500_000));
        Console.WriteLine(new Figure("list of 10,000 keys, encoded", seconds[1] * 1e6, "µs").AtMost(1000));
        Console.WriteLine(new Figure("count of a range", seconds[2] * 1e6, "µs").AtMost(10));
        Console.WriteLine(new Figure("memory per key besides key and value (M10)",
            weight - ValueBytes - puts[0].Key.Length, "B").AtMost(180));
        await PutAllocations.RunAsync(puts).ConfigureAwait(false);
    }

    /// <summary>Puts, and then forgets what they have replaced.</summary>
    /// <param name="store">Where to.</param>
    /// <param name="puts">What.</param>
    /// <param name="batch">How many of them readers get to see at once.</param>
    public static void Write(MvccStore store, PutRequest[] puts, int batch)
    {
        for (int i = 0; i < puts.Length; i++)
        {
            store.Put(puts[i]);
            if (i % batch == batch - 1)
            {
                store.Publish();
            }
        }

        store.ScheduleCompaction(store.Revision);
        while (store.CompactSome(changesMax: 10_000))
        {
        }

        store.Publish();
    }

    private static void List(StoreView view, RangeRequest request, ArrayBufferWriter<byte> output)
    {
        output.ResetWrittenCount();
        view.Range(request, new ResponseHeader { Revision = view.Revision }).WriteTo(output);
    }

    private static double Seconds(int times, Action work)
    {
        TimeSpan start = Figure.Cpu;
        for (int i = 0; i < times; i++)
        {
            work();
        }

        return (Figure.Cpu - start).TotalSeconds / times;
    }
}
