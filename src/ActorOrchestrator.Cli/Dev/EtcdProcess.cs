using System.Globalization;
using System.Net;
using ActorOrchestrator.Cli.Serving;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>An etcd with one member on the loopback interface, for as long as this process lives.</summary>
/// <remarks>It is stopped by <see cref="DisposeAsync"/>, and however this process ends, also by SIGKILL.</remarks>
internal sealed class EtcdProcess : IAsyncDisposable
{
    private const string Greeting = "ready to serve client requests";
    private const string PortClash = "address already in use";

    private readonly ChildProcess _process;

    private EtcdProcess(ChildProcess process, EtcdEndpoint endpoint) => (_process, Endpoint) = (process, endpoint);

    /// <summary>The program: the server that is in ao.</summary>
    public static ImmutableArray<string> Embedded => [.. Programs.Ao, ServerProcess.Verb];

    /// <summary>The program: etcd itself.</summary>
    /// <exception cref="CliException">AO-CLI-9100: it is not installed.</exception>
    public static ImmutableArray<string> Real =>
        [Programs.Find("etcd", Environment.GetEnvironmentVariable("PATH")) ?? throw new CliException("AO-CLI-9100")];

    /// <summary>Where it answers.</summary>
    public EtcdEndpoint Endpoint { get; }

    /// <summary>Its process.</summary>
    public int Id => _process.Id;

    /// <summary>Completes when it has ended, by itself or by <see cref="DisposeAsync"/>.</summary>
    public Task Ended => _process.Ended;

    /// <summary>What it has logged last.</summary>
    public ImmutableArray<string> Log => _process.Log;

    /// <summary>Starts it, and waits until it serves.</summary>
    /// <param name="program"><see cref="Embedded"/> or <see cref="Real"/>: they have the same flags.</param>
    /// <param name="folder">Its data; made if it is not there, and kept.</param>
    /// <param name="port">The port for clients; 0 takes a free one.</param>
    /// <param name="time">The clock for the bounds.</param>
    /// <param name="stop">Gives up, and stops it.</param>
    /// <exception cref="CliException">AO-CLI-9101: it ended, with its last lines. AO-CLI-9102: it does not
    /// serve.</exception>
    public static async Task<EtcdProcess> StartAsync(
        ImmutableArray<string> program, string folder, int port, TimeProvider time, CancellationToken stop)
    {
        for (int clash = 1; ; clash++)
        {
            ImmutableArray<int> free = FreePorts.Take(2);
            EtcdProcess etcd = Start(program, folder, port == 0 ? free[0] : port, free[1], time);
            try
            {
                await etcd.WaitUntilServingAsync(time, stop);
                return etcd;
            }
            catch (Exception failure)
            {
                await etcd.DisposeAsync();

                // Somebody was faster: other ports, unless this one was asked for.
                bool retry = port == 0 && clash < Limits.PortClashes && failure is CliException refused
                    && refused.Fault.Details.Any(line => line.Contains(PortClash, StringComparison.OrdinalIgnoreCase));
                if (!retry)
                {
                    throw;
                }
            }
        }
    }

    /// <summary>Stops it as an operator does, and kills it if that takes too long.</summary>
    public ValueTask DisposeAsync() => _process.DisposeAsync();

    private static EtcdProcess Start(
        ImmutableArray<string> program, string folder, int clientPort, int peerPort, TimeProvider time)
    {
        var endpoint = new EtcdEndpoint(IPAddress.Loopback.ToString(), clientPort, Tls: false);
        var peer = new EtcdEndpoint(IPAddress.Loopback.ToString(), peerPort, Tls: false);
        string name = string.Create(CultureInfo.InvariantCulture, $"dev-{peerPort}");
        ImmutableArray<string> command =
        [
            .. program,
            $"--name={name}",
            $"--data-dir={folder}",
            $"--listen-client-urls={endpoint}",
            $"--advertise-client-urls={endpoint}",
            $"--listen-peer-urls={peer}",
            $"--initial-advertise-peer-urls={peer}",
            $"--initial-cluster={name}={peer}",
        ];
        Directory.CreateDirectory(folder);
        return new EtcdProcess(ChildProcess.Start(command, Limits.EtcdStop, time, Greeting), endpoint);
    }

    private async Task WaitUntilServingAsync(TimeProvider time, CancellationToken stop)
    {
        try
        {
            await Task.WhenAny(_process.Ready, Ended).WaitAsync(Limits.EtcdStart, time, stop);
        }
        catch (TimeoutException)
        {
            throw new CliException("AO-CLI-9102", details: Log);
        }

        if (!_process.Ready.IsCompleted)
        {
            throw new CliException("AO-CLI-9101", $"etcd exited with code {_process.ExitCode}.", details: Log);
        }
    }
}
