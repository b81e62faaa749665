using System.Net.NetworkInformation;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: the program of the jobs tutorial and <c>ao</c> work on Windows.
/// Method: they are published for win-x64 and run under Wine. docs/reference/platforms.md lists the limits of that.
/// Wine cannot accept TLS connections, so every store serves plaintext.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class WindowsTests(PackedFeed feed, WinePrefix wine) : IClassFixture<WinePrefix>
{
    private const string Runtime = "win-x64";

    private static readonly string[] Tenants = [.. Enumerable.Range(1, 20).Select(number => $"tenant-{number:00}")];

    private string Ao => Path.Combine(feed.PublishAo(Runtime), "ao.exe");

    [Fact]
    public async Task The_program_of_the_tutorial_runs_its_jobs_and_resumes_them_from_their_checkpoints()
    {
        string folder = await wine.CreateFolderAsync("jobs");
        string code = await File.ReadAllTextAsync(Checkout.PathOf("samples/FirstJobs/Program.cs"));
        var tutorial = new Example("FirstJobs", code, Published.PackagesToAdd("docs/start/first-jobs.md"));
        tutorial.WriteTo(Path.Combine(feed.Users, "windows"), etcd: "unused");
        feed.Open("windows").Run("dotnet", "publish", "--nologo", "-r", Runtime, "--self-contained", "-o", folder);

        (string[] firstStarts, string[] firstStops) = await RunJobsAsync(folder);
        (string[] secondStarts, _) = await RunJobsAsync(folder);

        Assert.All(firstStarts, row => Assert.Equal("0", row));
        Assert.Contains(firstStops, row => row is not "0");
        Assert.Equal(firstStops, secondStarts);
    }

    [Fact]
    public async Task Ao_etcd_serves_text_outside_ASCII_through_pipes_and_on_a_console()
    {
        string folder = await wine.CreateFolderAsync("etcd");
        ImmutableArray<int> ports = FreePorts.Take(2);
        string endpoint = $"http://127.0.0.1:{ports[0]}";
        string[] connection = ["--endpoints", endpoint];
        await using ToolProcess etcd = wine.Start(
            folder, Ao, "etcd", "--name=東京", "--data-dir=Zürich", $"--listen-client-urls={endpoint}",
            $"--listen-peer-urls=http://127.0.0.1:{ports[1]}");
        Assert.Contains("東京", await LineWithAsync(etcd, "ready to serve client requests"), StringComparison.Ordinal);

        await using ToolProcess put = wine.Start(folder, [Ao, "kv", "put", "piped", .. connection]);
        await put.AnswerAsync("Zürich 東京");
        await SucceedsAsync(put);

        string ao = $"\"Z:{Ao.Replace('/', '\\')}\"";
        await using ToolProcess console =
            wine.StartOnConsole(folder, "chcp 850", $"{ao} kv txn {string.Join(' ', connection)}", "chcp");
        await LineWithAsync(console, "an empty line ends each part");
        await console.AnswerAsync("\rget piped\rput typed Genève→大阪\r\r\r");
        string screen = await SucceedsAsync(console);

        Assert.Contains("Zürich 東京", screen, StringComparison.Ordinal);
        Assert.Contains("\e[1mKEY", screen, StringComparison.Ordinal); // Bold only in virtual terminal mode.
        Assert.Contains("850", screen.Split('\n').Last(line => line.Contains("code page")), StringComparison.Ordinal);
        await using ToolProcess get = wine.Start(folder, [Ao, "kv", "get", "typed", .. connection]);
        Assert.Contains("Genève→大阪", await SucceedsAsync(get), StringComparison.Ordinal);

        // Without a reader, a watch can end only by noticing the closed pipe.
        await using ToolProcess watch =
            wine.StartWithClosedOutput(folder, [Ao, "watch", "piped", "--rev", "1", .. connection]);
        await SucceedsAsync(watch);

        etcd.Signal(Signals.Interrupt);
        await SucceedsAsync(etcd);
    }

    [Fact]
    public async Task Ao_dev_runs_to_its_end_and_passes_its_own_checks()
    {
        string folder = await wine.CreateFolderAsync("dev");

        await using ToolProcess dev =
            wine.Start(folder, Ao, "dev", "--once", "--rows", "50", "--dashboard", "0", "--insecure");
        await dev.EndAsync("the end of the demo");

        Assert.True(dev.ExitCode is 0, dev.Output);
    }

    [Fact]
    public async Task The_etcd_of_ao_dev_ends_when_ao_dev_is_killed()
    {
        string folder = await wine.CreateFolderAsync("killed");
        string endpoints = Path.Combine(folder, ".ao", "endpoints");
        await using ToolProcess dev = wine.Start(folder, Ao, "dev", "--once", "--dashboard", "off", "--insecure");
        await RealTime.UntilAsync(() => File.Exists(endpoints), () => dev.Output);
        int port = new Uri(await File.ReadAllTextAsync(endpoints)).Port;
        Assert.True(IsListening(port));

        await dev.KillAsync();

        await RealTime.UntilAsync(() => !IsListening(port));
    }

    private static bool IsListening(int port) =>
        IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Any(listener => listener.Port == port);

    private static Task<string> LineWithAsync(ToolProcess process, string text) =>
        process.LineAsync(line => line.Contains(text, StringComparison.Ordinal), $"a line with '{text}'");

    private static async Task<string> SucceedsAsync(ToolProcess process)
    {
        await process.EndAsync("the end of the program");
        Assert.True(process.ExitCode is 0, $"Exit code {process.ExitCode}:\n{process.Output}");
        return process.Output;
    }

    /// <summary>For each tenant, the row in its line such as "tenant-01 starts at row 100".</summary>
    private static Task<string[]> RowsAsync(ToolProcess program, string verb) => Task.WhenAll(Tenants.Select(
        async tenant => (await LineWithAsync(program, $"{tenant} {verb} at row ")).Split(" at row ")[1].Split(' ')[0]));

    // A job handles the request to stop after its current page, so it has saved a checkpoint by then.
    private async Task<(string[] Starts, string[] Stops)> RunJobsAsync(string folder)
    {
        await using ToolProcess program = wine.Start(
            folder, Path.Combine(folder, "FirstJobs.exe"), "--EmbeddedEtcd:DataDir=data",
            "--EmbeddedEtcd:ListenClientUrls=http://127.0.0.1:0");
        string[] starts = await RowsAsync(program, "starts");
        program.Signal(Signals.Interrupt);
        await SucceedsAsync(program);
        return (starts, await RowsAsync(program, "stops"));
    }
}
