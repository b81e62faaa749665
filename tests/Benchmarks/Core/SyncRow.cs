using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Kv;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Etcd;

namespace Benchmarks.Core;

/// <summary>How long it takes from nothing to the first tick.</summary>
internal static class SyncRow
{
    private const int Keys = 200_000;
    private const int ValueBytes = 256;
    private const int Most = 5;
    private const double Mega = 1_000_000;
    private const string Peak = "VmHWM:";

    private static readonly KeyPrefix Prefix = KeyPrefix.Of("/sync/");

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        using EtcdProcess etcd = await EtcdProcess.StartAsync().ConfigureAwait(false);
        await using EtcdClient client = etcd.Client();
        await Store.FillAsync(client, Prefix.Text, Keys, ValueBytes, seed).ConfigureAwait(false);
        double data = (double)Keys * (ValueBytes + Store.Key(Prefix.Text, 0).Length);

        // First, while nothing else has made the process large.
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        await ForgetPeakAsync().ConfigureAwait(false);
        double before = await PeakAsync().ConfigureAwait(false);
        await SyncAsync(client, seed).ConfigureAwait(false);
        double peak = await PeakAsync().ConfigureAwait(false);

        double[] medians = await Rounds.MediansAsync(Most, async () =>
        {
            double one = await Rounds.MillisecondsAsync(() => ReadAsync(client, int.MaxValue)).ConfigureAwait(false);
            (double first, double late) = await SyncAsync(client, seed).ConfigureAwait(false);
            double pages =
                await Rounds.MillisecondsAsync(() => ReadAsync(client, new ReactorOptions().Advanced.PageKeys))
                .ConfigureAwait(false);
            return [one, first, pages, late];
        }).ConfigureAwait(false);

        (double bare, double ours, double paged) = (medians[0], medians[1], medians[2]);
        yield return new Figure("first tick; peer: one bare range", ours, "ms") { Peer = bare };
        yield return new Figure("first tick; peer: the same pages, bare", ours, "ms") { Peer = paged };
        yield return new Figure("from the last page to the first tick", medians[3], "ms").AtMost(50);
        yield return new Figure("peak of the process; peer: the data", peak / Mega, "MB") { Peer = data / Mega };
        yield return new Figure("of that, more than before the start", (peak - before) / Mega, "MB")
        {
            Peer = data / Mega,
        };
    }

    private static async Task<(double FirstTick, double AfterLastPage)> SyncAsync(EtcdClient client, int seed)
    {
        GC.Collect();
        long listed = 0;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, to) =>
        {
            if (instrument.Name.EndsWith("list.duration", StringComparison.Ordinal))
            {
                to.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<double>((_, _, _, _) => listed = Stopwatch.GetTimestamp());
        listener.Start();
        var ticked = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var live = new Live("sync", client, seed, o => o.AddReactor(
            "sync", Prefix,
            () => new Ticks((snapshot, _) =>
            {
                ticked.TrySetResult(snapshot.Count == Keys ? Stopwatch.GetTimestamp() : 0);
                return TickResult.Nothing;
            }),
            ReactorScope.Unfenced));
        long start = Stopwatch.GetTimestamp();
        live.Start();
        long first = await ticked.Task.ConfigureAwait(false);
        return (
            Stopwatch.GetElapsedTime(start, first).TotalMilliseconds,
            Stopwatch.GetElapsedTime(listed, first).TotalMilliseconds);
    }

    private static async Task ReadAsync(EtcdClient client, int pageKeys)
    {
        var options = new ReactorOptions();
        var pages = new PagePlan(
            Prefix.Range, pageKeys, Math.Max(pageKeys, options.Advanced.PageKeysMax), options.Advanced.PageBytes);
        RangeRequest next = pages.First();
        while (pages.Take(await client.Kv.RangeAsync(next, Store.Slow).ConfigureAwait(false)))
        {
            next = pages.Next();
        }
    }

    // Linux resets the peak on request; elsewhere it is the peak since the start of the process.
    private static Task ForgetPeakAsync() => File.Exists("/proc/self/clear_refs")
        ? File.WriteAllTextAsync("/proc/self/clear_refs", "5")
        : Task.CompletedTask;

    private static async Task<double> PeakAsync()
    {
        if (!File.Exists("/proc/self/status"))
        {
            using var self = Process.GetCurrentProcess();
            return self.PeakWorkingSet64;
        }

        string[] lines = await File.ReadAllLinesAsync("/proc/self/status").ConfigureAwait(false);
        string line = lines.First(line => line.StartsWith(Peak, StringComparison.Ordinal));
        string kilobytes = line[Peak.Length..].Replace("kB", "", StringComparison.Ordinal);
        return double.Parse(kilobytes, CultureInfo.InvariantCulture) * 1024;
    }
}
