using System.Globalization;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs.Durable;

namespace Benchmarks.Entities;

/// <summary>The speed of entities beside Orleans, and their scale.</summary>
internal static class EntityBenchmarks
{
    private const string Short = "--short";
    private const string Rate = "--rate=";

    /// <param name="arguments">Options, and rows; all if none is named.</param>
    public static Task<int> RunAsync(string[] arguments)
    {
        bool isShort = arguments.Contains(Short, StringComparer.Ordinal);
        int accounts = isShort ? 20_000 : 1_000_000;
        int rounds = isShort ? 1 : 5;
        var idleWindow = TimeSpan.FromSeconds(isShort ? 10 : 60);
        string? rateOption = Array.Find(arguments, argument => argument.StartsWith(Rate, StringComparison.Ordinal));
        int rate = rateOption is null
            ? AgedRows.DefaultRate
            : int.Parse(rateOption[Rate.Length..], CultureInfo.InvariantCulture);
        int kinds = isShort ? 10 : 100;
        string[] names = [.. arguments.Except([Short, rateOption ?? Short], StringComparer.Ordinal)];
        var aged = new AgedRows(rate, rounds);
        var deposits = new DepositRows();
        string speed = $"{DepositLoad.Callers} callers; peer: Orleans on PostgreSQL";
        Row[] rows =
        [
            new("speed-embedded", speed, _ => deposits.RunAsync(StoreKind.Embedded)),
            new("speed-etcd", speed, _ => deposits.RunAsync(StoreKind.Etcd)),
            new("memory", $"{DepositLoad.CallsForMemory:N0} calls to a host with the embedded store",
                _ => DepositRows.MemoryAsync()),
            new("mix", "large, slow, failing, hung and flooded accounts in a heap of 256 MiB; peer: none of them",
                _ => MixRow.RunAsync()),
            new("scale", $"{accounts:N0} passive entities; peer: {ScaleRows.FewAccounts:N0}",
                _ => ScaleRows.PassiveAsync(accounts, rounds, idleWindow)),
            new("projection", "into PostgreSQL; peer: while it is paused", _ => StateRows.ProjectionAsync()),
            new("watcher", "in the caller's process; peer: a lone call", _ => StateRows.WatchAsync()),
            new("read-all", $"{accounts:N0} states; peer: bare range reads", _ => StateRows.ReadAllAsync(accounts)),
            new("watches", "30 members; peer: 3", _ => ScaleRows.WatchesAsync()),
            Aged("aged-call", "peer: a new store", aged.CallAsync),
            Aged("aged-start", "peer: one bare read of them", aged.StartAsync),
            Aged("aged-deploy", "three hosts are replaced one by one", aged.DeployAsync),
            Aged("aged-join", $"{kinds} kinds, and a second host joins", () => aged.JoinAsync(kinds)),
        ];
        return RowTable.RunAsync(rows, names, async () =>
            $"{await EtcdBinary.Current.VersionAsync()} (speed-etcd, aged: {await EtcdBinary.First.VersionAsync()})");

        Row Aged(string name, string what, Func<IAsyncEnumerable<Figure>> run) =>
            new(name, $"the ids of {rate:N0} calls a second for a day; {what}", _ => run())
            {
                Patience = TimeSpan.FromMinutes(15),
            };
    }
}
