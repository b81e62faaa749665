using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace Benchmarks.Etcd;

/// <summary>One etcd on free loopback ports, with its data in a temporary folder.</summary>
internal sealed class EtcdProcess : IDisposable
{
    private const string RamDisk = "/dev/shm";

    private readonly ProcessStartInfo _start;
    private readonly DirectoryInfo _data;

    private Process _process;
    private bool _isOver;

    private EtcdProcess(ProcessStartInfo start, DirectoryInfo data, EtcdEndpoint endpoint)
    {
        _start = start;
        _process = Launch(start);
        _data = data;
        Endpoint = endpoint;

        // Also when a run is broken off.
        AppDomain.CurrentDomain.ProcessExit += OnExit;
    }

    public EtcdEndpoint Endpoint { get; }

    /// <summary>Its process id, for what it costs.</summary>
    public int Id => _process.Id;

    /// <summary>Starts the etcd that AO_ETCD names, else the one on the PATH. Its data is in memory where the system
    /// has such a folder, since a disk would be measured with everything else.</summary>
    public static Task<EtcdProcess> StartAsync() => StartAsync(
        [Environment.GetEnvironmentVariable("AO_ETCD") ?? "etcd"],
        Directory.Exists(RamDisk)
            ? Directory.CreateDirectory(Path.Combine(RamDisk, $"bench-etcd-{Environment.ProcessId}-{FreePort()}"))
            : Directory.CreateTempSubdirectory("bench-etcd-"));

    /// <summary>Starts a program that takes etcd's flags.</summary>
    /// <param name="program">Its file, and what comes before the flags.</param>
    /// <param name="data">Is deleted in the end.</param>
    public static async Task<EtcdProcess> StartAsync(ImmutableArray<string> program, DirectoryInfo data) =>
        (await StartAsync(program, [data]))[0];

    /// <summary>Starts a cluster of such a program, a member for each folder. The leader comes first.</summary>
    public static async Task<ImmutableArray<EtcdProcess>> StartAsync(
        ImmutableArray<string> program, ImmutableArray<DirectoryInfo> folders)
    {
        string[] peers = [.. folders.Select(_ => $"http://127.0.0.1:{FreePort()}")];
        EtcdProcess[] members = [.. folders.Select((data, i) =>
        {
            int client = FreePort();
            var start = new ProcessStartInfo(program[0],
            [
                .. program[1..], "--name", $"n{i}", "--data-dir", data.FullName,
                "--listen-client-urls", $"http://127.0.0.1:{client}",
                "--advertise-client-urls", $"http://127.0.0.1:{client}",
                "--listen-peer-urls", peers[i], "--initial-advertise-peer-urls", peers[i],
                "--quota-backend-bytes", $"{8L << 30}",
                "--initial-cluster", string.Join(',', peers.Select((url, n) => $"n{n}={url}")),
            ]);
            (start.RedirectStandardError, start.RedirectStandardOutput) = (true, true);
            return new EtcdProcess(start, data, new EtcdEndpoint("127.0.0.1", client, Tls: false));
        })];
        StatusResponse[] states = await Task.WhenAll(members.Select(member => member.ReadyAsync()));
        return [.. members.Index().OrderBy(one => states[one.Index].Leader != states[one.Index].Header.MemberId)
            .Select(one => one.Item)];
    }

    /// <summary>Waits until it has caught up with a leader.</summary>
    public async Task<StatusResponse> ReadyAsync()
    {
        await using EtcdClient client = Client();
        for (long start = Stopwatch.GetTimestamp(); ;)
        {
            try
            {
                await client.Kv.GetAsync("ready");
                return await client.Maintenance.StatusAsync();
            }
            catch (EtcdException) when (!_process.HasExited && Stopwatch.GetElapsedTime(start).TotalMinutes < 3)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(50), EtcdDefaults.Clock);
            }
        }
    }

    /// <summary>Ends it as a crash does.</summary>
    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    /// <summary>Starts it again on its folder.</summary>
    public void Restart()
    {
        _process.Dispose();
        _process = Launch(_start);
    }

    public EtcdClient Client() => new(new EtcdClientOptions { Endpoints = { Endpoint } });

    public void Dispose()
    {
        if (_isOver)
        {
            return;
        }

        _isOver = true;
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        Kill();
        _process.Dispose();
        _data.Delete(recursive: true);
    }

    private void OnExit(object? sender, EventArgs arguments) => Dispose();

    private static Process Launch(ProcessStartInfo start)
    {
        Process process = Process.Start(start) ?? throw new InvalidOperationException("etcd did not start.");
        process.ErrorDataReceived += static (_, _) => { };
        process.OutputDataReceived += static (_, _) => { };
        process.BeginErrorReadLine();
        process.BeginOutputReadLine();
        return process;
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
