using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>Finds out what the members of the etcd of <c>ao dev</c> do.</summary>
internal static class EtcdLook
{
    /// <summary>Asks a member.</summary>
    public static async Task<EtcdMemberView> AtAsync(IEtcdClient etcd, EtcdProcess member, CancellationToken stop) =>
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
