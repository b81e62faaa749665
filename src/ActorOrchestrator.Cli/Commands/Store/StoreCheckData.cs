using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store check data</c>.</summary>
internal sealed class StoreCheckData : Verb
{
    private readonly Argument<string> _folder = Required<string>("DIR", "The data folder of a stopped server.");

    public StoreCheckData()
        : base("data", "Checks a data folder and reports how each record would be recovered; the exit code is 5 if a "
            + "server cannot start from it.", "ao store check data default.etcd") => Add(_folder);

    /// <summary>Finds the folder that was typed.</summary>
    /// <exception cref="CliException">AO-CLI-9124: no server has written there.</exception>
    public static string Find(Call call, string typed)
    {
        string path = Path.Combine(call.Shell.Folder, typed);
        return Directory.Exists(new DataFolder(path).Member)
            ? path
            : throw CliException.Usage("AO-CLI-9124", $"{typed} is not a data folder.");
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string folder = Find(call, call.Arguments.GetRequiredValue(_folder));
        Printer.RowStream lines = call.Printer.Begin("code", "fate");
        bool isUsable = true;
        foreach ((string? code, string fate) in DataFolderCheck.Fates(new FileDisk(), folder))
        {
            stop.ThrowIfCancellationRequested();
            lines.Write([new Row(code,
                fate.Replace(folder + Path.DirectorySeparatorChar, "", StringComparison.Ordinal))]);
            isUsable &= code is null or StorageErrors.TornTail;
        }

        call.Progress(isUsable ? "A server would start on it." : "No server would start on it.");
        return Task.FromResult(isUsable ? ExitCodes.Done : ExitCodes.Unhealthy);
    }
}
