using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Chaos;

/// <summary>
/// Goal: whatever happens to server and connections, watches lose nothing, deliver nothing twice and keep the order; a
/// put is never applied twice, and its writer is never told something wrong; nothing is left in the end (issue 3,
/// section 4; etcd.md W2, W4, W7, X2, K7; S6, S9, S11).
/// Method: writers and watchers behind a proxy; each test breaks one thing again and again, and goes on when the load
/// shows the effect. In the end the history of the server is read by a watch that nothing disturbs.
/// </summary>
public abstract class WatchAndWriteContract
{
    private protected const int Writers = 8;
    private const int Watchers = 5;
    private const int Puts = 100;

    // Short, so that a put through a connection that is mute fails soon; the server itself answers in milliseconds.
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(1);

    /// <summary>How often each thing is broken; AO_ROUNDS sets another number.</summary>
    private static int Rounds => int.TryParse(
        Environment.GetEnvironmentVariable("AO_ROUNDS"), System.Globalization.CultureInfo.InvariantCulture,
        out int rounds)
        ? rounds
        : 3;

    [Fact]
    public Task The_server_is_killed_and_started_again() => RunAsync(async (server, _, load) =>
    {
        await server.KillAsync();
        await load.MoreFailuresAsync(1);
        await server.RestartAsync();
    });

    [Fact]
    public Task The_server_is_stopped_by_its_operator_and_started_again() => RunAsync(async (server, _, load) =>
    {
        // Streams and connections end with GOAWAY (G10).
        await server.StopAsync();
        await load.MoreFailuresAsync(1);
        await server.RestartAsync();
    });

    [Fact]
    public Task The_server_stands_still_for_a_while() => RunAsync(async (server, _, load) =>
    {
        server.Pause();
        await load.MoreAsync(Writers, Fate.Ambiguous);
        server.Resume();
    });

    private protected abstract ServerProcessOptions Servers { get; }

    private protected async Task RunAsync(Func<ServerProcess, TcpProxy, Load, Task> breakIt)
    {
        const string Prefix = "/chaos/";
        using var unobserved = new UnobservedFailures();
        await using ServerCluster cluster = await ServerCluster.StartAsync(Servers);
        ServerProcess server = await cluster.LeaderAsync();
        await using (var proxy = new TcpProxy(server.ClientPort))
        await using (var writing = new WatchedClient(proxy.Endpoint))
        await using (var watching = new WatchedClient(proxy.Endpoint))
        await using (var quiet = new WatchedClient(server.Endpoint))
        {
            long from = (await quiet.Client.Kv.PutAsync($"{Prefix}begin", "begin")).Header.Revision + 1;
            WatchReader[] readers = await Task.WhenAll(Enumerable.Range(0, Watchers).Select(
                i => WatchReader.OpenAsync(watching.Client, new(KeyRange.Prefix(Prefix)) { StartRevision = from })));
            await using var load = new Load(writing.Client, Prefix, Writers, Deadline);
            for (int round = 0; round < Rounds; round++)
            {
                await load.MoreAsync(Puts, Fate.Acknowledged);
                await breakIt(server, proxy, load);
            }

            await load.MoreAsync(Puts, Fate.Acknowledged);
            await load.StopAsync();

            List<string> history = await History.ReadAsync(quiet.Client, Prefix, from);
            long last = long.Parse(history[^1].Split(' ')[0], System.Globalization.CultureInfo.InvariantCulture);
            foreach (List<string> seen in await Task.WhenAll(readers.Select(r => History.ReadToAsync(r, last))))
            {
                Assert.Equal(history, seen);
            }

            History.AssertFates(load.Fates, history);
            foreach (WatchReader reader in readers)
            {
                await reader.DisposeAsync();
            }
        }

        unobserved.AssertNone();
    }
}
