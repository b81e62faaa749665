using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Dashboard.Contracts;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>A member as its own process, <c>ao node</c>: it can be stopped, paused and killed, and be asked how it
/// is.</summary>
internal sealed class AoNode : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly NodeClient _client = new(RealTime.Patience, RealTime.Clock, new WebSecurity());

    private AoNode(string name, ToolProcess process, MemberInfo member) =>
        (Name, Process, Member) = (name, process, member);

    /// <summary>The program that was built.</summary>
    public static string Ao { get; } = Path.Combine(AppContext.BaseDirectory, "ao");

    public string Name { get; }

    /// <summary>For signals: SIGSTOP, SIGKILL.</summary>
    public ToolProcess Process { get; }

    /// <summary>Where its API answers.</summary>
    public MemberInfo Member { get; }

    /// <summary>Starts a member, and waits until its API answers.</summary>
    /// <param name="etcd">Its store, or a proxy in front of it.</param>
    /// <param name="name">Its name.</param>
    /// <param name="options">More of <c>ao node</c>.</param>
    public static Task<AoNode> StartAsync(EtcdEndpoint etcd, string name, params string[] options) =>
        StartAsync(new EtcdAddress(etcd), name, ImmutableDictionary<string, string>.Empty, options);

    /// <inheritdoc cref="StartAsync(EtcdEndpoint, string, string[])"/>
    /// <param name="etcd">Its store, or a proxy in front of it.</param>
    /// <param name="name">Its name.</param>
    /// <param name="environment">Variables of the process, such as ACTORORCHESTRATOR__DEMO__SESSIONTTL.</param>
    /// <param name="options">More of <c>ao node</c>.</param>
    public static async Task<AoNode> StartAsync(
        EtcdAddress etcd, string name, IReadOnlyDictionary<string, string> environment, params string[] options)
    {
        var process = ToolProcess.Start(
            Ao, ["node", "--name", name, "--endpoints", $"{etcd}", "--output", "plain", .. options],
            environment);
        string line = await process.LineAsync(
            one => one.StartsWith($"{name}\thttp", StringComparison.Ordinal), $"{name} had its address");
        return new AoNode(name, process, new MemberInfo(name, line.Split('\t')[1], "", "", default));
    }

    /// <summary>How it is now.</summary>
    public Task<NodeStatus> StatusAsync() =>
        _client.GetAsync(Member, "/status", ApiJson.Default.NodeStatus, CancellationToken.None);

    /// <summary>Asks how it is until it is as wanted.</summary>
    public async Task<NodeStatus> UntilAsync(Func<NodeStatus, bool> wanted, string what)
    {
        NodeStatus? status = null;
        await RealTime.UntilAsync(async () => wanted(status = await StatusAsync()), () => $"{status}", Pause, what);
        return status!;
    }

    /// <summary>SIGTERM, as an operator stops it.</summary>
    /// <returns>What it has ended with.</returns>
    public async Task<int> StopAsync()
    {
        Process.Signal(Signals.Terminate);
        await Process.EndAsync($"the end of {Name} after SIGTERM");
        return Process.ExitCode;
    }

    /// <summary>The members that are registered in a store.</summary>
    public static async Task<string[]> MembersAsync(IEtcdClient etcd)
    {
        var root = KeyPrefix.Of("/dm/default/");
        return [.. (await MemberDirectory.ReadAsync(etcd, root, CancellationToken.None)).Select(one => one.Id)];
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await Process.DisposeAsync();
    }
}
