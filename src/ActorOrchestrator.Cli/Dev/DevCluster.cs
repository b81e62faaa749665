using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Connecting;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>A cluster on this machine: an etcd, and members that are processes of their own.</summary>
internal sealed class DevCluster : IAsyncDisposable
{
    private const int UsualPort = 2379;

    private readonly string _folder;
    private readonly DevSetting _setting;
    private readonly DevEtcd? _etcd;
    private readonly DirectoryInfo? _temporary;
    private readonly IDisposable? _reservation;
    private int _capacity = 1;

    private DevCluster(
        string folder, EtcdAddress address, DevSetting setting, DevEtcd? etcd, string data, DirectoryInfo? temporary)
    {
        (_folder, Address, _setting, _etcd, Data, _temporary) = (folder, address, setting, etcd, data, temporary);
        bool isOnPath = Programs.Find("ao", Environment.GetEnvironmentVariable("PATH")) is not null;
        _reservation = DevFolder.TryReserve(folder);
        if (_reservation is null)
        {
            // Other commands cannot find this cluster through the folder, so the hints name its address.
            Tool = $"{(isOnPath ? "ao" : Environment.ProcessPath)} --endpoints {address}";
            return;
        }

        DevFolder.WriteEndpoints(folder, address);
        Tool = DevFolder.LinkTool(folder, Environment.ProcessPath!, isOnPath);
    }

    /// <summary>Where its etcd answers.</summary>
    public EtcdAddress Address { get; }

    /// <summary>Where all keep their data.</summary>
    public string Data { get; }

    /// <summary>What people type to start this program.</summary>
    public string Tool { get; }

    /// <summary>The address of its web page; null for none.</summary>
    public string? Dashboard { get; set; }

    /// <summary>Its members.</summary>
    public ImmutableArray<NodeProcess> Nodes { get; private set; } = [];

    /// <summary>The members of its own etcd, if that has several.</summary>
    public ImmutableArray<EtcdProcess> EtcdMembers => _etcd is { Members: [_, _, ..] members } ? members : [];

    /// <summary>Starts etcd, unless there is one.</summary>
    /// <param name="setting">What is wanted.</param>
    /// <param name="folder">Where other verbs look for the cluster.</param>
    /// <param name="time">The clock.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="CliException">AO-CLI-9100 to 9102: etcd cannot be started.</exception>
    public static async Task<DevCluster> StartAsync(
        DevSetting setting, string folder, TimeProvider time, CancellationToken stop)
    {
        DirectoryInfo? temporary = setting.Data is null ? Directory.CreateTempSubdirectory("ao-dev-") : null;
        string all = Path.GetFullPath(setting.Data ?? temporary!.FullName);
        if (setting.Etcd is { } given)
        {
            return new DevCluster(folder, given, setting, etcd: null, all, temporary);
        }

        try
        {
            // People expect the usual port; who runs it once needs none in particular.
            int port = !setting.IsOnce && FreePorts.IsFree(UsualPort) ? UsualPort : 0;
            string data = Path.Combine(all, "etcd");
            EtcdProgram program = setting.IsRealEtcd
                ? EtcdProgram.Real()
                : EtcdProgram.Embedded(setting.Secret) with { HasTls = !setting.Insecure };
            DevEtcd etcd = await DevEtcd.StartAsync(program, data, setting.EtcdMembers, port, time, stop);
            return new DevCluster(folder, etcd.Address, setting, etcd, all, temporary);
        }
        catch
        {
            temporary?.Delete(recursive: true);
            throw;
        }
    }

    /// <summary>A client of its etcd; the caller disposes it.</summary>
    public IEtcdClient Connect(Call call)
    {
        Settings settings = call.Settings with { Endpoints = Address };
        if (_etcd is not null && !settings.IsTimeoutGiven)
        {
            settings = settings with { Timeout = Limits.DevTimeout };
        }

        return call.Shell.Connect(settings.ClientOptions(call.Shell.Time));
    }

    /// <summary>Starts the members.</summary>
    /// <param name="count">How many.</param>
    /// <param name="capacity">How many sources each serves.</param>
    /// <param name="time">The clock.</param>
    public void StartNodes(int count, int capacity, TimeProvider time)
    {
        _capacity = capacity;
        Nodes = [.. Enumerable.Range(1, count).Select(number => StartNode($"n{number}", time))];
    }

    /// <summary>Runs work that waits for a leader, and cancels it when no member is left to become one.</summary>
    /// <exception cref="CliException">AO-CLI-9112: all members have exited, with the last lines of the first.
    /// </exception>
    public async Task WhileNodesRunAsync(Func<CancellationToken, Task> work, CancellationToken stop)
    {
        using var abandon = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task working = work(abandon.Token);
        await Task.WhenAny(working, Task.WhenAll(Nodes.Select(node => node.Process.Ended)));
        if (working.IsCompleted || stop.IsCancellationRequested)
        {
            await working;
            return;
        }

        await abandon.CancelAsync();
        await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        throw new CliException("AO-CLI-9112", details: Nodes[0].Process.Log);
    }

    /// <summary>Ends a member at once, as a power cut does.</summary>
    public void Kill(string name) =>
        Nodes.FirstOrDefault(node => node.Name.Equals(name, StringComparison.Ordinal))?.Process.Kill();

    /// <inheritdoc cref="DevEtcd.Kill"/>
    public void KillEtcd(string name) => _etcd?.Kill(name);

    /// <summary>Starts members again that have ended, also those of etcd, with their names and data.</summary>
    public async Task RestartAsync(TimeProvider time)
    {
        await (_etcd?.RestartAsync(time) ?? Task.CompletedTask);
        foreach (NodeProcess node in Nodes.Where(node => node.Process.ExitCode is not null))
        {
            await node.DisposeAsync();
            Nodes = Nodes.Replace(node, StartNode(node.Name, time));
        }
    }

    /// <summary>Lets all members hand their work over, and waits for them.</summary>
    /// <returns>What each has ended with.</returns>
    public async Task<ImmutableArray<int>> StopNodesAsync() =>
        [.. await Task.WhenAll(Nodes.Select(node => node.Process.StopAsync()))];

    private NodeProcess StartNode(string name, TimeProvider time) =>
        NodeProcess.Start(name, Address, _setting, Path.Combine(Data, "nodes"), _capacity, time);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_reservation is not null)
        {
            _reservation.Dispose();
            DevFolder.Clear(_folder);
        }

        // Whoever still runs was not drained, since something has failed: nobody wants to wait for that now.
        foreach (NodeProcess node in Nodes)
        {
            node.Process.Kill();
        }

        await Task.WhenAll(Nodes.Select(node => node.DisposeAsync().AsTask()));
        if (_etcd is not null)
        {
            await _etcd.DisposeAsync();
        }

        _temporary?.Delete(recursive: true);
    }
}
