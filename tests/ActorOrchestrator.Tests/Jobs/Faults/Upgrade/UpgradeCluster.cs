namespace ActorOrchestrator.Tests.Jobs.Faults.Upgrade;

/// <summary>Processes of <see cref="UpgradeNode"/> from two releases.</summary>
/// <param name="releasedProgram">The result of <see cref="BuildReleaseAsync"/>.</param>
internal sealed class UpgradeCluster(ServerProcess etcd, UpgradeLedger ledger, string releasedProgram)
    : IAsyncDisposable
{
    public const string Released = "released";
    public const string Current = "current";

    private const int LinesShown = 20;

    // Each poll audits the whole ledger.
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<string, Node> _members = new(StringComparer.Ordinal);
    private int _started;

    public string[] Processes => [.. _members.Values.Select(node => node.Name)];

    public static Task<string> BuildReleaseAsync()
    {
        string folder = Checkout.PathOf("tests/ActorOrchestrator.Tests/Jobs/Faults");
        string[] files =
        [
            "Entry.cs", "Witness.cs", "WitnessReader.cs", "Upgrade/LedgerSummary.cs", "Upgrade/Traffic.cs",
            "Upgrade/UpgradeActor.cs", "Upgrade/UpgradeEntity.cs", "Upgrade/UpgradeLedger.cs",
            "Upgrade/UpgradeNode.cs",
        ];
        string[] sources = [.. files.Select(file => Path.Combine(folder, file))];
        return ReleasedProgram.Last.BuildAsync(typeof(UpgradeNode), sources);
    }

    public void Start(string member, string release)
    {
        _started++;
        string name = UpgradeLedger.ProcessName(release, _started);
        string[] args = [$"{etcd.Endpoint}", ledger.Folder, name, member];
        ToolProcess process = release is Released
            ? ToolProcess.Start("dotnet", [releasedProgram, .. args])
            : Program.Start([nameof(UpgradeNode), .. args]);
        _members.Add(member, new Node(name, process));
    }

    /// <summary>Shuts a member down gracefully, and asserts that its exit code is 0.</summary>
    public async Task StopAsync(string member)
    {
        Node node = _members[member];
        node.Process.Signal(Signals.Terminate);
        await node.Process.EndAsync($"the end of {node.Name} after SIGTERM");
        Assert.True(node.Process.ExitCode == 0, Report([$"{node.Name} has exited with {node.Process.ExitCode}."]));
        _members.Remove(member);
        await node.Process.DisposeAsync();
    }

    /// <summary>Waits until the ledger lacks nothing. An exit, a duplicate or a wrong order fails at once.</summary>
    public Task UntilAsync(string what, Func<Entry[], IEnumerable<string>> missing)
    {
        return RealTime.UntilAsync(IsComplete, () => $"Missing:\n{Report(missing(ledger.Read()))}", Poll, what);

        bool IsComplete()
        {
            Entry[] entries = ledger.Read();
            string[] faults =
            [
                .. _members.Values.Where(node => node.Process.HasExited)
                    .Select(node => $"{node.Name} has exited with {node.Process.ExitCode}."),
                .. UpgradeAudit.DuplicatedOrReordered(entries),
            ];
            Assert.True(faults is [], Report(faults));
            return !missing(entries).Any();
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (Node node in _members.Values)
        {
            await node.Process.DisposeAsync();
        }
    }

    private string Report(IEnumerable<string> findings)
    {
        List<string> lines = [.. findings.Distinct(StringComparer.Ordinal).Take(LinesShown)];
        foreach (Node node in _members.Values)
        {
            lines.Add($"{node.Name} logged:");
            lines.AddRange(node.Process.Output.Split('\n').TakeLast(LinesShown));
        }

        return string.Join('\n', lines);
    }

    private sealed record Node(string Name, ToolProcess Process);
}
