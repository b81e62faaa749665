using System.Diagnostics;
using ActorOrchestrator;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs;
using Benchmarks.Jobs.Durable;
using Npgsql;

namespace Benchmarks.Entities;

/// <summary>What it costs to get states out: by a projection, a watcher, and a stream.</summary>
internal static class StateRows
{
    private const double MinRateWithProjection = 0.8;
    private const double MaxFactor = 2;

    public static async IAsyncEnumerable<Figure> ProjectionAsync()
    {
        using PostgreSqlProcess postgres = await PostgreSqlProcess.StartAsync(DiskStore.NewFolder());
        await using var database = NpgsqlDataSource.Create(postgres.ConnectionString);
        await database.CreateCommand(BalanceRows.Table).ExecuteNonQueryAsync();
        using DiskStore store = await DiskStore.ForOneHostAsync(StoreKind.Etcd);
        string etcd = $"{store.Server!.Endpoint}";
        await using var client = EtcdClient.Connect(etcd);
        var jobs = new JobClient(client, KeyPrefix.Of(BankHost.Root));
        using MemberProcess host = BankProgram.Start(new("host", etcd) { ProjectsTo = postgres.ConnectionString });
        using MemberProcess caller = BankProgram.Start(new("caller", etcd) { IsClient = true });
        await Task.WhenAll(host.ResultAsync(), caller.ResultAsync());
        await using BankHost reader = await BankHost.StartAsync(new("reader", etcd) { IsClient = true });

        // The sides alternate, so that other load on the machine affects both.
        double[] medians = await Rounds.MediansAsync(3, async () =>
        {
            double with = await caller.MeasureAsync($"{Workload.HundredAccounts}");
            var clock = Stopwatch.StartNew();
            await RealTime.UntilAsync(HasCaughtUpAsync, every: TimeSpan.FromMilliseconds(10));
            double behind = clock.Elapsed.TotalMilliseconds;
            await jobs.PauseAsync(BalanceRows.Name, BalanceRows.Name);
            double without = await caller.MeasureAsync($"{Workload.HundredAccounts}");
            await jobs.ResumeAsync(BalanceRows.Name, BalanceRows.Name);
            return [with, without, behind];
        });
        yield return new Figure("calls to 100 accounts", medians[0], "1/s") { Peer = medians[1] }
            .AtLeast(MinRateWithProjection * medians[1]);
        yield return new Figure("from the last call until the table equals the states", medians[2], "ms");

        async Task<bool> HasCaughtUpAsync()
        {
            long cents = await reader.Accounts.ReadAllAsync().Select(one => one.State.Cents).SumAsync();
            await using NpgsqlCommand sum = database.CreateCommand("SELECT sum(cents)::int8 FROM balances");
            return cents.Equals(await sum.ExecuteScalarAsync());
        }
    }

    public static async IAsyncEnumerable<Figure> WatchAsync()
    {
        using DiskStore store = await DiskStore.ForOneHostAsync(StoreKind.Etcd);
        string etcd = $"{store.Server!.Endpoint}";
        using MemberProcess host = BankProgram.Start(new("host", etcd));
        await host.ResultAsync();
        await using BankHost caller = await BankHost.StartAsync(new("caller", etcd) { IsClient = true });
        await using IAsyncEnumerator<EntityChange<Balance>> watcher =
            caller.Accounts["watched"].WatchAsync().GetAsyncEnumerator();
        await watcher.MoveNextAsync();
        double[] medians = await Rounds.MediansAsync(2_001, async () =>
        {
            var clock = Stopwatch.StartNew();
            await caller.DepositAsync("other");
            double call = clock.Elapsed.TotalMilliseconds;
            clock.Restart();
            Task<long> deposit = caller.DepositAsync("watched");
            await watcher.MoveNextAsync();
            double delay = clock.Elapsed.TotalMilliseconds;
            return watcher.Current.State.Cents == await deposit
                ? [delay, call]
                : throw new InvalidOperationException($"The watcher has seen {watcher.Current}.");
        });
        yield return new Figure("from a call until the watcher has its state", medians[0], "ms")
            .AtMostTimes(MaxFactor, medians[1]);
    }

    public static async IAsyncEnumerable<Figure> ReadAllAsync(int accounts)
    {
        EtcdDeployment etcd = await EtcdDeployment.StartPlainAsync(EtcdBinary.Current);
        await using var bank = new PassiveBank(etcd, accounts);
        await bank.FillAsync();
        await using var client = EtcdClient.Connect(etcd.ConnectionString);
        await using BankHost reader =
            await BankHost.StartAsync(new("reader", etcd.ConnectionString) { IsClient = true });
        double[] medians = await Rounds.MediansAsync(3, async () =>
        {
            var clock = Stopwatch.StartNew();
            long cents = await reader.Accounts.ReadAllAsync().Select(one => one.State.Cents).SumAsync();
            double states = clock.Elapsed.TotalSeconds;
            clock.Restart();
            await client.Kv.RangePagesAsync(KeyRange.Prefix(BankHost.Root)).CountAsync();
            return cents == (long)accounts * (accounts - 1) / 2
                ? [states, clock.Elapsed.TotalSeconds]
                : throw new InvalidOperationException($"The states have {cents} cents.");
        });
        yield return new Figure("ReadAllAsync", medians[0], "s").AtMostTimes(MaxFactor, medians[1]);
    }
}

internal sealed class BalanceRows(NpgsqlDataSource database) : IProjection<Balance>
{
    public const string Name = "balances";
    public const string Table = "CREATE TABLE balances (id text PRIMARY KEY, cents int8, revision int8)";

    public async Task ApplyAsync(IReadOnlyList<EntityChange<Balance>> changes, CancellationToken cancel)
    {
        await using NpgsqlCommand upsert = database.CreateCommand(
            "INSERT INTO balances SELECT * FROM unnest($1, $2, $3) ON CONFLICT (id) DO UPDATE "
            + "SET cents = excluded.cents, revision = excluded.revision WHERE balances.revision < excluded.revision");
        upsert.Parameters.AddWithValue(changes.Select(change => change.Id).ToArray());
        upsert.Parameters.AddWithValue(changes.Select(change => change.State.Cents).ToArray());
        upsert.Parameters.AddWithValue(changes.Select(change => change.Revision).ToArray());
        await upsert.ExecuteNonQueryAsync(cancel);
    }

    public async Task SweepAsync(long revision, CancellationToken cancel)
    {
        await using NpgsqlCommand sweep = database.CreateCommand("DELETE FROM balances WHERE revision < $1");
        sweep.Parameters.AddWithValue(revision);
        await sweep.ExecuteNonQueryAsync(cancel);
    }
}
