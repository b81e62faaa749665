using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Runtime.ErrorCodes;

/// <summary>Errors of sessions and elections.</summary>
internal static class MemberCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-CAM-1001",
            "A campaign has failed.",
            "etcd did not answer, or refuses the candidate key.",
            "No action is needed if it happens occasionally: it is retried. Otherwise check the cause in the log "
                + "line."),
        new(
            "AO-CAM-1002",
            "The leader key was deleted externally.",
            "An operator or another program has deleted it; the session is still alive.",
            "No action is needed: this process stops leading at once, and rejoins the election."),
        new(
            "AO-CAM-1004",
            "The leader could not resign.",
            "etcd refuses to delete the leader key, usually because a permission is missing.",
            "Grant write permission for the election's keys. Others can lead when the lease has ended."),
        new(
            "AO-SES-1501",
            "The session is lost.",
            "etcd has ended the lease, the member key was deleted, or the lease was revoked.",
            "No action is needed: a new session follows. If it happens often, look at the load of etcd, or raise "
                + "SessionTtl."),
        new(
            "AO-SES-1502",
            "The session can no longer be relied on.",
            "etcd did not answer before the local deadline, which is earlier than the lease's expiry so that two "
                + "members never lead at once.",
            "Look at the network and at etcd's health; raise SessionTtl if pauses of that length are normal."),
        new(
            "AO-SES-1503",
            "There is no session.",
            "etcd is unreachable, has no leader, rejects the login, or is full (NOSPACE) and grants no leases.",
            "Run `ao endpoint health` with the same endpoints and login. If it reports NOSPACE, run `ao store reclaim "
                + "--cluster`. The process keeps retrying."),
        new(
            "AO-SES-1505",
            "Another process is registered under the same member id.",
            "Two processes have the same MemberId, or the old one hangs and its session is still alive.",
            "Give each process its own MemberId, or stop the other one."),
        new(
            "AO-SES-1506",
            "This process was too late to keep its session.",
            "It stood still: it was suspended, swapped out, throttled, or in a debugger or a garbage collection. Or "
                + "its thread pool was full and a renewal without the pool has failed; the message says why.",
            "Look at this process and its machine first: CPU limit, memory, blocking calls. Raise SessionTtl if "
                + "pauses of that length are normal. A full pool can also hide that etcd did not answer."),
    ];
}
