using ActorOrchestrator.Cli.Dev;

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
internal sealed record EtcdMemberView(string Name, int Port, EtcdRole Role)
{
    /// <summary>Asks a member.</summary>
    public static async Task<EtcdMemberView> OfAsync(IEtcdClient etcd, EtcdProcess member, CancellationToken stop) =>
        new(member.Name, member.Endpoint.Port, await RoleAsync(etcd, member, stop));

    private static async Task<EtcdRole> RoleAsync(IEtcdClient etcd, EtcdProcess member, CancellationToken stop)
    {
        if (member.Process.ExitCode is not null)
        {
            return EtcdRole.Ended;
        }

        try
        {
            StatusResponse status = await etcd.Maintenance.StatusAsync(
                new() { Endpoint = member.Endpoint, Deadline = Limits.Look, Repeat = RepeatRule.Never }, stop);
            return status.Leader == 0 ? EtcdRole.Waits
                : status.Leader == status.Header.MemberId ? EtcdRole.Leads
                : EtcdRole.Follows;
        }
        catch (EtcdException)
        {
            return EtcdRole.Waits; // It is shown so.
        }
    }
}
