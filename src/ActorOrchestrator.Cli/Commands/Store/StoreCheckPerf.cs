using System.CommandLine;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store check perf</c>.</summary>
internal sealed class StoreCheckPerf : Verb
{
    // Nobody else writes there; it is not etcdctl's, so that both can run.
    private const string DefaultPrefix = "/ao-check-perf/";

    private readonly Option<string?> _load =
        Value<string?>("--load", "small (150 writes/s), medium (1,000), large (8,000) or xLarge (15,000).", "LOAD");

    private readonly Option<string?> _prefix =
        Value<string?>("--prefix", $"The prefix to write under; {DefaultPrefix} by default.", "PREFIX");

    private readonly Option<string?> _duration = Value<string?>("--duration",
        "How long to run; 60s by default.", "TIME");
    private readonly Option<bool> _compact = Flag("--auto-compact", "Compacts the history afterwards.");
    private readonly Option<bool> _defrag = Flag("--auto-defrag", "Defragments afterwards.");

    public StoreCheckPerf()
        : base("perf", "Runs a write benchmark against etcd; the exit code is 5 if etcd is too slow.",
            "ao store check perf --load small") =>
        Array.ForEach<Option>([_load, _prefix, _duration, _compact, _defrag], Add);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string name = call.Arguments.GetValue(_load) ?? "small";
        PerfLoad load = PerfLoad.Find(name) ?? throw CliException.Usage(
            "AO-CLI-9003", $"Unknown load {name}.", "Use small, medium, large or xLarge.");
        string prefix = call.Arguments.GetValue(_prefix) ?? DefaultPrefix;
        TimeSpan duration = Duration(call.Arguments.GetValue(_duration) ?? "60s");
        if (prefix is "")
        {
            throw CliException.Usage("AO-CLI-9003", "--prefix is empty.", "All keys under it are deleted afterwards.");
        }

        string what = $"{load.PerSecond} writes/s by {load.Clients} clients for {duration.TotalSeconds} s";
        if (call.Settings.DryRun)
        {
            return call.Print(Report.One(("load", what), ("prefix", prefix)));
        }

        await using IEtcdClient etcd = call.Connect();
        RangeResponse there = await etcd.Kv.RangeAsync(
            new RangeRequest { Key = KeyRange.Prefix(prefix).Key, RangeEnd = KeyRange.Prefix(prefix).End, Limit = 1 },
            cancellationToken: stop);
        if (there.Count > 0)
        {
            throw CliException.Usage("AO-CLI-9125", $"There are keys below {prefix}, which would be deleted.");
        }

        call.Progress($"{what}, below {prefix}.");
        PerfResult result = await RunAsync(call, etcd, () => load.RunAsync(
            etcd, prefix, duration, call.Shell.Time, stop), prefix);
        call.Print(Report.One(
            (new("throughput", "writes/s"), Math.Round(result.Throughput, 1)),
            (new("slowest", "s"), Math.Round(result.Slowest, 6)),
            (new("stddev", "s"), Math.Round(result.Deviation, 6)),
            ("errors", result.Errors),
            ("isPassed", result.IsPassed)) with
        {
            Sentence = string.Join('\n', result.Lines),
        });
        return result.IsPassed ? ExitCodes.Done : ExitCodes.Unhealthy;
    }

    /// <summary>Runs the load, and tidies up however it ends.</summary>
    private async Task<PerfResult> RunAsync(Call call, IEtcdClient etcd, Func<Task<PerfResult>> load, string prefix)
    {
        try
        {
            return await load();
        }
        finally
        {
            DeleteRangeResponse deleted = await etcd.Kv.DeleteAsync(KeyRange.Prefix(prefix));
            if (call.Arguments.GetValue(_compact))
            {
                await etcd.Kv.CompactAsync(deleted.Header.Revision);
            }

            foreach (EtcdEndpoint one in call.Arguments.GetValue(_defrag) ? call.Settings.Endpoints.Endpoints : [])
            {
                await etcd.Maintenance.DefragmentAsync(
                    new CallOptions { Endpoint = one, Deadline = Timeout.InfiniteTimeSpan });
            }
        }
    }

    private TimeSpan Duration(string text)
    {
        try
        {
            return Durations.Parse(text);
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, $"For example `{Example} --duration 10s`.");
        }
    }
}
