using System.Buffers.Binary;
using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Hosting;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store snapshot status</c>.</summary>
internal sealed class StoreSnapshotStatus : Verb
{
    private readonly Argument<string> _file =
        Required<string>("FILE", "A file written by snapshot save, or the data folder of a stopped member.");
    private readonly Option<bool> _skip = SnapshotFile.SkipHashCheck();

    public StoreSnapshotStatus()
        : base("status", "Verifies a snapshot, and shows what it contains.",
            "ao store snapshot status backup.snap")
    {
        Add(_file);
        Add(_skip);
    }

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string file = call.Arguments.GetRequiredValue(_file);
        using Backup backup = BackupSource.Open(call, file, call.Arguments.GetValue(_skip), stop, out var read);
        SnapshotFile found = read ?? new SnapshotFile(
            backup.Content.Records.Sum(record => (long)record.Encoded.Length),
            BinaryPrimitives.ReadUInt32BigEndian(backup.Content.Digest()));
        if (backup.Kind is BackupKind.Backup)
        {
            BackupSource.WarnOfPasswords(call, EtcdExport.LockedOut(backup.Content.Auth));
        }

        return Task.FromResult(call.Print(Report.One(
            ("hash", found.Hash.ToString("x8", CultureInfo.InvariantCulture)),
            ("revision", backup.Content.Revision),
            ("totalKey", backup.Changes),
            (new("totalSize", "bytes"), found.Bytes)) with
        {
            Document = new JsonObject
            {
                ["hash"] = found.Hash,
                ["revision"] = backup.Content.Revision,
                ["totalKey"] = backup.Changes,
                ["totalSize"] = found.Bytes,
            },
            Note = backup.Kind is BackupKind.Etcd ? "It is in etcd's own format." : null,
        }));
    }
}
