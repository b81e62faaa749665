using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer.Hosting;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store snapshot save</c>.</summary>
internal sealed class StoreSnapshotSave : Verb
{
    private readonly Argument<string> _file = Required<string>("FILE", "The file to write.");

    public StoreSnapshotSave()
        : base("save", "Saves a snapshot of all etcd data to a file.", "ao store snapshot save backup.snap") =>
        Add(_file);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string file = call.Arguments.GetRequiredValue(_file);
        if (call.Settings.DryRun)
        {
            return call.Print(Report.One(("file", file)));
        }

        await using IEtcdClient etcd = call.Connect();
        string path = Path.Combine(call.Shell.Folder, file);
        long bytes = await SnapshotFile.SaveAsync(etcd.Maintenance.SnapshotAsync(cancellationToken: stop), path, stop);
        (bool isUnconfirmed, ImmutableArray<string> lockedOut) = Backup.Peek(path);
        BackupSource.WarnOfNoLeader(call, isUnconfirmed);
        BackupSource.WarnOfPasswords(call, lockedOut);
        return call.Print(Report.One(("file", file), (new("size", "bytes"), bytes)) with
        {
            Sentence = $"Saved in {file}: {Values.ForPeople(bytes, default)} bytes.",
        });
    }
}
