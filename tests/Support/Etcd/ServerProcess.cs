using System.Net;

namespace ActorOrchestrator.TestSupport;

/// <summary>A member of a real etcd on free ports of the loopback interface, with its data in a temporary
/// folder.</summary>
public sealed class ServerProcess : IAsyncDisposable
{
    // The system gave the ports out as free, and somebody else was faster.
    private const int PortClashesMax = 5;
    private const string ReadyLine = "ready to serve client requests";
    private const string ClashLine = "address already in use";

    private readonly ServerProcessOptions _options;
    private ImmutableArray<string> _clusterFlags = [];
    private ToolProcess? _process;

    private ServerProcess(ServerProcessOptions options, string name, int clientPort, int peerPort)
    {
        _options = options;
        (Name, ClientPort, PeerPort, Flags) = (name, clientPort, peerPort, options.Flags);
        PeerUrl = PeerUrlOf(options.AdvertisedPeerPort(peerPort));
        Folder = Directory.CreateTempSubdirectory("ao-etcd-").FullName;
        Tls = options.Tls ? new TlsFiles(Folder) : null;
    }

    public string Name { get; }

    /// <summary>Where other members reach it.</summary>
    public string PeerUrl { get; }

    /// <summary>Further flags of its next start.</summary>
    public ImmutableArray<string> Flags { get; set; }

    /// <summary>The process that was started last.</summary>
    public ToolProcess Process => _process!;

    /// <summary>Its data folder.</summary>
    public string Data => Path.Combine(Folder, "data");

    public int ClientPort { get; }

    public int PeerPort { get; }

    /// <summary>Data and certificates.</summary>
    public string Folder { get; }

    /// <summary>The certificates, if it serves TLS. Members that start together share them.</summary>
    public TlsFiles? Tls { get; private set; }

    public EtcdEndpoint Endpoint => new(IPAddress.Loopback.ToString(), ClientPort, _options.Tls);

    /// <summary>The program.</summary>
    public EtcdBinary Binary => _options.Binary;

    /// <summary>What it has logged last.</summary>
    public string Log => _process?.Output ?? "";

    /// <summary>Starts a cluster of one member, and waits until it serves.</summary>
    public static async Task<ServerProcess> StartAsync(ServerProcessOptions? options = null) =>
        (await StartClusterAsync((options ?? new()) with { Members = 1 }))[0];

    /// <summary>Starts all members of a cluster, and waits until each serves.</summary>
    public static async Task<ImmutableArray<ServerProcess>> StartClusterAsync(ServerProcessOptions options)
    {
        for (int clash = 1; ; clash++)
        {
            ImmutableArray<ServerProcess> servers = Make(options);
            try
            {
                await Task.WhenAll(servers.Select(server => server.RestoreAsync()));
                await Task.WhenAll(servers.Select(server => server.StartProcessAsync()));
                return servers;
            }
            catch (InvalidOperationException failure)
            {
                foreach (ServerProcess server in servers)
                {
                    await server.DisposeAsync();
                }

                if (!failure.Message.Contains(ClashLine, StringComparison.OrdinalIgnoreCase) || clash == PortClashesMax)
                {
                    throw;
                }
            }
        }
    }

    /// <summary>A member with ports and a folder that is not started yet.</summary>
    public static ServerProcess Prepare(string name, ServerProcessOptions options)
    {
        ImmutableArray<int> ports = FreePorts.Take(2);
        return new ServerProcess(options, name, ports[1], ports[0]);
    }

    /// <summary>SIGKILL: the server says goodbye to nobody.</summary>
    public Task KillAsync() => _process!.KillAsync();

    /// <summary>SIGTERM, as an operator stops it: streams end with GOAWAY; waits until it is gone.</summary>
    public async Task StopAsync()
    {
        _process!.Signal(Signals.Terminate);
        await _process.EndAsync("the end of etcd after SIGTERM");
    }

    /// <summary>SIGSTOP: its connections stay open and nothing answers.</summary>
    public void Pause()
    {
        _process!.Signal(Signals.Stop);
        _process.WaitUntilStopped();
    }

    /// <summary>SIGCONT.</summary>
    public void Resume() => _process!.Signal(Signals.Continue);

    /// <summary>Starts it again on its ports and data, after it was killed if it still runs.</summary>
    public async Task RestartAsync()
    {
        for (int clash = 1; ; clash++)
        {
            try
            {
                await StartProcessAsync();
                return;
            }
            catch (InvalidOperationException failure) when (
                clash < PortClashesMax && failure.Message.Contains(ClashLine, StringComparison.OrdinalIgnoreCase))
            {
                // The next try may find the port free.
            }
        }
    }

    /// <summary>As <see cref="RestartAsync"/>, but does not wait until it serves.</summary>
    public async Task LaunchAsync()
    {
        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        _process = ToolProcess.Start(Binary.Path, [.. Binary.Before, .. Arguments()]);
    }

    /// <summary>Starts a member that was added to a running cluster, and waits until it serves.</summary>
    /// <param name="others">The members that the cluster has.</param>
    public Task JoinAsync(params IEnumerable<ServerProcess> others)
    {
        _clusterFlags = [InitialCluster([.. others, this]), "--initial-cluster-state=existing"];
        return RestartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        Directory.Delete(Folder, recursive: true);
    }

    private static ImmutableArray<ServerProcess> Make(ServerProcessOptions options)
    {
        ImmutableArray<int> ports = options.Ports.IsEmpty ? FreePorts.Take(2 * options.Members) : options.Ports;
        ServerProcess[] servers =
        [
            .. Enumerable.Range(0, options.Members)
                .Select(i => new ServerProcess(options, $"m{i}", ports[2 * i + 1], ports[2 * i])),
        ];
        foreach (ServerProcess server in servers)
        {
            server._clusterFlags = [InitialCluster(servers)];
            server.Tls = servers[0].Tls;
        }

        return [.. servers];
    }

    private static string InitialCluster(IEnumerable<ServerProcess> members) =>
        $"--initial-cluster={string.Join(',', members.Select(member => $"{member.Name}={member.PeerUrl}"))}";

    private string PeerUrlOf(int port) => $"{(_options.PeerTls ? "https" : "http")}://{IPAddress.Loopback}:{port}";

    private Task RestoreAsync() => _options.Restore?.Invoke(
        [$"--name={Name}", $"--data-dir={Data}", .. _clusterFlags, $"--initial-advertise-peer-urls={PeerUrl}"])
        ?? Task.CompletedTask;

    private async Task StartProcessAsync()
    {
        await LaunchAsync();
        await Process.LineAsync(line => line.Contains(ReadyLine, StringComparison.Ordinal), "etcd was ready");
    }

    private List<string> Arguments()
    {
        int election = (int)_options.Election.TotalMilliseconds;
        List<string> arguments =
        [
            $"--name={Name}",
            $"--data-dir={Data}",
            $"--listen-client-urls={Endpoint}",
            $"--advertise-client-urls={Endpoint}",
            $"--listen-peer-urls={PeerUrlOf(PeerPort)}",
            $"--initial-advertise-peer-urls={PeerUrl}",
            .. _options.Restore is null ? _clusterFlags : [],
            $"--election-timeout={election}",
            $"--heartbeat-interval={election / 5}",
            .. Flags,
        ];
        if (Tls is not null)
        {
            arguments.AddRange([$"--cert-file={Tls.ServerCertificate}", $"--key-file={Tls.ServerKey}"]);
        }

        if (Tls is not null && _options.ClientCertificates)
        {
            arguments.AddRange(["--client-cert-auth", $"--trusted-ca-file={Tls.CaFile}"]);
        }

        return arguments;
    }
}
