using System.Diagnostics;
using System.Globalization;

namespace ActorOrchestrator.Cluster.Tests.Faults;

/// <summary>Three nodes as processes on a real etcd, with a proxy in every connection.</summary>
internal sealed class FaultyCluster : IAsyncDisposable
{
    private const int Size = 3;

    private readonly ServerProcess _server;
    private readonly EtcdClient _etcd;
    private readonly TcpProxy[] _lines;
    private readonly PeerProxy _network = new(Size);
    private readonly ToolProcess[] _nodes = new ToolProcess[Size];
    private readonly TimeSpan _ttl;
    private readonly TimeSpan _stableAfter;

    private FaultyCluster(ServerProcess server, TimeSpan ttl, TimeSpan stableAfter)
    {
        (_server, _ttl, _stableAfter) = (server, ttl, stableAfter);
        _etcd = TestClient.Connect($"{server.Endpoint}");
        _lines = [.. Enumerable.Range(0, Size).Select(_ => new TcpProxy(server.ClientPort))];
        Ledger = new Ledger(_etcd);
        Array.ForEach([0, 1, 2], Start);
    }

    public Ledger Ledger { get; }

    private string Logs => string.Join("\n\n", _nodes.Select(node => string.Join(
        '\n', node.Output.Split('\n').Where(line => !line.StartsWith("up ", StringComparison.Ordinal)).TakeLast(40))));

    public static async Task<FaultyCluster> StartAsync(TimeSpan ttl, TimeSpan stableAfter) =>
        new(await ServerProcess.StartAsync(), ttl, stableAfter);

    /// <summary>Waits until three nodes are one cluster, and its singleton writes.</summary>
    public async Task WholeAsync()
    {
        static bool IsWhole(ToolProcess node) => !node.HasExited
            && node.Output.Split('\n').LastOrDefault(line => line.StartsWith("up ", StringComparison.Ordinal))
                is "up 3 of 3";
        await RealTime.UntilAsync(() => _nodes.All(IsWhole), () => Logs);
        long seen = Ledger.Writes;
        await RealTime.UntilAsync(() => Ledger.Writes > seen + 3, () => Logs);
    }

    /// <summary>Does it to the node of the singleton, and repairs the cluster.</summary>
    /// <returns>The next singleton.</returns>
    public async Task<Ledger.Tenure> SufferAsync(Fault fault)
    {
        Ledger.Tenure before = Ledger.Last;
        int victim = Array.FindIndex(_nodes, node => node.Id == before.Process);
        int[] others = [.. _nodes.Where((_, at) => at != victim).Select(node => node.Id)];
        await InflictAsync(fault, victim);
        await RealTime.UntilAsync(() => Ledger.Last.Token > before.Token, () => $"{fault}\n{Logs}");
        Ledger.Tenure next = Ledger.Last;
        Repair(fault, victim);
        if (fault is not Fault.EtcdAway)
        {
            // A node that has lost must end by itself, however late it learns of it.
            await RealTime.UntilAsync(() => _nodes[victim].HasExited, () => $"{fault}\n{Logs}");
            await _nodes[victim].DisposeAsync();
            Start(victim);
        }

        await WholeAsync();
        Assert.Equal(others, _nodes.Where((_, at) => at != victim).Select(node => node.Id));
        return next;
    }

    /// <summary>What the nodes cost, without the writes of the singleton.</summary>
    public async Task<string> IdleCostAsync(TimeSpan time)
    {
        int writer = Array.FindIndex(_nodes, node => node.Id == Ledger.Last.Process);
        Process[] processes =
            [.. _nodes.Where((_, at) => at != writer).Select(node => Process.GetProcessById(node.Id))];
        double[] Read() =>
        [
            _network.Bytes / (double)Size,
            _lines.Where((_, at) => at != writer).Average(line => line.Up.Forwarded + line.Down.Forwarded),
            processes.Average(process => Process.GetProcessById(process.Id).TotalProcessorTime.TotalSeconds * 100),
        ];
        double[] before = Read();
        await RealTime.DelayAsync(time);
        double[] rates = [.. Read().Zip(before, (now, then) => (now - then) / time.TotalSeconds)];
        return string.Create(
            CultureInfo.InvariantCulture,
            $"idle: {processes.Average(process => process.WorkingSet64) / 1e6:0} MB, {rates[2]:0.0} % of a core, "
            + $"{rates[0]:0} B/s to other nodes, {rates[1]:0} B/s with etcd");
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_nodes.Select(node => node.DisposeAsync().AsTask()));
        await Task.WhenAll(_lines.Select(line => line.DisposeAsync().AsTask()));
        await _network.DisposeAsync();
        await _etcd.DisposeAsync();
        await _server.DisposeAsync();
    }

    private async Task InflictAsync(Fault fault, int victim)
    {
        switch (fault)
        {
            case Fault.Kill:
                await _nodes[victim].KillAsync();
                break;
            case Fault.Leave or Fault.Freeze:
                _nodes[victim].Signal(fault is Fault.Leave ? Signals.Terminate : Signals.Stop);
                break;
            case Fault.CutFromPeers:
                _network.Cut(victim);
                break;
            case Fault.CutFromAll:
                _network.Cut(victim);
                _lines[victim].Up.Pause();
                _lines[victim].Down.Pause();
                break;
            default:
                await _server.KillAsync();
                await (fault is Fault.KillWhileEtcdAway ? _nodes[victim].KillAsync() : Task.CompletedTask);
                await RealTime.DelayAsync(_ttl * 3);
                await _server.RestartAsync();
                break;
        }
    }

    private void Repair(Fault fault, int victim)
    {
        // Only etcd comes back: no member can tell the node that it was downed.
        _lines[victim].Up.Resume();
        _lines[victim].Down.Resume();
        if (fault is Fault.Freeze)
        {
            _nodes[victim].Signal(Signals.Continue);
        }
    }

    private void Start(int node)
    {
        _network.Heal();
        _nodes[node] = ToolProcess.Start(
            Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
            [
                typeof(Program).Assembly.Location, $"{_lines[node].Endpoint}", _network.HoconOf(node),
                $"{_ttl.TotalSeconds}", $"{_stableAfter.TotalSeconds}",
            ]);
    }
}

/// <summary>What happens to the node of the singleton.</summary>
internal enum Fault
{
    Kill,
    Freeze,
    EtcdAway,
    CutFromAll,
    CutFromPeers,
    KillWhileEtcdAway,
    Leave,
}
