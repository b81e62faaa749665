using ActorOrchestrator.Cli;

namespace ActorOrchestrator.Interop.Tests.Snapshots;

/// <summary>Types commands of <c>ao</c> in a folder of its own. They run in this process, which saves a start each.
/// </summary>
internal sealed class AoShell : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-shell-");

    public string In(string name) => Path.Combine(_folder.FullName, name);

    /// <param name="command">Without <c>ao</c>.</param>
    /// <param name="more">Words that may have blanks.</param>
    /// <returns>All that it wrote.</returns>
    public async Task<string> RunAsync(string command, params IEnumerable<string> more)
    {
        (int exit, string output) = await TryAsync(command, more);
        Assert.True(exit == ExitCodes.Done, $"ao {command}: {output}");
        return output;
    }

    /// <inheritdoc cref="RunAsync"/>
    public async Task<(int Exit, string Output)> TryAsync(string command, params IEnumerable<string> more)
    {
        await using var output = new StringWriter();
        var shell = new Shell
        {
            Out = output,
            Error = output,
            In = Stream.Null,
            Time = RealTime.Clock,
            Folder = _folder.FullName,
            Variable = name => name is "AO_TIMEOUT" ? RealTime.PatienceText : null,
        };
        int exit = await Ao.RunAsync([.. command.Split(' '), .. more], shell, CancellationToken.None);
        return (exit, output.ToString());
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
