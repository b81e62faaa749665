using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard;

/// <summary>Runs what a dashboard does between requests, from the start of the host to its end.</summary>
internal sealed class DashboardHost(IServiceProvider services, WebOptions options, ILoggerFactory logs)
    : IHostedLifecycleService, IAsyncDisposable
{
    private readonly TaskCompletionSource<Subject> _subject = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stop = new();
    private readonly ILogger _log = new EscapingLogger(logs.CreateLogger(DashboardDefaults.LogName));
    private readonly List<Task> _running = [];
    private readonly CancellationTokenSource _leaving = new();
    private readonly List<Task> _rosters = [];

    public TimeProvider Time { get; } = DashboardDefaults.ClockOf(services);

    public RangeReader Ranges => field ??= new RangeReader(Time);

    /// <summary>Known when the host has started.</summary>
    public Task<Subject> Subject => _subject.Task;

    /// <summary>Listens before the orchestrator starts, so that its first events are not missed.</summary>
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        foreach (OwnMember own in Own().Where(own => own.Orchestrator is not OrchestratorOfSystem))
        {
            Run(stop => ListenAsync(own, stop));
        }

        return Task.CompletedTask;
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        Subject subject = Subjects.Of(services, options);
        _subject.SetResult(subject);
        foreach (OwnMember own in Own().Where(own => own.Orchestrator is OrchestratorOfSystem))
        {
            Run(stop => ListenAsync(own, stop));
        }

        foreach ((OwnMember own, Subject? of) in Own().Zip([subject, subject.Companion]))
        {
            if (options.IsMissed && of is not null)
            {
                _rosters.Add(KeepInRosterAsync(of, own));
            }
        }

        if (!options.IsMemberOnly)
        {
            ClusterObserver observer = services.GetRequiredService<ClusterObserver>();
            Run(new ElectionWatch(subject, observer, Time, _log).RunAsync);
            Run(stop => ObserveAsync(subject, observer, stop));
        }

        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => LeaveAsync();

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => EndAsync();

    /// <summary>The container may call it twice: this is a hosted service and a singleton.</summary>
    public async ValueTask DisposeAsync() => await EndAsync();

    private async Task ObserveAsync(Subject subject, ClusterObserver observer, CancellationToken stop)
    {
        using JobSummaryReader jobs = subject.CreateJobReader(Time);
        observer.Jobs = jobs;
        MemberClient members = services.GetRequiredService<MemberClient>();
        var reader = new ClusterReader(subject, members, options.Interval, Time, _log) { Jobs = jobs };
        await observer.RunAsync(reader.ReadAsync, stop);
    }

    private async Task LeaveAsync()
    {
        await _leaving.CancelAsync();
        await Task.WhenAll(_rosters);
    }

    private async Task KeepInRosterAsync(Subject subject, OwnMember own)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_leaving.Token, own.Draining);
        try
        {
            await new RosterKeeper(subject, own, Time, _log).RunAsync(either.Token);
        }
        catch (Exception failed)
        {
            // The application must not fall with its dashboard.
            _log.RosterFailed("AO-API-9509", failed.Message);
        }
    }

    private async Task EndAsync()
    {
        await LeaveAsync();
        await _stop.CancelAsync();
        _subject.TrySetCanceled(_stop.Token);
        await Task.WhenAll(_running);
    }

    private ImmutableArray<OwnMember> Own() =>
        options.Root is null ? services.GetRequiredService<OwnMember>().WithTwin : [];

    private void Run(Func<CancellationToken, Task> work)
    {
        _running.Add(RunAsync());

        async Task RunAsync()
        {
            try
            {
                await work(_stop.Token);
            }
            catch (Exception) when (_stop.IsCancellationRequested)
            {
                // The host has ended.
            }
            catch (Exception failed)
            {
                _log.ReadFailed("AO-API-9509", failed);
            }
        }
    }

    private static async Task ListenAsync(OwnMember own, CancellationToken stop)
    {
        await foreach (OrchestratorEvent happened in own.Orchestrator.EventsAsync(stop))
        {
            own.Take(happened);
        }
    }
}
