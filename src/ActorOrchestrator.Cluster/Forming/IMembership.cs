namespace ActorOrchestrator.Cluster.Forming;

/// <summary>Akka.Cluster, as formation sees it. Thread-safe.</summary>
internal interface IMembership
{
    NodeId Self { get; }

    /// <summary>Completes when this node has been welcomed, also if it is not Up yet.</summary>
    Task Joined { get; }

    /// <summary>The members, if this node is their leader and Up; otherwise null.</summary>
    IReadOnlySet<NodeId>? Led { get; }

    /// <summary>Whether exactly this run of a node answers in time, as a member that is not leaving.</summary>
    Task<bool> AnswersAsync(NodeId node, CancellationToken stop);

    /// <summary>Asks a member to take this node in; with its own address, founds a cluster.</summary>
    void Join(string address);

    /// <summary>Ends the membership, or the attempt to join, and the actor system.</summary>
    void Terminate();
}
