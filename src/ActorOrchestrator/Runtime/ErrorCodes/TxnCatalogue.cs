using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Runtime.ErrorCodes;

/// <summary>Errors of transactions.</summary>
internal static class TxnCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-TXN-3001",
            "A transaction got no response.",
            "The connection broke, or etcd was too slow.",
            "No action is needed: the transaction's marker tells whether it was applied, and it is never applied "
                + "twice."),
        new(
            "AO-TXN-3002",
            "A transaction was not applied or was slow.",
            "etcd has no leader, is overloaded or slow.",
            "No action is needed: it is sent again. If it persists, check etcd's health and its disks."),
        new(
            "AO-TXN-3003",
            "It is unknown whether a group is in the store.",
            "The answer was lost, and the history that shows the outcome was compacted before it could be read.",
            "Read the keys of the group, and decide again."),
        new(
            "AO-TXN-3004",
            "A group has too many keys or patches.",
            "etcd limits the operations of a transaction, and a group is never split.",
            "Split the group, or raise MaxOps together with the server's --max-txn-ops."),
        new(
            "AO-TXN-3005",
            "A group is too large.",
            "Its values together exceed the request size limit.",
            "Split the group, or raise MaxRequestBytes together with the server's --max-request-bytes."),
        new(
            "AO-TXN-3006",
            "etcd refuses a transaction.",
            "The user may not write a key, or the server's limits are lower than those of the options.",
            "Do what the reason says. The group is quarantined, and tried again when one of its keys changes."),
        new(
            "AO-TXN-3007",
            "The writer's leadership term or session has ended.",
            "Another member leads, or the session was lost, before the group was committed.",
            "No action is needed: the next leader decides again, from its own snapshot."),
        new(
            "AO-TXN-3008",
            "Another process writes under this member's id.",
            "Two processes have the same MemberId.",
            "Give each process its own MemberId."),
        new(
            "AO-TXN-3009",
            "The store is full.",
            "etcd has reached its quota and takes no writes.",
            "Run ao store reclaim --cluster. To prevent it, start etcd with --auto-compaction-retention=5m."),
        new(
            "AO-TXN-3010",
            "A group keeps conflicting with other writers.",
            "Many writers change the same keys.",
            "Let one reactor write them, or split the value into several keys."),
        new(
            "AO-TXN-3011",
            "The absence of a key cannot be proved.",
            "The key may vanish with a lease, which leaves no trace that the group's guard could see.",
            "Call .With(isolation, AbsenceGuard.Hold) for the group."),
        new(
            "AO-TXN-3012",
            "A patch enumerates keys that nothing guards.",
            "Keys that are added concurrently would not be noticed.",
            "Call .With(Isolation.SerializablePrefix) for the group."),
        new(
            "AO-TXN-3013",
            "A value begins with bytes that are reserved.",
            "It looks like the placeholder that keeps an absent key occupied.",
            "Do not begin the value with a zero byte and AO-HOLD."),
        new(
            "AO-TXN-3014",
            "A group writes outside its prefix.",
            "The key is not below the reactor's prefix, or belongs to the orchestrator.",
            "Use keys below the prefix, or give the reactor a wider one."),
        new(
            "AO-TXN-3015",
            "A group is quarantined.",
            "A group with this name failed in a way that would happen again.",
            "Repair the cause, which GetQuarantine shows, then send ReleaseQuarantine, or wait for the next try."),
        new(
            "AO-TXN-3016",
            "Work was abandoned after a timeout.",
            "The process or the leadership ended before all groups were committed.",
            "Raise DrainTimeout, FinishTimeout or ResignDrain. The next leader decides again, from its own snapshot."),
        new(
            "AO-TXN-3017",
            "A tree was stopped while it committed a group.",
            "An actor of the tree has failed, or the process has ended.",
            "Read the keys of the group, and decide again."),
        new(
            "AO-TXN-3019",
            "A patch needs a value that cannot be read.",
            "The value was written by another program or version, or is damaged.",
            "Correct or delete the key, or handle Lookup.Malformed in the patch."),
        new(
            "AO-TXN-3020",
            "A group kept returning RetryLater for too long.",
            "What its patch waits for has not happened within RetryLaterMax.",
            "Return it again from a later tick, or raise RetryLaterMax."),
        new(
            "AO-TXN-3021",
            "A patch threw.",
            "The reason names the exception.",
            "Repair the patch. The group is quarantined, and tried again when one of its keys changes."),
        new(
            "AO-TXN-3022",
            "etcd denies all writes of this process.",
            "The password of its user was changed, or its permissions were revoked.",
            "Grant the user of the program write permission for the prefix, or start the program with the new "
                + "password. A leader resigns, and the next one decides again, from its own snapshot."),
    ];
}
