using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Api.Catalogue;

/// <summary>Errors of sessions and elections.</summary>
internal static class MemberCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-CAM-1001",
            "A campaign has failed.",
            "etcd did not answer, or refuses the candidate key.",
            "Nothing, if it happens now and then: it is repeated. Else look at the cause in the log line."),
        new(
            "AO-CAM-1002",
            "The leader key was deleted by somebody else.",
            "An operator or another program has deleted it; the session itself lives on.",
            "Nothing: this process stops leading at once, and stands in the queue again."),
        new(
            "AO-CAM-1004",
            "The leadership could not be given back.",
            "etcd refuses to delete the leader key, mostly for a missing permission.",
            "Grant write permission for the election's keys. Others can lead when the lease has ended."),
        new(
            "AO-SES-1501",
            "The session is lost.",
            "etcd has ended the lease, or somebody has deleted the member key or revoked the lease.",
            "Nothing: a new session follows. If it happens often, look at the load of etcd, or raise SessionTtl."),
        new(
            "AO-SES-1502",
            "The session can no longer be relied on.",
            "etcd has not answered until the local deadline, which lies before the end of the lease, so that two "
                + "members never lead.",
            "Look at the network and at etcd's health; raise SessionTtl if pauses of that length are normal."),
        new(
            "AO-SES-1503",
            "There is no session.",
            "etcd cannot be reached, or refuses leases or the member key.",
            "Check the address, the user and whether etcd has a leader; it is tried again and again."),
        new(
            "AO-SES-1505",
            "Another process is registered under the same member id.",
            "Two processes have the same MemberId, or the old one hangs and its session lives on.",
            "Give each process its own MemberId, or stop the other one."),
    ];
}
