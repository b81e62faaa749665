using System.Globalization;
using ActorOrchestrator.Jobs;
using Google.Protobuf;
using Xunit.Abstractions;

namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>
/// Goal: jobs, the singleton and their messages keep the <see cref="Laws"/> on real processes and a real etcd.
/// Method: three processes suffer a seeded plan of faults, and tell a witness outside etcd what they do. The seed
/// repeats the plan, but not the timing, so a run that fails keeps the witness's files.
/// </summary>
[Trait(Tier.Name, Tier.Alone)]
public sealed class JobFaultTests(ITestOutputHelper output)
{
    internal static int FaultCount => Environment.GetEnvironmentVariable("AO_FAULTS") is { Length: > 0 } count
        ? int.Parse(count, NumberStyles.None, CultureInfo.InvariantCulture)
        : Enum.GetValues<FaultKind>().Length;

    // DurableFaultTests has the same faults on the recommended etcd.
    [UnixFact]
    public Task Jobs_keep_their_laws_and_run_again_after_each_fault() => Seeds.ForEachAsync(1, CheckAsync);

    internal static string Counts<T>(IEnumerable<T> items)
        where T : notnull =>
        string.Join(", ", items.Order().CountBy(item => item).Select(count => $"{count.Value} x {count.Key}"));

    // From here, so that the processes need no retries of their own.
    internal static async Task PutJobsAsync(EtcdDeployment etcd)
    {
        await using var client = TestClient.Connect(etcd.ConnectionString);
        var jobs = new JobClient(client, KeyPrefix.Of("/app/"));
        var spec = new JobSpec { Value = ByteString.CopyFromUtf8("\"work\"") };
        foreach (string job in WitnessedService.Jobs)
        {
            await jobs.PutAsync("steps", job, spec, CancellationToken.None);
        }
    }

    private async Task CheckAsync(int seed)
    {
        string folder = Directory.CreateTempSubdirectory("ao-witness-").FullName;
        output.WriteLine($"The witness is in {folder}.");
        await RunAsync([.. Fault.Plan(seed, FaultCount)], folder);

        var history = new History(new WitnessReader(folder).Read(), WitnessedService.Ttl);
        output.WriteLine($"Lines: {Counts(history.Entries.Select(entry => entry.Act))}");
        output.WriteLine($"Refused writes: {history.RefusedWrites().Count()}. Overlaps: {history.Overlaps().Count()}.");
        string[] broken =
        [
            .. Laws.BrokenBy(history).GroupBy(one => one.Law, one => one.Line, StringComparer.Ordinal)
                .Select(law => $"{law.Key} is broken by {law.Count()} lines:\n{string.Join('\n', law.Take(5))}"),
        ];
        Assert.True(broken is [], string.Join('\n', broken));
        Directory.Delete(folder, recursive: true);
    }

    private async Task RunAsync(Fault[] plan, string folder)
    {
        await using EtcdDeployment etcd = await EtcdDeployment.StartPlainAsync();
        await PutJobsAsync(etcd);
        await using var fleet = new Fleet(etcd, folder);
        await fleet.StartAsync();
        foreach (Fault fault in plan)
        {
            output.WriteLine($"{Witness.Now.Ticks} {fault}");
            await fleet.SufferAsync(fault);
        }

        output.WriteLine($"Faults: {Counts(plan.Select(fault => fault.Kind))}");
        output.WriteLine($"Exit codes after SIGTERM: {Counts(fleet.ExitCodes)}");
    }
}
