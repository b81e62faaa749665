using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Hosting;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store snapshot restore</c>.</summary>
internal sealed class StoreSnapshotRestore : Verb
{
    private readonly Argument<string> _file = Required<string>("FILE", "A file written by snapshot save.");
    private readonly Option<string> _folder = new("--data-dir")
    {
        Description = "The folder to create.",
        HelpName = "DIR",
        Required = true,
    };

    public StoreSnapshotRestore()
        : base("restore", "Creates the data folder of a new server from a snapshot.",
            "ao store snapshot restore backup.snap --data-dir restored")
    {
        Add(_file);
        Add(_folder);
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string file = call.Arguments.GetRequiredValue(_file);
        string folder = call.Arguments.GetRequiredValue(_folder);
        string path = Path.Combine(call.Shell.Folder, file);
        if (!SnapshotFile.Read(path, stop).IsOurs)
        {
            throw new CliException(
                "AO-CLI-9123", $"{file} is a snapshot in etcd's own format.",
                $"Type `etcdutl snapshot restore {file} --data-dir {folder}`; before etcd 3.5 use etcdctl.");
        }

        if (!call.Settings.DryRun)
        {
            Backup.Restore(path, new EtcdServerOptions { DataDir = Path.Combine(call.Shell.Folder, folder) });
        }

        return Task.FromResult(call.Print(Report.One(("file", file), ("dataDir", folder)) with
        {
            Sentence = call.Settings.DryRun
                ? $"{file} is intact, and would be restored into {folder}."
                : $"Restored. Type `ao etcd --data-dir {folder}` to start it.",
        }));
    }
}
