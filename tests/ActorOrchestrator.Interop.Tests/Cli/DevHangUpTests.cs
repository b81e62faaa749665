using System.Net.NetworkInformation;

namespace ActorOrchestrator.Interop.Tests.Cli;

[Collection(Lanes.Busy)]
public sealed class DevHangUpTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-");

    [UnixFact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Closing_the_terminal_of_the_demo_leaves_no_data_behind()
    {
        // Under nohup, the demo would inherit that the signal is ignored.
        await using var dev = ToolProcess.Start(
            "env",
            [
                "--default-signal=HUP", $"--chdir={_folder.FullName}", $"TMPDIR={_folder.FullName}",
                AoNode.Ao, "dev", "--once", "--nodes", "1", "--dashboard", "off",
            ]);
        await dev.LineAsync(line => line.Contains("jobs running", StringComparison.Ordinal), "the jobs");
        Assert.NotEmpty(_folder.GetDirectories("ao-dev-*"));

        dev.Signal(Signals.HangUp);
        await dev.EndAsync("the end of the demo");

        Assert.Empty(_folder.GetDirectories("*ao*"));
    }

    [UnixFact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_etcd_of_the_demo_ends_when_the_process_group_of_the_demo_is_killed()
    {
        // With setsid, the demo leads a group of its own, as a job of a shell does.
        await using var dev = ToolProcess.Start(
            "setsid",
            [
                "env", $"--chdir={_folder.FullName}", $"TMPDIR={_folder.FullName}",
                AoNode.Ao, "dev", "--once", "--nodes", "1", "--dashboard", "off",
            ]);
        await dev.LineAsync(line => line.Contains("jobs running", StringComparison.Ordinal), "the jobs");
        int port = new Uri(await File.ReadAllTextAsync(Path.Combine(_folder.FullName, ".ao", "endpoints"))).Port;
        Assert.True(IsListening());

        Signals.Send(-dev.Id, Signals.Killed);

        await RealTime.UntilAsync(() => !IsListening());

        bool IsListening() =>
            IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(listener => listener.Port == port);
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
