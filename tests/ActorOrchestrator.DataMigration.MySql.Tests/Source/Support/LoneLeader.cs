using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>Stands for the leader of a runner that has no cluster.</summary>
internal static class LoneLeader
{
    /// <summary>Lets all tables join that are outside.</summary>
    /// <returns>Null if the runner needs no answer.</returns>
    public static DdlAnswer? Admit(RunnerStatus status)
    {
        MembershipOrder[] orders =
        [
            .. from table in status.Tables
               where table.Value.IsOutside
               select new MembershipOrder(MembershipAction.Join, table.Value.Target) { Table = table.Key },
        ];
        return status.TakesOrders && (status.IsAsking || orders is not [])
            ? new DdlAnswer.Membership(new MembershipRecord(status.Ticket) { Orders = [.. orders] })
            : null;
    }
}
