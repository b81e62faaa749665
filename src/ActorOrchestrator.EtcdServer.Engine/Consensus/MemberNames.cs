using System.Globalization;
using ActorOrchestrator.EtcdServer.Members;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Members as a message shows them.</summary>
internal static class MemberNames
{
    /// <summary>Each with the id that commands take, and its name if it has one.</summary>
    public static string Of(MemberTable members, IEnumerable<ulong> ids) => string.Join(" and ", ids.Order().Select(
        id => members.All.GetValueOrDefault(id) is { Name.Length: > 0 } member
            ? string.Create(CultureInfo.InvariantCulture, $"{id:x} ({member.Name})")
            : string.Create(CultureInfo.InvariantCulture, $"{id:x}")));
}
