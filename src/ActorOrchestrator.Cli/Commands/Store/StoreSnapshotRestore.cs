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
    // Leaves room for all the writes that will ever come.
    private const long RevisionMax = long.MaxValue / 2;

    private readonly Argument<string> _file =
        Required<string>("FILE",
        "A snapshot from ao etcd or from etcd, or the data folder of a stopped member.");
    private readonly RestoredMember _member;
    private readonly Option<bool> _skip = SnapshotFile.SkipHashCheck();
    private readonly Option<long?> _bump = new("--bump-revision")
    {
        Description = "Increases the revision by N so that it never decreases; requires --mark-compacted. A snapshot "
            + "with an orchestrator's keys is bumped by default; 0 disables that.",
        HelpName = "N",
    };

    private readonly Option<bool> _compacted = new("--mark-compacted")
    {
        Description = "Marks the bumped revision as compacted, so that existing watchers reload all keys.",
    };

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
        Add(_bump);
        Add(_compacted);
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string file = call.Arguments.GetRequiredValue(_file);
        string folder = call.Arguments.GetRequiredValue(_folder);
        EtcdServerOptions options = _member.Read(call.Arguments);
        options.DataDir = Path.Combine(call.Shell.Folder, folder);
        OptionsCheck.ThrowIfWrong(options);
        SnapshotImport.EnsureEmpty(new FileDisk(), options.DataDir);
        long? chosenBump = ReadBump(call.Arguments);

        using Backup backup = BackupSource.Open(call, file, call.Arguments.GetValue(_skip), stop, out _);
        long revision = backup.Content.Revision;
        long bump = chosenBump ?? RevisionBump.Default(
            backup.Content, isOnlyMember: Founding.Named(options).Count <= 1, call.Shell.Time.GetUtcNow());
        if (bump > 0 && bump > RevisionMax - revision)
        {
            throw CliException.Usage(
                "AO-CLI-9003", $"{_bump.Name} {bump} is too large.", $"Use {_bump.Name} 1000000000.");
        }

        if (!call.Settings.DryRun)
        {
            Backup.Restore(bump == 0 ? backup.Content : backup.Content.Bump(bump), options);
        }

        if (!backup.MissingLeases.IsEmpty)
        {
            call.Shell.Error.WriteLine(
                "Some keys belong to leases that etcd has lost, and do not expire, as in etcd: "
                + $"{string.Join(", ", backup.MissingLeases.Select(LeaseIds.Text))}. "
                + "`ao lease revoke ID` deletes them.");
        }

        string done = backup.Kind is BackupKind.MemberSnapshot ? $"Restored up to revision {revision}." : "Restored.";
        if (chosenBump is null && bump > 0)
        {
            done += $" The revision was bumped to {revision + bump}, so that fencing tokens keep growing. Tasks and "
                + "feeds will be held until you run `ao store release`.";
        }

        return Task.FromResult(call.Print(Report.One(("file", file), ("dataDir", folder)) with
        {
            Sentence = call.Settings.DryRun
                ? $"{file} is intact, and would be restored into {folder}."
                : $"{done} Run `ao etcd --data-dir {folder}{_member.Typed(call.Arguments)}` to start it.",
        }));
    }

    // As etcdutl. A bump alone would let old watchers wait at revisions that never existed here, and miss changes.
    private long? ReadBump(ParseResult arguments)
    {
        long? bump = arguments.GetValue(_bump);
        if (bump < 0 || (bump > 0) != arguments.GetValue(_compacted))
        {
            throw CliException.Usage(
                "AO-CLI-9003",
                $"{_bump.Name} above 0 and {_compacted.Name} must be used together.",
                $"Use {_bump.Name} 1000000000 {_compacted.Name}, or neither.");
        }

        return bump;
    }
}
