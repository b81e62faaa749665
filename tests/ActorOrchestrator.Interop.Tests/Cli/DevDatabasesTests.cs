using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Interop.Tests.Migration;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: <c>ao dev --databases mariadb</c> merges real servers, would notice a wrong row, and leaves nothing behind.
/// Method: the built program, with a folder of its own for temporary files.
/// </summary>
[Collection(Lanes.Busy)]
public sealed class DevDatabasesTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-");

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Two_servers_are_merged_into_a_third_and_compared()
    {
        Databases.Require(ServerKind.MariaDb);

        string output = await RunAsync(ExitCodes.Done, "");

        Assert.Contains("All 240 rows match their sources", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_whole_installation_it_says_what_to_install()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "mariadbd"), "");

        string output = await RunAsync(ExitCodes.Failed, "PATH=$PWD HOME=$PWD");

        Assert.Matches(@"(?s)AO-CLI-9105.*apt-get\s+install\s+mariadb-server", output);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private async Task<string> RunAsync(int exitCode, string variables)
    {
        string script =
            $"""cd "$1" && TMPDIR=$PWD {variables} exec "$0" dev --databases mariadb --once --nodes 2 --rows 50""";
        await using var dev = ToolProcess.Start("/bin/sh", ["-c", script, AoNode.Ao, _folder.FullName]);
        await dev.EndAsync("the end of the demo");

        Assert.True(dev.ExitCode == exitCode, dev.Output);
        Assert.Empty(_folder.GetDirectories("ao-*"));
        return dev.Output;
    }
}
