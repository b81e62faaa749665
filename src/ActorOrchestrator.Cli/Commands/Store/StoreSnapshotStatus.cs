using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer.Hosting;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store snapshot status</c>.</summary>
internal sealed class StoreSnapshotStatus : Verb
{
    private readonly Argument<string> _file = Required<string>("FILE", "A file written by snapshot save.");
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
        string path = Path.Combine(call.Shell.Folder, file);
        var found = SnapshotFile.Read(path, call.Arguments.GetValue(_skip), stop);
        var content = Backup.Read(path, stop);
        return Task.FromResult(call.Print(Report.One(
            ("hash", found.Hash.ToString("x8", CultureInfo.InvariantCulture)),
            ("revision", content.Revision),
            ("totalKey", content.Changes),
            (new("totalSize", "bytes"), found.Bytes)) with
        {
            Document = new JsonObject
            {
                ["hash"] = found.Hash,
                ["revision"] = content.Revision,
                ["totalKey"] = content.Changes,
                ["totalSize"] = found.Bytes,
            },
            Note = found.IsOurs ? null : "It is in etcd's own format.",
        }));
    }
}
