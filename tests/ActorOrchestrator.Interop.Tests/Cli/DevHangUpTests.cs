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

    public void Dispose() => _folder.Delete(recursive: true);
}
