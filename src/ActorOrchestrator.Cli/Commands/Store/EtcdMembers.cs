using System.Globalization;
using ActorOrchestrator.Cli.Output;
using EtcdMember = ActorOrchestrator.Etcd.Protocol.Member;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>Members of etcd as people see and name them.</summary>
internal static class EtcdMembers
{
    /// <summary>What etcdctl shows, in its order.</summary>
    public static ImmutableArray<Column> Columns { get; } =
        ["id", "status", "name", "peerUrls", "clientUrls", "isLearner"];

    /// <summary>An id as it is typed.</summary>
    public static string Id(ulong id) => id.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>A member as a row.</summary>
    public static Row Row(EtcdMember member) => new(
        Id(member.ID),
        member.Name is "" ? "unstarted" : "started",
        member.Name is "" ? null : member.Name,
        string.Join(',', member.PeerURLs),
        member.ClientURLs.Count == 0 ? null : string.Join(',', member.ClientURLs),
        member.IsLearner);

    /// <summary>The one of an id or a name.</summary>
    /// <exception cref="CliException">There is none.</exception>
    public static EtcdMember Find(MemberListResponse all, string typed)
    {
        bool isId = ulong.TryParse(typed, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out ulong id);
        return all.Members.FirstOrDefault(member => isId && member.ID == id)
            ?? all.Members.FirstOrDefault(member => member.Name.Equals(typed, StringComparison.Ordinal))
            ?? throw CliException.Usage(
                "AO-CLI-9120",
                $"There is no member {typed}; the members are "
                    + $"{string.Join(", ", all.Members.Select(one => Id(one.ID)))}.");
    }
}
