using System.Text.Json;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>The members of a cluster, by the keys that they keep in etcd.</summary>
internal static class MemberDirectory
{
    /// <summary>Reads them, in the order of their names.</summary>
    /// <param name="etcd">The store.</param>
    /// <param name="root">Below which the cluster keeps what its members share.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<ImmutableArray<MemberInfo>> ReadAsync(
        IEtcdClient etcd, KeyPrefix root, CancellationToken stop)
    {
        var members = KeyRange.Prefix($"{root}{new OrchestratorOptions().Advanced.ReservedPath}/member/");
        RangeResponse found = await etcd.Kv.GetAsync(members, cancellationToken: stop);
        return [.. found.Kvs.Select(Read).OfType<MemberInfo>().OrderBy(member => member.Id, StringComparer.Ordinal)];
    }

    private static MemberInfo? Read(KeyValue pair)
    {
        try
        {
            return new OrchestratorOptions().Advanced.MemberCodec.Read(pair.Value.Span);
        }
        catch (JsonException)
        {
            return null; // Members do not count it either.
        }
    }
}
