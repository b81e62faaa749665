using System.Text.Json.Nodes;
using ActorOrchestrator.Deployment.Tests.Outages;

namespace ActorOrchestrator.Deployment.Tests.Units;

/// <summary>
/// Goal: the units of docs/operate make one cluster of three machines, in which a command reaches whom it means.
/// Method: their command lines and variables run in three network namespaces, without systemd.
/// </summary>
public sealed class UnitTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-units-").FullName;

    public UnitTests()
    {
        using var secret = new SecretFile();
        File.Copy(secret.Path, Path.Combine(_folder, "secret.key")); // The copy keeps the mode.
    }

    [MachinesFact]
    public async Task A_backup_is_saved_and_a_client_without_the_secret_is_refused()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "m3", "ao-backup"));
        await using var machines = new Machines();
        await machines.ConnectAsync();
        ToolProcess[] members = [.. Machines.Names.Select(name => Start(machines, name, "ao-etcd.service"))];
        await Task.WhenAll(members.Select(member => member.LineAsync(
            line => line.Contains("ready to serve", StringComparison.Ordinal), "a member was ready")));

        // The unit is restarted if it fails, as it does when a busy machine is slow to connect.
        await RealTime.Eventually(async () =>
        {
            ToolProcess backup = Start(machines, "m3", "ao-backup.service");
            await backup.EndAsync("the end of the backup");
            Assert.True(File.Exists(Path.Combine(_folder, "m3", "ao-backup", "latest.snap")), backup.Output);
        });
        ToolProcess stranger = machines.Start("m2", [Site.Ao, "kv", "put", "a", "b"], DefaultsOf("m2"));
        await stranger.EndAsync("the end of the put");

        Assert.NotEqual(0, stranger.ExitCode);
    }

    [MachinesFact]
    public async Task A_drain_from_one_machine_ends_the_node_of_another()
    {
        await using var machines = new Machines();
        await machines.ConnectAsync();
        _ = Machines.Names.Select(name => Start(machines, name, "ao-etcd.service")).ToArray();
        ToolProcess[] nodes = [.. Machines.Names.Select(name => Start(machines, name, "ao-node.service"))];
        await UntilAsync("m1 m2 m3 m1 m2 m3");

        (int exit, string said) = await RunAsync("member", "drain", "m2", "--yes");
        await nodes[1].EndAsync($"the end of m2 after: {said}");

        Assert.Equal((0, 0, false), (exit, nodes[1].ExitCode, nodes[0].HasExited));
        await UntilAsync("m1 m3 m1 m3");
        Assert.Equal((0, "[]"), await RunAsync("status", "--alerts", "-o", "json"));

        async Task<(int, string)> RunAsync(params string[] words)
        {
            ToolProcess ao = machines.Start(
                "m1", [Site.Ao, .. words, "--secret-key-file", $"{_folder}/secret.key"],
                DefaultsOf("m1"));
            await ao.EndAsync($"the end of ao {words[0]}");
            return (ao.ExitCode, ao.Output.Trim());
        }

        async Task UntilAsync(string members)
        {
            (int Exit, string Output) status = default;
            await RealTime.UntilAsync(
                async () => (status = await RunAsync("status", "-o", "json")).Exit is 0 && members.Equals(
                    string.Join(' ', JsonNode.Parse(status.Output)!.AsArray().Select(one => one!["member"])),
                    StringComparison.Ordinal),
                () => $"{status}\n{string.Concat(nodes.Select(node => node.Output))}", TimeSpan.FromSeconds(1));
        }
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>The file /etc/default/ao of installing.md.</summary>
    private static Dictionary<string, string> DefaultsOf(string machine) => new(StringComparer.Ordinal)
    {
        ["NODE_ADDRESS"] = Machines.AddressOf(machine),
        ["STORE_MEMBERS"] =
            string.Join(',', Machines.Names.Select(name => $"{name}=https://{Machines.AddressOf(name)}:2380")),
        ["AO_ENDPOINTS"] =
            string.Join(',', Machines.Names.Select(name => $"https://{Machines.AddressOf(name)}:2379")),
    };

    // The shell expands ${A} and $A as systemd does, as long as no value has a blank.
    private ToolProcess Start(Machines machines, string machine, string unit)
    {
        string[] lines = Checkout.Read($"docs/operate/{unit}").Replace("\\\n", "").Replace("%H", machine)
            .Replace("%d", _folder).Replace("/var/lib", $"{_folder}/{machine}").Replace("/opt/ao/ao", Site.Ao)
            .Split('\n');
        Dictionary<string, string> variables = DefaultsOf(machine);
        foreach (string pair in ValuesOf("Environment=").Reverse().SelectMany(line => line.Split(' ')))
        {
            variables.TryAdd(pair.Split('=')[0], pair.Split('=', 2)[1]);
        }

        return machines.Start(machine, ["sh", "-c", $"exec {ValuesOf("ExecStart=").Single()}"], variables);

        IEnumerable<string> ValuesOf(string key) =>
            lines.Where(line => line.StartsWith(key, StringComparison.Ordinal)).Select(line => line[key.Length..]);
    }
}
