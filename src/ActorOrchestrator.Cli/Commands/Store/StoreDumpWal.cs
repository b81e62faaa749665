using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using EtcdMember = ActorOrchestrator.Etcd.Protocol.Member;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary><c>ao store dump-wal</c>.</summary>
internal sealed class StoreDumpWal : Verb
{
    private readonly Argument<string> _folder = Required<string>("DIR", "The data folder of a stopped server.");

    public StoreDumpWal()
        : base("dump-wal", "Shows the entries in a data folder's write-ahead log.",
            "ao store dump-wal default.etcd") => Add(_folder);

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string folder = StoreCheckData.Find(call, call.Arguments.GetRequiredValue(_folder));
        Printer.RowStream lines = call.Printer.Begin("index", "term", "request", "key");
        foreach (Entry entry in DataFolderCheck.Entries(new FileDisk(), folder))
        {
            stop.ThrowIfCancellationRequested();
            (string? name, string? key, JsonNode? request) = Read(entry);
            lines.Write([new Row(entry.Index, entry.Term, name, key)], new JsonObject
            {
                ["index"] = entry.Index,
                ["term"] = entry.Term,
                ["request"] = request,
            });
        }

        return Task.FromResult(ExitCodes.Done);
    }

    /// <returns>Nothing for the entry that a leader begins its term with.</returns>
    private static (string? Name, string? Key, JsonNode? Request) Read(Entry entry)
    {
        if (entry.Kind is EntryKind.ConfChange)
        {
            (ConfChange change, EtcdMember member) = EntryData.ReadMemberChange(entry);
            string kind = Values.Word(change.Changes[0].Kind);
            return (kind, EtcdMembers.Id(member.ID), new JsonObject { [kind] = EtcdJson.Of(member) });
        }

        if (entry.Data.IsEmpty)
        {
            return default;
        }

        InternalRaftRequest request = EntryData.ReadRequest(entry);
        FieldDescriptor? what = InternalRaftRequest.Descriptor.Oneofs[0].Accessor.GetCaseFieldDescriptor(request);
        var json = new JsonObject { ["header"] = EtcdJson.Of(request.Header ?? new()) };
        if (what is not null)
        {
            json[what.Name] = EtcdJson.Of((IMessage)what.Accessor.GetValue(request));
        }

        return (what?.Name, (request.Put?.Key ?? request.DeleteRange?.Key) is { } key ? Escapes.Of(key) : null, json);
    }
}
