using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Snapshots;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store snapshot export</c>.</summary>
internal sealed class StoreSnapshotExport : Verb
{
    private readonly Argument<string> _file = Required<string>("FILE", "A snapshot of ao's built-in server.");
    private readonly Argument<string> _target = Required<string>("TARGET", "The file to create.");
    private readonly Option<string?> _password =
        Value<string?>("--root-password-file", "Sets the root user's password to the first line of this file.", "FILE");

    public StoreSnapshotExport()
        : base("export", "Converts a snapshot to a format that etcd itself can restore.",
            "ao store snapshot export backup.snap etcd.db")
    {
        Add(_file);
        Add(_target);
        Add(_password);
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string file = call.Arguments.GetRequiredValue(_file);
        string target = call.Arguments.GetRequiredValue(_target);
        string targetPath = Path.Combine(call.Shell.Folder, target);
        ExportFile.EnsureAbsent(targetPath);
        string? password = ReadPassword(call);
        using Backup backup = BackupSource.Open(call, file, skipsDigest: false, stop, out _);
        if (backup.Kind is BackupKind.Etcd)
        {
            throw new CliException(
                "AO-CLI-9123", $"{file} is already a snapshot in etcd's own format.", $"Run {Restoring(file)}");
        }

        StoreContent content =
            password is null ? backup.Content : EtcdExport.WithRootPassword(backup.Content, password);
        ImmutableArray<string> lockedOut = EtcdExport.LockedOut(content.Auth);
        BoltWriter export = EtcdExport.Export(content);
        if (!call.Settings.DryRun)
        {
            ExportFile.Write(export, targetPath);
        }

        int exit = call.Print(Report.One(("file", target), ("revision", content.Revision)) with
        {
            Document = new JsonObject
            {
                ["file"] = target,
                ["revision"] = content.Revision,
                ["usersWithoutPassword"] = new JsonArray([.. lockedOut.Select(user => (JsonNode)user)]),
            },
            Sentence = call.Settings.DryRun
                ? $"{file} is intact, and would be exported into {target}."
                : $"Exported revision {content.Revision}. Run {Restoring(target)}",
        });
        BackupSource.WarnOfPasswords(call, lockedOut);
        return Task.FromResult(exit);
    }

    private static string Restoring(string file) =>
        $"`etcdutl snapshot restore {file} --data-dir DIR`; before etcd 3.5 use etcdctl.";

    private string? ReadPassword(Call call) => call.Arguments.GetValue(_password) is not { } file ? null
        : File.ReadLines(Path.Combine(call.Shell.Folder, file)).FirstOrDefault() is { Length: > 0 } line ? line
        : throw CliException.Usage(
            "AO-CLI-9003", $"The first line of {file} is empty.", "Write root's password into it.");
}
