namespace ActorOrchestrator.Cluster;

/// <summary>The lines of the catalogue. <c>ao</c> compiles this file too: it explains them without Akka.Cluster.
/// </summary>
internal static class ClusterCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-CLU-0200",
            "An ActorOrchestrator.Cluster option is invalid.",
            "A value is outside its bounds, a key is misspelled, or a part that it needs is not configured.",
            "Correct what the message names. hocon/cluster.conf lists all keys."),
        new(
            "AO-CLU-0201",
            "The actor system cannot reach etcd.",
            "etcd is down, has no leader, refuses the user, or the network is cut.",
            "Check etcd with `ao endpoint health`. Leases, formation and discovery continue when it answers."),
        new(
            "AO-CLU-0210",
            "A lease was lost.",
            "etcd did not answer before the local deadline, the process was paused, or the key was deleted.",
            "No action is needed: Akka stops the singleton or shard, and acquires the lease again. If it repeats, "
                + "check etcd."),
        new(
            "AO-CLU-0211",
            "A lease could not be acquired or released.",
            "etcd did not respond in time, or refused the request.",
            "Check etcd, and that the user may write below the lease prefix."),
        new(
            "AO-CLU-0212",
            "An actor has no fencing token.",
            "It is not a cluster singleton or a sharded entity with the etcd lease, nor a child of one.",
            "Pass EtcdLease.Singleton() to WithSingleton, or EtcdLease.Shards() to WithShardRegion."),
        new(
            "AO-CLU-0213",
            "This node is on the losing side of a network partition.",
            "Another side could not reach this node, and recorded that in etcd first.",
            "The node downs itself. Restart the process, and it joins the other side."),
        new(
            "AO-CLU-0215",
            "Shards are under the etcd lease, but their state is in the memory of one node.",
            "StateStoreMode is Persistence, as by default, or RememberEntitiesStore is Eventsourced, and the journal "
                + "is the in-memory one. The next node could not read that state.",
            "Pass EtcdLease.Shards() to WithShardRegion, or set what the message names to ddata, or use a journal that "
                + "all nodes share. Stop all nodes to change state-store-mode."),
        new(
            "AO-CLU-0217",
            "etcd has not decided a split, so this side downs itself.",
            "etcd refuses the user, or has been silent for akka.coordination.lease.etcd-majority.patience.",
            "Check etcd, and that the user may write below the prefix of that section. Then restart the processes."),
        new(
            "AO-CLU-0220",
            "This node is waiting to join the cluster.",
            "None of the members listed in etcd answers, or etcd lists none and this node may not create a cluster.",
            "Wait until etcd has forgotten the listed nodes, which takes their MemberTtl. Start those without one at "
                + "their addresses or, if all are gone for good, delete their keys as the message says."),
        new(
            "AO-CLU-0221",
            "Joining the cluster has timed out.",
            "The members went away or refused the node after one of them had answered.",
            "The actor system terminates. Restart the process; if it repeats, read the log of the members."),
        new(
            "AO-CLU-0222",
            "This node belongs to a cluster that is no longer registered in etcd.",
            "It could not reach etcd or was paused for much of its MemberTtl, or its keys were deleted and another "
                + "cluster was created.",
            "The node downs itself. Restart the process, and it joins the current cluster. To outlast longer outages "
                + "of etcd, raise MemberTtl."),
        new(
            "AO-CLU-0223",
            "A node stays listed after it has stopped.",
            "etcd did not answer during the shutdown.",
            "No action is needed if it has a MemberTtl, if a member remains, or if the node returns at the same "
                + "address. Otherwise delete the key."),
        new(
            "AO-CLU-0224",
            "Formation has failed unexpectedly.",
            "The etcd client was disposed while the actor system ran, or this is a bug.",
            "The actor system terminates. Restart the process, and report the exception if it repeats."),
        new(
            "AO-CLU-0230",
            "A message cannot be sent to the leader.",
            "It contains delegates or a snapshot, is specific to one member, is too large, or cannot be serialized.",
            "Send an input that the reactor acts on, or use the orchestrator of this process."),
        new(
            "AO-CLU-0231",
            "A command did not reach the leader, and was not executed.",
            "There was no reachable leader in time, or the buffer of the owner proxy is full.",
            "Repeat it later. Members that can lead need Akka.Remote and WithOrchestratorOwner."),
        new(
            "AO-CLU-0232",
            "The leader has not answered a command.",
            "It died or was cut off after the command was sent, or its answer cannot be sent.",
            "The command may have been executed. Check its effect before you retry."),
        new(
            "AO-CLU-0233",
            "A command without a sender has failed.",
            "It was sent to an owner proxy with Tell, and there was no sender to reply to.",
            "The log message contains the reply. Use Ask, or tell from an actor, to handle failures in code."),
        new(
            "AO-CLU-0240",
            "A discovery key is ignored.",
            "Another program has written it below the prefix.",
            "Delete the key, or choose another akka.discovery.etcd.prefix."),
        new(
            "AO-CLU-0241",
            "The port for direct calls is closed.",
            "It is opened again when the cluster secret changes, and another socket has taken it meanwhile. Calls are "
                + "stored until it is free.",
            "Restart this process, or stop the program that has the port."),
    ];
}
