using System.IO.Compression;
using System.Reflection.PortableExecutable;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: <c>dotnet tool install</c> brings an <c>ao</c> that works, in the form that starts fastest.
/// Method: installed into a folder of its own; <c>ao dev --once</c> compares every row that it has merged.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class ToolTests(PackedFeed feed)
{
    [Fact]
    public void Ao_is_installed_and_merges_tables()
    {
        UserShell terminal = feed.Open("dev");

        Assert.Contains(feed.Version, terminal.Run(feed.Ao, "version"), StringComparison.Ordinal);
        terminal.Run(feed.Ao, "dev", "--once", "--nodes", "2", "--rows", "50");
    }

    [Fact]
    public void Ao_is_compiled_ahead_of_time_and_its_threads_do_not_spin()
    {
        string installed = Path.Combine(Path.GetDirectoryName(feed.Ao)!, ".store");
        string program = Assert.Single(Directory.GetFiles(installed, "ao.dll", SearchOption.AllDirectories));

        Assert.True(HasNativeCode(program));
        Assert.Contains(
            "\"System.Threading.ThreadPool.UnfairSemaphoreSpinLimit\": 0",
            File.ReadAllText(Path.ChangeExtension(program, ".runtimeconfig.json")), StringComparison.Ordinal);
    }

    [Fact]
    public void Other_runtimes_get_a_portable_package()
    {
        UserShell terminal = feed.Open("portable");
        string folder = Path.Combine(feed.Users, "portable");

        ZipFile.ExtractToDirectory(
            Path.Combine(feed.Packages, $"ActorOrchestrator.Cli.any.{feed.Version}.nupkg"), folder);

        string settings = Assert.Single(
            Directory.GetFiles(folder, "DotnetToolSettings.xml", SearchOption.AllDirectories));
        Assert.Contains("Runner=\"dotnet\"", File.ReadAllText(settings), StringComparison.Ordinal);
        string program = Path.Combine(Path.GetDirectoryName(settings)!, "ao.dll");
        Assert.False(HasNativeCode(program));
        Assert.Contains(feed.Version, terminal.Run("dotnet", program, "version"), StringComparison.Ordinal);
    }

    private static bool HasNativeCode(string program)
    {
        using var reader = new PEReader(File.OpenRead(program));
        return reader.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0;
    }
}
