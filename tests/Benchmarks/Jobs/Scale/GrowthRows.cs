using System.Diagnostics;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;

namespace Benchmarks.Jobs.Scale;

/// <summary>What idle jobs add to the cost of other work. Each has a distant reminder, and so an inbox.</summary>
/// <remarks>The rows share two services, because filling the large one takes minutes.</remarks>
internal sealed class GrowthRows(ScaleSettings settings) : IAsyncDisposable
{
    private readonly List<ScaleService> _services = [];
    private Task<ScaleService[]>? _filled;

    private Task<ScaleService[]> Filled => _filled ??= FillAsync();

    public async IAsyncEnumerable<Figure> AllocationAsync()
    {
        int added = 7 * settings.Rounds;
        double[] bytes = await Task.WhenAll((await Filled).Select(
            service => service.CallAsync(Call.Allocate, added, added, first: settings.ManyJobs, callers: 1)));
        yield return Compare("allocation for one more job", bytes);
    }

    public async IAsyncEnumerable<Figure> DashboardAsync()
    {
        double[] bytes = await Task.WhenAll((await Filled).Select(BytesPerMinuteAsync));
        yield return Compare("sent by etcd in a minute, with the dashboard open", bytes);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ScaleService service in _services)
        {
            await service.DisposeAsync();
        }
    }

    private static Figure Compare(string what, double[] fewAndMany) =>
        new Figure(what, fewAndMany[1] / 1000, "KB").AtMostTimes(2, fewAndMany[0] / 1000);

    private async Task<ScaleService[]> FillAsync()
    {
        foreach (int jobs in (int[])[settings.FewJobs, settings.ManyJobs])
        {
            var service = new ScaleService(await settings.StartEtcdAsync(), settings);
            _services.Add(service);
            await service.StartAsync(jobs);
            await service.CallAsync(Call.Remind, jobs, jobs);
            await service.CallAsync(Call.Command, count: 1, jobs: 1, first: jobs - 1);
        }

        // Within a minute, the leader deletes the id of each call above. That is no cost of idle jobs.
        await Task.Delay(settings.Window);
        return [.. _services];
    }

    // The dashboard's overview page follows the cluster's events, and lists the jobs every two seconds.
    private async Task<double> BytesPerMinuteAsync(ScaleService service)
    {
        double before = await service.SentBytesAsync();
        long start = Stopwatch.GetTimestamp();
        using HttpClient http = SecretFile.SignedInClient();
        using var subscribe = new HttpRequestMessage(HttpMethod.Get, $"{service.Url}/ao/api/v1/cluster/events");
        subscribe.Headers.Accept.ParseAdd("text/event-stream");
        using HttpResponseMessage events = await http.SendAsync(subscribe, HttpCompletionOption.ResponseHeadersRead);
        using var close = new CancellationTokenSource();
        Task following = events.EnsureSuccessStatusCode().Content.CopyToAsync(Stream.Null, close.Token);

        await Task.WhenAll(
            RepeatAsync(seconds: 2, _ => http.GetStringAsync($"{service.Url}/ao/api/v1/jobs")),
            RepeatAsync(seconds: 1, turn => service.CallAsync(Call.Command, count: 1, jobs: 1, first: turn)));
        if (following.IsCompleted)
        {
            throw new InvalidOperationException("The dashboard's event stream ended early.", following.Exception);
        }

        await close.CancelAsync();
        return (await service.SentBytesAsync() - before) / Stopwatch.GetElapsedTime(start).TotalMinutes;
    }

    private async Task RepeatAsync(int seconds, Func<int, Task> action)
    {
        long start = Stopwatch.GetTimestamp();
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(seconds));
        for (int turn = 0; Stopwatch.GetElapsedTime(start) < settings.Window; turn++)
        {
            await action(turn);
            await timer.WaitForNextTickAsync();
        }
    }
}
