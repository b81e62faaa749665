using System.IO.Compression;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: what people install has the web page; a package made without Node.js works, and says how to get it.
/// Method: the installed tool; and the clone again, with a <c>node</c> that is not found.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class PageTests(PackedFeed feed)
{
    private const string Project = "ActorOrchestrator.Web";
    private const string Advice = "Install Node.js from nodejs.org, then build again.";

    [Fact]
    public void The_installed_tool_serves_the_page() =>
        Assert.Contains("app.js", Serve(feed.Ao).Page, StringComparison.Ordinal);

    [Fact]
    public void Without_Node_it_is_packed_with_a_warning_and_says_how_to_get_the_page()
    {
        string folder = Directory.CreateDirectory(Path.Combine(feed.Users, "without-node")).FullName;
        new UserShell(folder).Run("sh", "-c", "echo 'exit 127' > node && chmod +x node");
        var terminal = new UserShell(feed.Clone, ("PATH", $"{folder}:{Environment.GetEnvironmentVariable("PATH")}"));
        string[] options =
        [
            $"src/{Project}", "-c", "Release", "--no-restore", "-o", folder, $"-p:Version={feed.Version}",
            $"-p:PageOutput={folder}/page/", "-p:RunAnalyzers=false", "-p:BuildProjectReferences=false",
        ];

        string packing = terminal.Run("dotnet", ["pack", .. options]);
        using ZipArchive package = ZipFile.OpenRead($"{folder}/{Project}.{feed.Version}.nupkg");
        string installed =
            Directory.GetFiles(Path.GetDirectoryName(feed.Ao)!, "ao.dll", SearchOption.AllDirectories)[0];
        terminal.Run("cp", "-r", Path.GetDirectoryName(installed)!, $"{folder}/tool");
        package.GetEntry($"lib/net11.0/{Project}.dll")!.ExtractToFile($"{folder}/tool/{Project}.dll", overwrite: true);
        (string output, string page) = Serve("dotnet", $"{folder}/tool/ao.dll");

        string sentence = Assert.Single(output.Split('\n'), line => line.EndsWith(Advice, StringComparison.Ordinal));
        Assert.Contains(sentence, page, StringComparison.Ordinal);
        Assert.Contains(sentence, packing, StringComparison.Ordinal);
    }

    private (string Output, string Page) Serve(string program, params string[] arguments)
    {
        string page = "", output = "";
        feed.Open("page").RunUntil(
            "ready to serve client requests on",
            etcd => output = feed.Open("page").RunUntil(
                "DASHBOARD",
                line =>
                {
                    using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
                    using var request = new HttpRequestMessage(HttpMethod.Get, line.Split(' ')[^1]);
                    using HttpResponseMessage answer = http.Send(request);
                    using var text = new StreamReader(answer.Content.ReadAsStream());
                    page = text.ReadToEnd();
                },
                program,
                [.. arguments, "dashboard", "--listen", "127.0.0.1:0", "--endpoints", etcd.TrimEnd('.')
                    .Split(' ')[^1]]),
            feed.Ao, "etcd", "--listen-client-urls", "http://127.0.0.1:0");
        return (output, page);
    }
}
