namespace ActorOrchestrator.Etcd;

/// <summary>What the client itself says, besides what calls fail with.</summary>
internal static class Errors
{
    /// <summary>The lines of the catalogue.</summary>
    public static ImmutableArray<AoError> All { get; } =
    [
        new(
            "AO-ETC-0500",
            "The etcd client options are invalid.",
            "A value is missing or out of range; the message names each.",
            "Correct the values that the message names; it lists all errors at once."),
        new(
            "AO-ETC-0543",
            "The etcd store has been replaced or restored.",
            "The cluster id has changed, or a linearizable answer has a lower revision than an earlier one: etcd was "
                + "restored from a backup, or the endpoints belong to several clusters.",
            "Check the endpoints. After a restore, reload everything that was cached before it."),
        new(
            "AO-ETC-0545",
            "The list of members could not be read.",
            "No member answered, or the user lacks permission.",
            "The known endpoints stay in use. Check them, or leave RefreshInterval out."),
        new(
            "AO-ETC-0640",
            "The stream that keeps leases alive was lost.",
            "The member was stopped, or the network cut the connection.",
            "No action is needed: another stream is opened. Sessions are lost only if no member answers before their "
                + "deadline."),
        new(
            "AO-ETC-0641",
            "An endpoint does not answer keep-alives.",
            "The member hangs, or has no leader.",
            "Another endpoint is tried automatically. Check the health of the one that the message names."),
        new(
            "AO-ETC-0642",
            "A lease was not revoked.",
            "etcd did not answer while the session was closing.",
            "No action is needed: its keys live until the lease expires, which is when others can take over."),
        new(
            "AO-ETC-0643",
            "A Lost callback threw an exception.",
            "Code that was registered on Lost failed; the exception says where.",
            "Fix that code. The other callbacks still ran."),
        new(
            "AO-ETC-0644",
            "A candidate key was not deleted.",
            "etcd did not answer after a campaign was abandoned.",
            "No action is needed: the key stays in the queue until its lease expires, and delays those behind it until "
                + "then."),
        new(
            "AO-ETC-0645",
            "A candidate key cannot be watched.",
            "etcd refuses the watch: the user may not read the key, or the server has no watches.",
            "Grant read permission for the keys of the election. The leadership or lock counts as lost until then."),
        new(
            "AO-ETC-0646",
            "The thread pool of this process is full.",
            "Its threads are blocked or busy, so queued work waits for seconds. Leases are renewed without the pool; "
                + "ticks, commits and requests are late.",
            "Find the blocking calls with dotnet-stack, and await them or give them threads of their own."),
    ];
}
