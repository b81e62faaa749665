using System.Diagnostics;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Etcd;
using Benchmarks.Etcd;

namespace Benchmarks.MySql;

/// <summary>An <c>ao node</c> with an etcd of its own. It runs one feed at a time.</summary>
internal sealed class CaptureNode : IAsyncDisposable
{
    private readonly EtcdProcess _etcd;
    private readonly Process _process;
    private readonly LocalServer _source;

    private CaptureNode(EtcdProcess etcd, LocalServer source, string[] flags)
    {
        (_etcd, Etcd, _source) = (etcd, etcd.Client(), source);
        string tool = Path.Combine(AppContext.BaseDirectory, "ao.dll");
        _process = Process.Start(new ProcessStartInfo(
            "dotnet", [tool, "node", .. flags, "--name", "n", "--endpoints", Endpoint])
        {
            Environment = { ["BENCH_PASSWORD"] = source.Password },
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        AppDomain.CurrentDomain.ProcessExit += Kill;
    }

    public EtcdClient Etcd { get; }

    public string Endpoint => $"{_etcd.Endpoint}";

    /// <summary>The line of a feed file that names the server.</summary>
    public string SourceLine => $"source: {{ type: mysql, hosts: '{_source.Host}:{_source.Port}', "
        + $"user: {_source.User}, password: '${{env:BENCH_PASSWORD}}' }}";

    public double PeakMegabytes
    {
        get
        {
            _process.Refresh();
            return _process.PeakWorkingSet64 / 1e6;
        }
    }

    /// <param name="source">The server that its feeds read.</param>
    /// <param name="flags">Replace <c>--with cdc</c>.</param>
    public static async Task<CaptureNode> StartAsync(LocalServer source, string[]? flags = null) =>
        new(await EtcdProcess.StartAsync(), source, flags ?? ["--with", "cdc"]);

    /// <summary>Runs a feed until its status counts all rows, and removes it.</summary>
    /// <returns>The node's CPU time for each row, in microseconds.</returns>
    public async Task<double> RunAsync(string file, string start, int rows)
    {
        var feeds = new FeedClient(Etcd);
        TimeSpan before = _process.TotalProcessorTime;
        await feeds.ApplyAsync(FeedDefinition.Parse($"name: b\nsnapshot: none\nstart: {start}\n{file}\n{SourceLine}"));
        while (await feeds.GetAsync("b") is var feed && feed.Changes < rows)
        {
            if (feed.State is FeedState.Failed || _process.HasExited)
            {
                throw new InvalidOperationException($"The feed or its node has failed. {feed.Reason}");
            }

            await Task.Delay(200);
        }

        TimeSpan used = _process.TotalProcessorTime - before;
        await feeds.RemoveAsync("b");
        await feeds.WaitForRemovalAsync("b");
        return used.TotalMicroseconds / rows;
    }

    public async ValueTask DisposeAsync()
    {
        AppDomain.CurrentDomain.ProcessExit -= Kill;
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        await Etcd.DisposeAsync();
        _etcd.Dispose();
    }

    private void Kill(object? sender, EventArgs args) => _process.Kill();
}
