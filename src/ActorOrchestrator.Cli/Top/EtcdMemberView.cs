namespace ActorOrchestrator.Cli.Top;

/// <summary>What a member of etcd does.</summary>
internal enum EtcdRole
{
    /// <summary>Its process runs, but it does not answer or knows no leader.</summary>
    Waits,

    /// <summary>It follows the leader.</summary>
    Follows,

    /// <summary>It is the leader.</summary>
    Leads,

    /// <summary>Its process has ended.</summary>
    Ended,
}

/// <summary>A member of etcd at one moment.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Port">Where it serves clients.</param>
/// <param name="Role">What it does.</param>
internal sealed record EtcdMemberView(string Name, int Port, EtcdRole Role);
