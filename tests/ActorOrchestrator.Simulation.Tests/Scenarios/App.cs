using System.Diagnostics.Metrics;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>What the scenarios have in common: the keys of an application, and how to look at a cluster.</summary>
internal static class App
{
    public static readonly KeyPrefix Prefix = KeyPrefix.Of("/app/");
    private static readonly KeySchema Schema = KeySchema.Under(Prefix);
    public static readonly SingleKey<long> N = Schema.Single("n", Codec.Int64);
    public static readonly KeyFamily<string, string> Texts = Schema.Table<string, string>("text/{id}", Codec.Utf8);
    public static readonly KeyFamily<string, long> Numbers = Schema.Table<string, long>("number/{id}", Codec.Int64);

    /// <summary>Adds a reactor that is a function.</summary>
    public static void Run(
        this OrchestratorOptions options, Func<Snapshot, TickContext, TickResult> tick,
        ReactorScope scope = ReactorScope.Owner, Action<ReactorOptions>? configure = null) =>
        options.AddReactor("app", Prefix, () => new Function(tick), scope, configure);

    public static PatchGroup Add(SingleKey<long> key, long by = 1) =>
        PatchGroup.Named("add").Mutate(key, old => Patch.Set(old.OrElse(0) + by));

    /// <summary>L9, looked at whenever something has happened.</summary>
    public static Task RunWithOneLeaderAsync(
        this TestCluster cluster, Func<bool> until, TimeSpan? limit = null) => cluster.RunUntilAsync(
        () =>
        {
            TestMember[] leaders = [.. cluster.Members.Where(member => member.IsLeader)];
            Assert.True(
                leaders.Length <= 1, $"{string.Join<TestMember>(" and ", leaders)} lead at {cluster.Time.Elapsed}.");
            return until();
        },
        limit);

    /// <summary>The candidates as they stand in the election: the first one leads.</summary>
    public static TestMember[] Queue(this TestCluster cluster) =>
    [
        .. from member in cluster.Members
           let candidate = cluster.Find(EtcdKey.Of($"/app/__ao__/owner/{member.LeaseId:x}"))
           where candidate is not null
           orderby candidate.CreateRevision
           select member,
    ];

    /// <summary>The transactions that a member has sent since an instant.</summary>
    public static TxnRequest[] TxnsOf(this TestCluster cluster, TestMember member, TimeSpan since = default) =>
    [
        .. cluster.Etcd.History.Calls
            .Where(call => call.Client.Equals(member.Name, StringComparison.Ordinal) && call.Invoked >= since)
            .Select(call => call.Request).OfType<TxnRequest>(),
    ];

    /// <summary>What a transaction does to a key if its compares hold.</summary>
    public static RequestOp[] On(this TxnRequest request, EtcdKey key) => [.. request.Success.Where(op =>
        (op.RequestPut?.Key ?? op.RequestDeleteRange?.Key)?.Equals(key.Bytes) == true)];

    /// <summary>From which revisions a member has watched the whole prefix.</summary>
    public static long[] WatchedFrom(this TestCluster cluster, TestMember member) =>
    [
        .. from Match match in Regex.Matches(
               cluster.Etcd.History.ToString(),
               $@" {member} \S+ Watch > \{{create_request: \{{key: ""/app/"", .*?start_revision: (?<from>\d+)",
               RegexOptions.ExplicitCapture)
           select long.Parse(match.Groups["from"].Value, System.Globalization.CultureInfo.InvariantCulture),
    ];

    /// <summary>Adds up what is counted from now on, or reads what is measured.</summary>
    public static Func<long> Measure(this TestMember member, string instrument)
    {
        long sum = 0;
        var listener = new MeterListener
        {
            InstrumentPublished = (published, listener) =>
            {
                if (published.Meter == member.Process.Instruments.Ticks.Meter
                    && published.Name.Equals("actororchestrator." + instrument, StringComparison.Ordinal))
                {
                    listener.EnableMeasurementEvents(published);
                }
            },
        };
        listener.SetMeasurementEventCallback<long>((_, value, _, _) => sum += value);
        listener.Start();
        return () =>
        {
            listener.RecordObservableInstruments();
            return sum;
        };
    }

    private sealed class Function(Func<Snapshot, TickContext, TickResult> tick) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => tick(snapshot, context);
    }
}
