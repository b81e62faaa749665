using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: SIGTERM ends a process in the same way, however its orchestrator was added.
/// Method: one process for each way, side by side, each the only member below its prefix. A web request is under way,
/// and the drain outlasts the timeouts of Akka's phase and of the host.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class SignalTests
{
    [UnixFact]
    public async Task The_request_is_done_the_drain_gets_its_time_and_a_cut_drain_is_not_exit_code_0()
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync(new EtcdServerOptions());
        string[] ways = ["alone", "add-akka", "with-orchestrator", "own-system", "cut"];

        string[] ends = await Task.WhenAll(ways.Select(way => StopAsync(way, $"{etcd.Address}")));

        Assert.Equal(
            """
            alone: Done, position 7, exit code 0
            add-akka: Done, position 7, exit code 0
            with-orchestrator: Done, position 7, exit code 0
            own-system: Done, position 7, exit code 0
            cut: Done, position none, exit code 6
            """,
            string.Join('\n', ends));
    }

    private static async Task<string> StopAsync(string way, string etcd)
    {
        await using ToolProcess shop = Program.Start(nameof(SignalledShop), way, etcd);
        string url = await shop.LineAsync(line => line.StartsWith("http://", StringComparison.Ordinal), "its address");
        using var web = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        Task<string> answer = web.GetStringAsync(new Uri($"{url}/order"));
        await shop.LineAsync(line => line is "under way", "the request");

        shop.Signal(Signals.Terminate);
        await shop.EndAsync("its end");

        await using var client = TestClient.Connect(etcd);
        KeyValue? position = await client.Kv.GetAsync($"/{way}/job/position");
        await ((Task)answer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        string written = answer.IsCompletedSuccessfully ? await answer : "no answer";
        return $"{way}: {written}, position {position?.Value.ToStringUtf8() ?? "none"}, exit code {shop.ExitCode}";
    }
}
