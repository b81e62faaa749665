using System.Diagnostics;

namespace ActorOrchestrator.Deployment.Tests.Units;

/// <summary>Three network namespaces on one bridge, inside a user namespace: they need no root, and reach nothing else.
/// </summary>
internal sealed class Machines : IAsyncDisposable
{
    public static readonly ImmutableArray<string> Names = ["m1", "m2", "m3"];

    private static readonly ImmutableArray<string> Holder = ["sh", "-c", "echo up; exec sleep infinity"];

    private readonly List<ToolProcess> _processes = [];
    private readonly Dictionary<string, int> _pids = new(StringComparer.Ordinal);

    /// <summary>Containers often forbid them.</summary>
    public static bool ArePossible()
    {
        if (!OperatingSystem.IsLinux())
        {
            return false;
        }

        using var probe = Process.Start(
            "sh", ["-c", "unshare -Urn ip link add name a type veth peer name b >/dev/null 2>&1"]);
        probe.WaitForExit();
        return probe.ExitCode is 0;
    }

    public static string AddressOf(string name) => $"10.200.0.{name[1..]}";

    public async Task ConnectAsync()
    {
        await HoldAsync("switch", ToolProcess.Start("unshare", ["-Urn", .. Holder]));
        await ShellAsync("switch", "ip link add name lan type bridge && ip link set lan up");
        foreach (string name in Names)
        {
            await HoldAsync(name, Enter("switch", ["unshare", "-n", .. Holder], environment: null));
            await ShellAsync(
                "switch",
                $"ip link add name {name} type veth peer name eth0 netns {_pids[name]} "
                + $"&& ip link set {name} master lan up");
            await ShellAsync(
                name, $"ip link set lo up && ip addr add {AddressOf(name)}/24 dev eth0 && ip link set eth0 up");
        }
    }

    public ToolProcess Start(string machine, IEnumerable<string> words, IReadOnlyDictionary<string, string> environment)
    {
        _processes.Add(Enter(machine, words, environment));
        return _processes[^1];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ToolProcess process in Enumerable.Reverse(_processes))
        {
            await process.DisposeAsync();
        }
    }

    private async Task HoldAsync(string name, ToolProcess holder)
    {
        _processes.Add(holder);
        _pids[name] = holder.Id;
        await holder.LineAsync(line => line is "up", $"the namespace {name}");
    }

    private async Task ShellAsync(string machine, string script)
    {
        await using ToolProcess shell = Enter(machine, ["sh", "-c", script], environment: null);
        await shell.EndAsync(script);
        Assert.True(shell.ExitCode is 0, shell.Output);
    }

    private ToolProcess Enter(
        string machine, IEnumerable<string> words, IReadOnlyDictionary<string, string>? environment) =>
        ToolProcess.Start(
            "nsenter", ["-t", $"{_pids[machine]}", "-U", "-n", "--preserve-credentials", .. words], environment);
}

/// <summary>A test that is reported as skipped where there are no <see cref="Machines"/>.</summary>
internal sealed class MachinesFactAttribute : FactAttribute
{
    public MachinesFactAttribute()
    {
        if (!Machines.ArePossible())
        {
            Skip = "It needs unshare, ip, and the right to make user and network namespaces.";
        }
    }
}
