using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Scale;

/// <summary>What a call costs with a login, beside a backlog, and to a new job.</summary>
internal sealed class CallRows(ScaleSettings settings)
{
    // Enough of them to reach the total limit before the limit of one job.
    private const int PausedJobs = 26;
    private const int FreeEntries = 10;

    private static readonly Call[] LoginCalls = [Call.Command, Call.Message, Call.Save];

    public async IAsyncEnumerable<Figure> LoginAsync()
    {
        Dictionary<Call, double> root = await CostsAsync(EtcdDeployment.Root);
        Dictionary<Call, double> login = await CostsAsync(EtcdDeployment.PrefixUser);
        foreach (Call call in LoginCalls)
        {
            string name = $"{call}".ToLowerInvariant();
            yield return new Figure($"etcd's CPU time for a {name}", login[call], "µs").AtMostTimes(1.5, root[call]);
        }

        yield return new Figure("etcd's CPU time to start a job", login[Call.Put], "µs") { Peer = root[Call.Put] };
    }

    public async IAsyncEnumerable<Figure> BacklogAsync()
    {
        await using var service = new ScaleService(await settings.StartEtcdAsync(), settings);
        await service.StartAsync(1 + PausedJobs);
        await service.CallAsync(Call.Pause, PausedJobs, PausedJobs, first: 1);
        await Task.WhenAll(
            Enumerable.Range(1, PausedJobs).Select(id => service.Witness.StoppedAsync($"{id}", service.First.Name)));
        double empty = await EtcdMicrosecondsAsync(service, Call.Command, settings.SerialCalls, jobs: 1, callers: 1);

        await service.CallAsync(Call.Enqueue, settings.InboxLimit - FreeEntries, PausedJobs, first: 1);

        double full = await EtcdMicrosecondsAsync(service, Call.Command, settings.SerialCalls, jobs: 1, callers: 1);
        yield return new Figure("etcd's CPU time for a command to a healthy job", full, "µs").AtMostTimes(2, empty);
    }

    public async IAsyncEnumerable<Figure> FirstReplyAsync()
    {
        int jobs = settings.FewJobs;
        int added = settings.SerialCalls;
        await using var service = new ScaleService(await settings.StartEtcdAsync(), settings);
        await service.StartAsync(jobs);
        await service.AddMemberAsync(ScaleProgram.Client);
        await service.CallAsync(Call.Message, jobs, jobs); // Compiles the code that is measured.

        double first = await service.CallAsync(Call.PutAndAsk, added, added, first: jobs, callers: 1);
        double later = await service.CallAsync(Call.Message, added, added, first: jobs, callers: 1);
        yield return new Figure("from the put until the first reply", first, "ms").AtMostTimes(8, later);
    }

    private async Task<Dictionary<Call, double>> CostsAsync(string user)
    {
        int jobs = settings.LoginJobs;
        await using var service = new ScaleService(await EtcdDeployment.StartRecommendedAsync(user: user), settings);
        double before = service.EtcdCpuSeconds;
        await service.StartAsync(jobs);
        Dictionary<Call, double> costs = new() { [Call.Put] = (service.EtcdCpuSeconds - before) * 1e6 / jobs };
        await service.AddMemberAsync(ScaleProgram.Client);
        foreach (Call call in LoginCalls)
        {
            costs[call] = await EtcdMicrosecondsAsync(service, call, count: 2 * jobs, jobs, callers: 256);
        }

        return costs;
    }

    // The median leaves out a round in which etcd collects garbage, or in which inboxes are first used.
    private async Task<double> EtcdMicrosecondsAsync(ScaleService service, Call call, int count, int jobs, int callers)
    {
        List<double> rounds = [];
        while (rounds.Count < settings.Rounds)
        {
            double before = service.EtcdCpuSeconds;
            await service.CallAsync(call, count, jobs, callers: callers);
            rounds.Add((service.EtcdCpuSeconds - before) * 1e6 / count);
        }

        return Figure.Median(rounds);
    }
}
