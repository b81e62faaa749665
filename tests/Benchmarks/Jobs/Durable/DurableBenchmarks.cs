using Benchmarks.Core;

namespace Benchmarks.Jobs.Durable;

/// <summary>Durable commands and reminders, beside Wolverine and Hangfire. Every store syncs to the same disk.
/// </summary>
internal static class DurableBenchmarks
{
    /// <summary>Runs the rows that are named; all if none is.</summary>
    public static Task<int> RunAsync(string[] names)
    {
        // A row is compared with those before it, if they have run.
        var speed = new SpeedRows();
        Row[] rows =
        [
            new("hangfire", "Hangfire on PostgreSQL", _ => speed.PeerAsync("hangfire")),
            new("wolverine", "Wolverine on PostgreSQL", _ => speed.PeerAsync(SpeedRows.Wolverine)),
            .. OnBothStores("bare", "group-committed transactions; peer: Wolverine", speed.BareAsync),
            .. OnBothStores("commands", "64 callers and 100 account actors; peer: Wolverine", speed.JobsAsync),
            new("commands-recommended", "three members, TLS, a login; peer: root", _ => SpeedRows.RecommendedAsync()),
            .. OnBothStores("backlog", "100,000 commands wait; peer: 10,000", WaitingRows.BacklogAsync),
            .. OnBothStores("reminders", "100,000 reminders wait; peer: 10,000", WaitingRows.RemindersAsync),
            .. OnBothStores("saves", "100 actors save without commands", SavesRow.RunAsync),
        ];
        return RowTable.RunAsync(rows, names, CoreBenchmarks.EtcdAsync);
    }

    private static Row[] OnBothStores(string name, string what, Func<StoreKind, IAsyncEnumerable<Figure>> run) =>
    [
        new($"{name}-embedded", what, _ => run(StoreKind.Embedded)),
        new($"{name}-etcd", what, _ => run(StoreKind.Etcd)),
    ];
}
