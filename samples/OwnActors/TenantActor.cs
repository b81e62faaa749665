using ActorOrchestrator;
using Akka.Actor;

namespace OwnActors;

internal sealed record Tenant(int PageSize);

internal sealed record Position(long Row);

internal sealed record SyncNow;

internal sealed record Synced(long Row, string Member);

/// <summary>Imports a page of one tenant every five seconds, and whenever it is asked to.</summary>
internal sealed class TenantActor : ReceiveActor, IWithTimers
{
    public TenantActor(IJob<Tenant, Position> job, Database database)
    {
        Position at = job.Checkpoint ?? new Position(0);
        ReceiveAsync<Poll>(_ => ImportAsync());
        ReceiveAsync<SyncNow>(async _ =>
        {
            await ImportAsync();
            Sender.Tell(new Synced(at.Row, job.MemberId));
        });
        Receive<StopJob>(_ => Context.Stop(Self));

        async Task ImportAsync()
        {
            at = new Position(at.Row + job.Value.PageSize);
            await database.WriteAsync($"tenant/{job.Id}", $"rows up to {at.Row}", job.Token, job.Lost);
            await job.SaveAsync(at);
        }
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer("poll", new Poll(), TimeSpan.FromSeconds(5));

    private sealed record Poll;
}
