using System.Globalization;
using System.Net;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>An etcd of one or several members on the loopback interface, for as long as this process lives.</summary>
/// <remarks>It is stopped by <see cref="DisposeAsync"/>, and however this process ends, also by SIGKILL.</remarks>
internal sealed class DevEtcd : IAsyncDisposable
{
    private const string PortClash = "address already in use";

    // Members remember each other's addresses, so a folder that is used again needs the same ports.
    private const string PeerPortsFile = "peer-ports";

    private DevEtcd(ImmutableArray<EtcdProcess> members) => Members = members;

    /// <summary>Its members.</summary>
    public ImmutableArray<EtcdProcess> Members { get; private set; }

    /// <summary>Where they answer.</summary>
    public EtcdAddress Address => new([.. Members.Select(member => member.Endpoint)]);

    /// <summary>Starts it, and waits until every member serves.</summary>
    /// <param name="program">Ours or etcd itself: they have the same flags.</param>
    /// <param name="folder">Its data; made if it is not there, and kept.</param>
    /// <param name="members">How many members it has.</param>
    /// <param name="port">The first member's port for clients; 0 takes a free one.</param>
    /// <param name="time">The clock for the bounds.</param>
    /// <param name="stop">Gives up, and stops it.</param>
    /// <exception cref="CliException">AO-CLI-9003: the folder has another number of members. AO-CLI-9101: a member
    /// ended, with its last lines. AO-CLI-9102: it does not serve.</exception>
    public static async Task<DevEtcd> StartAsync(
        EtcdProgram program, string folder, int members, int port, TimeProvider time, CancellationToken stop)
    {
        ImmutableArray<int> known = KnownPeerPorts(folder, members);
        for (int clash = 1; ; clash++)
        {
            ImmutableArray<int> free = FreePorts.Take(2 * members);
            ImmutableArray<int> clients = port == 0 ? free[..members] : free[..members].SetItem(0, port);
            DevEtcd etcd = Start(program, folder, clients, known.IsEmpty ? free[members..] : known, time);
            try
            {
                await etcd.WaitUntilServingAsync(time, stop);
                return etcd;
            }
            catch (Exception failure)
            {
                await etcd.DisposeAsync();

                // Another process was faster: other ports, unless this one was asked for.
                bool retry = port == 0 && clash < Limits.PortClashes && failure is CliException refused
                    && refused.Fault.Details.Any(line => line.Contains(PortClash, StringComparison.OrdinalIgnoreCase));
                if (!retry)
                {
                    throw;
                }

                if (members > 1 && known.IsEmpty)
                {
                    Forget(folder, etcd.Members);
                }
            }
        }
    }

    /// <summary>Ends a member at once, as a power cut does, unless that would leave no majority.</summary>
    public void Kill(string name)
    {
        if (Members.Count(member => member.Process.ExitCode is null) - 1 > Members.Length / 2)
        {
            Members.Single(member => member.Name.Equals(name, StringComparison.Ordinal)).Process.Kill();
        }
    }

    /// <summary>Starts members again that have ended, with their ports and data.</summary>
    public async Task RestartAsync(TimeProvider time)
    {
        foreach (EtcdProcess member in Members.Where(member => member.Process.ExitCode is not null))
        {
            await member.Process.DisposeAsync();
            Members = Members.Replace(member, EtcdProcess.Start(member.Name, member.Endpoint, member.Command, time));
        }
    }

    /// <summary>Stops the members as an operator does, and kills those that take too long.</summary>
    public async ValueTask DisposeAsync()
    {
        // One after the other: a leader would wait in vain for a successor that is stopping too.
        foreach (EtcdProcess member in Members)
        {
            await member.Process.DisposeAsync();
        }
    }

    private async Task WaitUntilServingAsync(TimeProvider time, CancellationToken stop)
    {
        // The first failure counts: without that member the others may wait for ever.
        await foreach (Task next in Task.WhenEach(Members.Select(member => member.WaitUntilServingAsync(time, stop))))
        {
            await next;
        }
    }

    private static DevEtcd Start(
        EtcdProgram program, string folder, ImmutableArray<int> clients, ImmutableArray<int> peers, TimeProvider time)
    {
        string[] names = [.. peers.Select((_, at) => $"e{at + 1}")];
        string cluster = string.Join(',', names.Zip(peers, (name, peer) => $"{name}={Loopback(peer)}"));
        Directory.CreateDirectory(folder);
        if (peers.Length > 1)
        {
            File.WriteAllLines(Path.Combine(folder, PeerPortsFile), peers.Select(peer => $"{peer}"));
        }

        return new([.. names.Select((name, at) => EtcdProcess.Start(
            name,
            Loopback(clients[at]),
            [
                .. program.Command,
                $"--name={name}",
                $"--data-dir={(peers.Length > 1 ? Path.Combine(folder, name) : folder)}",
                $"--listen-client-urls={Loopback(clients[at])}",
                $"--advertise-client-urls={Loopback(clients[at])}",
                $"--listen-peer-urls={Loopback(peers[at])}",
                $"--initial-advertise-peer-urls={Loopback(peers[at])}",
                $"--initial-cluster={cluster}",
            ],
            time))]);

        EtcdEndpoint Loopback(int port) => new(IPAddress.Loopback.ToString(), port, program.HasTls);
    }

    /// <returns>None for a new folder, or one of a single member.</returns>
    private static ImmutableArray<int> KnownPeerPorts(string folder, int members)
    {
        string file = Path.Combine(folder, PeerPortsFile);
        ImmutableArray<int> ports = File.Exists(file)
            ? [.. File.ReadAllLines(file).Select(line => int.Parse(line, CultureInfo.InvariantCulture))]
            : [];
        int found = Directory.Exists(Path.Combine(folder, "member")) ? 1 : ports.Length;
        return found == 0 || found == members
            ? ports
            : throw CliException.Usage(
                "AO-CLI-9003", $"--etcd-members is {members}, but the etcd in {folder} has {found}.",
                $"Use --etcd-members {found}, or choose another folder.");
    }

    // What was founded a moment ago has no data yet, only addresses that did not work.
    private static void Forget(string folder, ImmutableArray<EtcdProcess> members)
    {
        foreach (string data in members.Select(member => Path.Combine(folder, member.Name)).Where(Directory.Exists))
        {
            Directory.Delete(data, recursive: true);
        }
    }
}
