using System.Globalization;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Declares this program's version, and reads that of the stored keys. It decides nothing.</summary>
internal static class SchemaClient
{
    /// <param name="setting">Of the orchestrator.</param>
    /// <param name="query">What is read.</param>
    /// <param name="leases">Those under which the version is declared first, in the same transaction.</param>
    /// <param name="stop">Cancels it.</param>
    public static async Task<SchemaRead> ReadAsync(
        OrchestratorSetting setting, SchemaQuery query, ImmutableArray<long> leases, CancellationToken stop)
    {
        if (leases.IsEmpty && !query.WithOlder)
        {
            RangeResponse alone = await setting.Etcd.Kv
                .RangeAsync(new RangeRequest { Key = setting.Reserved.SchemaVersion.Bytes }, default, stop)
                .ConfigureAwait(false);
            return new SchemaRead(query, VersionIn(alone));
        }

        var declaration = ByteString.CopyFromUtf8(
            string.Create(
                CultureInfo.InvariantCulture, $"{setting.Options.Advanced.SchemaVersion} {setting.MemberId}"));
        var request = new TxnRequest();
        request.Success.AddRange(leases.Select(lease => TxnParts.Put(
            setting.Reserved.Declarations.Key(lease.ToString("x16", CultureInfo.InvariantCulture)), declaration,
            lease)));
        request.Success.Add(TxnParts.Read(setting.Reserved.SchemaVersion, withValue: true));
        if (query.WithOlder)
        {
            request.Success.Add(Op.Get(KeyRange.Prefix(setting.MembersPath + "/")));
            request.Success.Add(Op.Get(setting.Reserved.Declarations.Range));
            request.Success.Add(Op.Get(KeyRange.Prefix(setting.ElectionName + "/")));
        }

        TxnResponse answer = await setting.Etcd.Kv
            .TxnAsync(request, new CallOptions { Repeat = RepeatRule.Idempotent }, stop).ConfigureAwait(false);
        RangeResponse[] found = [.. answer.Responses.Skip(leases.Length).Select(one => one.ResponseRange)];
        return new SchemaRead(query, VersionIn(found[0]))
        {
            Revision = answer.Header.Revision,
            Older = query.WithOlder ? OlderIn(found, setting) : OlderProcesses.None,
        };
    }

    private static string VersionIn(RangeResponse read) => read.Kvs is [var found] ? found.Value.ToStringUtf8() : "0";

    private static OlderProcesses OlderIn(RangeResponse[] found, OrchestratorSetting setting) => OlderProcesses.Of(
        setting.Options.Advanced.SchemaVersion,
        from member in found[1].Kvs
        where VersionIn(found[0]) is not "0"
        select (member.Lease, OrchestratorSetting.MemberOf(member, setting.Options.Advanced.MemberCodec).Id),
        [.. found[2].Kvs.Select(Declared)],
        found[3].Kvs.Select(candidate => candidate.Lease));

    // One that cannot be read counts as the oldest.
    private static (long Lease, string Name, long Version) Declared(KeyValue kv) =>
        kv.Value.ToStringUtf8().Split(' ', 2) is [var number, var name]
        && long.TryParse(number, CultureInfo.InvariantCulture, out long version)
            ? (kv.Lease, name, version)
            : (kv.Lease, kv.Key.ToStringUtf8(), 0);
}
