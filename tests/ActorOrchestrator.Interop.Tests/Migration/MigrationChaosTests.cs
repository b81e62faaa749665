using System.Globalization;
using ActorOrchestrator.Cli.Dev;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.Interop.Tests.Cli;
using Xunit.Abstractions;

namespace ActorOrchestrator.Interop.Tests.Migration;

/// <summary>
/// Goal: masters and workers that are killed at any moment lose no row, repeat none, and execute no DDL twice
/// (A45, A46).
/// Method: three masters and five workers as processes, on a real etcd and on ours; SIGKILL at random while three
/// sources write; then every row is compared. <c>AO_CHAOS=120</c> kills for two minutes.
/// </summary>
[Collection(Lanes.Busy)]
[Trait(Tier.Name, Tier.Alone)]
public sealed class MigrationChaosTests(ITestOutputHelper output) : IDisposable
{
    private const int Masters = 3;
    private const int Workers = 5;

    private static readonly IReadOnlyDictionary<string, string> ShortSession =
        ImmutableDictionary<string, string>.Empty.Add("ACTORORCHESTRATOR__MIGRATION__SESSIONTTL", "2s");

    private static readonly DmKeys Keys = DmKeys.Of("default");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-chaos-");
    private readonly Random _random = new(1);

    private static TimeSpan Length => TimeSpan.FromSeconds(int.Parse(
        Environment.GetEnvironmentVariable("AO_CHAOS") ?? "12", CultureInfo.InvariantCulture));

    [Fact]
    public Task Processes_that_are_killed_lose_and_repeat_nothing() => KillProcessesAsync(EtcdBinary.Embedded);

    [Fact]
    public Task Processes_that_are_killed_lose_and_repeat_nothing_on_a_real_etcd() =>
        KillProcessesAsync(EtcdBinary.First);

    private async Task KillProcessesAsync(EtcdBinary binary)
    {
        await using ServerProcess etcd = await ServerProcess.StartAsync(new() { Binary = binary });
        await using var client = TestClient.Connect($"{etcd.Endpoint}");
        var nodes = new Dictionary<string, AoNode>(StringComparer.Ordinal);
        try
        {
            string[] names =
            [
                .. Enumerable.Range(1, Masters).Select(i => $"m{i}"),
                .. Enumerable.Range(1, Workers).Select(i => $"w{i}"),
            ];
            foreach (AoNode node in await Task.WhenAll(names.Select(name => StartAsync(etcd, name))))
            {
                nodes[node.Name] = node;
            }

            // The parts of the events last as long as the killing.
            var job = new MergeJob(_folder.FullName, rows: 60, RealTime.Clock);
            await job.StartAsync(client, CancellationToken.None);
            Task feeding = job.FeedAsync(client, Length / 34, CancellationToken.None);
            int kills = 0;
            for (; !feeding.IsCompleted; kills++)
            {
                string name = names[_random.Next(names.Length)];
                await nodes[name].Process.KillAsync();
                await nodes[name].DisposeAsync();
                await Task.Delay(TimeSpan.FromMilliseconds(_random.Next(200, 1_500)), RealTime.Clock);
                nodes[name] = await StartAsync(etcd, name);
            }

            await feeding;
            await EndAsync(client);
            (int rows, ImmutableArray<string> faults) = await job.CompareAsync(CancellationToken.None);
            output.WriteLine($"{kills} processes were killed; {rows} rows are compared.");
            Assert.Empty(faults);
            Assert.Equal(12, await ExecutedAsync("orders"));
        }
        finally
        {
            await Task.WhenAll(nodes.Values.Select(node => node.DisposeAsync().AsTask()));
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private Task<AoNode> StartAsync(ServerProcess etcd, string name) => AoNode.StartAsync(
        new EtcdAddress(etcd.Endpoint), name, ShortSession, "--roles", name[0] is 'm' ? "owner" : "worker", "--data",
        Path.Combine(_folder.FullName, "nodes"));

    private static async Task EndAsync(EtcdClient client)
    {
        using var patience = new CancellationTokenSource(RealTime.Patience * 2, RealTime.Clock);
        while (true)
        {
            Snapshot snapshot = await Snapshot.ReadAsync(client, Keys.Root, CancellationToken.None);
            MergeView view = MergeView.Of(Keys, snapshot, RealTime.Clock.GetUtcNow()) with { IsFed = true };
            if (view.IsDone)
            {
                return;
            }

            Assert.False(
                patience.IsCancellationRequested,
                $"It does not end:\n{string.Join('\n', view.Subtasks)}\n{string.Join('\n', view.Locks)}");
            await Task.Delay(TimeSpan.FromMilliseconds(200), RealTime.Clock);
        }
    }

    private async Task<int> ExecutedAsync(string table)
    {
        var target = new TargetDatabase("files", Path.Combine(_folder.FullName, "downstream"));
        DownstreamState found = await new Downstreams(RealTime.Clock).At(target).ReadAsync(CancellationToken.None);
        return found.History.Count(
            ddl => ddl.Outcome is HistoryOutcome.Executed && ddl.Target == new TableName("shop", table)
                && ddl.Sql.StartsWith("ALTER", StringComparison.Ordinal));
    }
}
