using System.Text.Json;
using ActorOrchestrator.Jobs;
using Google.Protobuf;
using Xunit.Abstractions;

namespace ActorOrchestrator.Tests.Jobs.Faults.Durable;

/// <summary>
/// Goal: on real processes and a real etcd, a durable command changes its job's state exactly once, and a schedule
/// commits each of its runs exactly once.
/// Method: three processes of <see cref="BankService"/> suffer faults as in <see cref="JobFaultTests"/>, while 100
/// accounts pay each other. <see cref="BankAudit"/> then checks each transfer and each second.
/// </summary>
[Trait(Tier.Name, Tier.Alone)]
public sealed class DurableFaultTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200);

    private static long CurrentSecond => RealTime.Clock.GetUtcNow().ToUnixTimeSeconds();

    [UnixFact]
    public Task Each_transfer_and_each_scheduled_run_is_applied_exactly_once_through_faults() =>
        Seeds.ForEachAsync(1, RunAsync);

    // A rolling deploy only repeats SIGTERM, and a graceful stop of etcd loses no answer, so etcd is always killed.
    private static Fault[] Plan(int seed) =>
    [
        .. Fault.Plan(seed, int.MaxValue).Where(fault => fault.Kind is not FaultKind.RollingDeploy)
            .Select(fault => fault.Kind is FaultKind.EtcdAway ? fault with { Variant = 1 } : fault)
            .Take(JobFaultTests.FaultCount),
    ];

    private static Task PutAccountsAsync(JobClient jobs)
    {
        var spec = new JobSpec { Value = ByteString.CopyFromUtf8("0") };
        return Task.WhenAll(BankService.Accounts.Append(BankService.Ledger)
            .Select(id => jobs.PutAsync(BankService.Kind, id, spec, CancellationToken.None)));
    }

    private static Task UntilTickAsync(JobClient jobs, Fleet fleet, long second) => RealTime.UntilAsync(
        async () => (await jobs.GetStatusAsync(BankService.Kind, BankService.Ledger))?.Checkpoint is { } json
            && JsonSerializer.Deserialize<Posting>(json, JsonSerializerOptions.Web)!.Number >= second,
        () => fleet.Logs, Poll, $"the ledger has the run of second {second}");

    private static async Task SettleAsync(JobClient jobs, Fleet fleet, TransferJournal journal)
    {
        journal.Close();
        await RealTime.UntilAsync(
            () => journal.Read().Count(entry => entry.Act is Act.Closed) == Fleet.Size && journal.Unanswered() is [],
            () => fleet.Logs, Poll, "every transfer is answered");

        // A listing is no snapshot. The first empty one shows that all debits are done, and the second all credits.
        for (int listing = 0; listing < 2; listing++)
        {
            await RealTime.Eventually(() => AssertNoTransferWaitsAsync(jobs));
        }
    }

    private static async Task AssertNoTransferWaitsAsync(JobClient jobs)
    {
        InboxStatus? busy = (await jobs.ListInboxesAsync(BankService.Kind))
            .FirstOrDefault(inbox => inbox.Commands > 0 && inbox.Id is not BankService.Ledger);
        if (busy is not null)
        {
            InboxStatus? inbox = await jobs.GetInboxAsync(BankService.Kind, busy.Id);
            JobStatus? job = await jobs.GetStatusAsync(BankService.Kind, busy.Id);
            Assert.Fail($"{inbox!.Entries.FirstOrDefault()}\nwaits for {job}");
        }
    }

    private async Task RunAsync(int seed)
    {
        string folder = Directory.CreateTempSubdirectory("ao-bank-").FullName;
        output.WriteLine($"The journal is in {folder}.");
        var journal = new TransferJournal(folder);
        await using EtcdDeployment etcd = await EtcdDeployment.StartRecommendedAsync();
        await using var client = TestClient.Connect(etcd.ConnectionString);
        var jobs = new JobClient(client, KeyPrefix.Of("/app/"));
        Task<BankAudit> history = BankAudit.FollowAsync(client);
        await Task.WhenAll(JobFaultTests.PutJobsAsync(etcd), PutAccountsAsync(jobs));
        await using (var fleet = new Fleet(etcd, folder, nameof(BankService)))
        {
            await fleet.StartAsync();
            await UntilTickAsync(jobs, fleet, second: 0);
            long firstSecond = CurrentSecond;
            await SufferAsync(fleet, Plan(seed));
            long lastSecond = CurrentSecond;
            await SettleAsync(jobs, fleet, journal);
            await UntilTickAsync(jobs, fleet, lastSecond);

            await BankAudit.EndAsync(client);
            BankAudit audit = await RealTime.Expect(history, "the history of the checkpoints");
            output.WriteLine($"Transfers: {JobFaultTests.Counts(journal.Read().Select(entry => entry.Act))}");
            output.WriteLine($"Scheduled runs: {audit.Ticks.Length}");
            string[] broken =
            [
                .. audit.Violations(journal.Read(), firstSecond, lastSecond)
                    .GroupBy(one => one.Invariant, one => one.Evidence, StringComparer.Ordinal)
                    .Select(all => $"Violated {all.Count()} times: {all.Key}\n{string.Join('\n', all.Take(5))}"),
            ];
            Assert.True(broken is [], string.Join('\n', broken));
            Assert.DoesNotContain(await jobs.ListInboxesAsync(), inbox => inbox.DeadLetters > 0);
            Assert.Contains(journal.Read(), entry => entry.Act is Act.Repeated);
        }

        Directory.Delete(folder, recursive: true);
    }

    private async Task SufferAsync(Fleet fleet, Fault[] plan)
    {
        foreach (Fault fault in plan)
        {
            output.WriteLine($"{RealTime.Clock.GetUtcNow():mm:ss.f} {fault}");
            await fleet.SufferAsync(fault);
        }

        output.WriteLine($"Faults: {JobFaultTests.Counts(plan.Select(fault => fault.Kind))}");
    }
}
