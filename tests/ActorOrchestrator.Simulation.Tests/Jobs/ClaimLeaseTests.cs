using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Simulation.Tests.Durable;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: no frequent put names a lease with many keys, and claims under further leases still end with their session.
/// Method: 100 jobs with ten claims for each lease, in virtual time, and the history of the model.
/// </summary>
public sealed class ClaimLeaseTests
{
    private const int Jobs = 100;

    [Fact]
    public async Task Claims_are_spread_over_leases_which_new_jobs_use_again()
    {
        await using Mailroom room = await StartAsync();
        for (int i = 2; i < Jobs; i++)
        {
            await room.Jobs.DeleteAsync($"{i}");
            await room.Jobs.PutAsync($"new-{i}", 0);
        }

        await room.WaitAsync(5);

        Assert.InRange(LeasesOfClaims(room).CountBy(lease => lease).Max(lease => lease.Value), 1, 12);
        Assert.InRange(room.Cluster.Etcd.History.Calls.Count(call => call.Request is LeaseGrantRequest), 9, 13);
    }

    [Fact]
    public async Task Of_a_new_job_its_command_and_its_save_only_the_claim_names_a_lease()
    {
        await using Mailroom room = await StartAsync();
        int before = room.Cluster.Etcd.History.Calls.Length;

        await room.Jobs.PutAsync("new", 0);
        await room.Jobs.EnqueueAsync("new", new Note("x"), id: "1");
        await room.WaitAsync(60);

        Assert.Equal(1, await room.CountedAsync("new"));
        Assert.Equal(
            [$"{Mailroom.Root}plan/claim/boxes/new"],
            room.Cluster.Etcd.History.Calls[before..].SelectMany(call => PutsOf(call.Request as TxnRequest))
                .Where(put => put.Lease != 0).Select(put => put.Key.ToStringUtf8()),
            StringComparer.Ordinal);

        static IEnumerable<PutRequest> PutsOf(TxnRequest? txn) =>
            txn?.Success.SelectMany(op => op.RequestPut is { } put ? [put] : PutsOf(op.RequestTxn)) ?? [];
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_loss_of_any_lease_ends_all_claims_and_the_next_session_takes_them_again(bool isFirst)
    {
        await using Mailroom room = await StartAsync();
        long[] before = LeasesOfClaims(room);

        room.Cluster.Etcd.RevokeLease(before.First(lease => lease == room.Cluster.Members[0].LeaseId == isFirst));
        await room.WaitAsync(30);

        long[] after = LeasesOfClaims(room);
        Assert.Equal(Jobs, after.Length);
        Assert.Empty(after.Intersect(before));
    }

    private static long[] LeasesOfClaims(Mailroom room) =>
        [.. room.Keys("plan/claim/").Select(key => room.Cluster.Find(EtcdKey.Of(Mailroom.Root + key))!.LeaseId)];

    private static async Task<Mailroom> StartAsync()
    {
        Mailroom room = await Mailroom.StartAsync(options: o => o.ClaimsPerLease = 10);
        for (int i = 2; i < Jobs; i++)
        {
            await room.Jobs.PutAsync($"{i}", 0);
        }

        await room.WaitAsync(5);
        return room;
    }
}
