using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Interop.Tests.Golden;

/// <summary>
/// Goal: the model, the embedded server and etcd answer the same, line by line, hashes and events included (etcd.md
/// S17, S22, S23, S24).
/// Method: steps are made up on the model and taken again on the servers. The seed is in
/// the name of a failing case; the message has the step at which the transcripts part.
/// </summary>
public sealed class GoldenTests
{
    private const int Steps = 400;

    public static TheoryData<int> Runs => [.. Seeds.Take(2, regressions: [119])];

    private static GoldenVersion Newest => new(new Version(3, 6));

    [Theory]
    [MemberData(nameof(Runs))]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_same_steps_get_the_same_answers(int seed)
    {
        List<Running> servers = [];
        try
        {
            foreach (EtcdBinary binary in EtcdBinary.All)
            {
                servers.Add(await Running.StartAsync(binary));
            }

            // Steps that the oldest of them answers as the others do.
            Version oldest = servers.Min(one => one.Version)!;
            (List<GoldenStep> steps, List<string> expected) = OnModel(seed, new GoldenVersion(oldest));
            foreach (Running server in servers)
            {
                await using var run = new GoldenRun(server.Client);
                foreach (GoldenStep step in steps)
                {
                    await RealTime.Expect(run.TakeAsync(step), $"the answer to {step}");
                }

                List<string> lines = server.IsReal ? AsPromised(expected, run) : run.Lines;
                Same(expected, lines, $"seed {seed}, etcd {server.Version}");
            }
        }
        finally
        {
            foreach (Running server in servers)
            {
                await server.DisposeAsync();
            }
        }
    }

    [Fact]
    public void The_same_seed_makes_up_the_same_steps_and_another_one_others()
    {
        List<string> first = OnModel(1, Newest).Lines;

        Assert.Equal(first, OnModel(1, Newest).Lines);
        Assert.NotEqual(first, OnModel(2, Newest).Lines);
        Assert.Contains(first, line => line.StartsWith("event ", StringComparison.Ordinal));
        Assert.Contains(first, line => line.StartsWith("TxnRequest", StringComparison.Ordinal));
    }

    private static (List<GoldenStep> Steps, List<string> Lines) OnModel(int seed, GoldenVersion version)
    {
        var steps = new List<GoldenStep>();
        var model = new ModelEtcd();
        var script = new GoldenScript(seed, version);
        return model.Time.Run(async () =>
        {
            await using IEtcdClient client = model.CreateClient("golden");
            await using var run = new GoldenRun(client);
            while (steps.Count < Steps)
            {
                GoldenStep step = script.Next();
                await TakeAsync(step);
            }

            await TakeAsync(new GoldenStep.Sync());
            return (steps, run.Lines);

            async Task TakeAsync(GoldenStep step)
            {
                steps.Add(step);
                script.Learn(await run.TakeAsync(step));
            }
        });
    }

    // etcd notes that a watch wants previous values after it has begun the watch (recvLoop in v3rpc/watch.go): what it
    // sends in between has none.
    private static List<string> AsPromised(List<string> expected, GoldenRun run) =>
    [
        .. run.Lines.Select((line, at) =>
            run.Firsts.Contains(at) && at < expected.Count
                && expected[at].Split(", \"prevKv\"") is [var change, _]
                && line.Equals(change + " }", StringComparison.Ordinal)
                ? expected[at]
                : line),
    ];

    private static void Same(List<string> expected, List<string> actual, string where)
    {
        int length = Math.Min(expected.Count, actual.Count);
        int first = Enumerable.Range(0, length).FirstOrDefault(
            i => !string.Equals(expected[i], actual[i], StringComparison.Ordinal), length);
        Assert.True(
            first == length && expected.Count == actual.Count,
            $"{where}, line {first}\nmodel\n{expected.ElementAtOrDefault(first)}\n"
                + $"etcd\n{actual.ElementAtOrDefault(first)}");
    }

    private sealed record Running(ServerProcess Server, EtcdClient Client, Version Version, bool IsReal)
        : IAsyncDisposable
    {
        public static async Task<Running> StartAsync(EtcdBinary binary)
        {
            ServerProcess server = await ServerProcess.StartAsync(new() { Binary = binary });
            var client = TestClient.Connect($"{server.Endpoint}");
            var version = Version.Parse((await client.Maintenance.StatusAsync()).Version);
            return new(server, client, version, binary != EtcdBinary.Embedded);
        }

        public async ValueTask DisposeAsync()
        {
            await Client.DisposeAsync();
            await Server.DisposeAsync();
        }
    }
}
