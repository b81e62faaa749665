using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store snapshot restore</c>.</summary>
internal sealed class StoreSnapshotRestore : Verb
{
    private readonly Argument<string> _file = Required<string>("FILE",
        "A snapshot of ao's built-in server, or of etcd.");
    private readonly RestoredMember _member;
    private readonly Option<bool> _skip = SnapshotFile.SkipHashCheck();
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
        _member = new RestoredMember(this);
        Add(_skip);
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string file = call.Arguments.GetRequiredValue(_file);
        string folder = call.Arguments.GetRequiredValue(_folder);
        string path = Path.Combine(call.Shell.Folder, file);
        EtcdServerOptions options = _member.Read(call.Arguments);
        options.DataDir = Path.Combine(call.Shell.Folder, folder);
        OptionsCheck.ThrowIfWrong(options);
        SnapshotImport.EnsureEmpty(new FileDisk(), options.DataDir);
        SnapshotFile.Read(path, call.Arguments.GetValue(_skip), stop);
        if (call.Settings.DryRun)
        {
            Backup.Read(path, stop);
        }
        else if (Backup.Restore(path, options, stop) is { IsEmpty: false } leases)
        {
            call.Shell.Error.WriteLine(
                "Some keys belong to leases that etcd has lost, and do not expire, as in etcd: "
                + $"{string.Join(", ", leases.Select(LeaseIds.Text))}. `ao lease revoke ID` deletes them.");
        }

        return Task.FromResult(call.Print(Report.One(("file", file), ("dataDir", folder)) with
        {
            Sentence = call.Settings.DryRun
                ? $"{file} is intact, and would be restored into {folder}."
                : $"Restored. Type `ao etcd --data-dir {folder}{_member.Typed(call.Arguments)}` to start it.",
        }));
    }
}
