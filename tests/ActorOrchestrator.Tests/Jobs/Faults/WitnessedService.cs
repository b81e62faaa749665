using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Tests.Jobs.Faults;

/// <summary>The program that <see cref="JobFaultTests"/> starts: it runs jobs and a singleton, and sends numbered
/// messages to all of them.</summary>
internal sealed class WitnessedService(
    Witness witness, IJobs<string> jobs, IRequiredActor<WitnessedActor> singleton, IHostApplicationLifetime lifetime,
    Pace pace) : BackgroundService
{
    public const string Singleton = "singleton";

    public static readonly TimeSpan Ttl = TimeSpan.FromSeconds(3);
    public static readonly ImmutableArray<string> Jobs = ["j1", "j2", "j3", "j4", "j5", "j6"];
    public static readonly ImmutableArray<string> Receivers = [.. Jobs, Singleton];

    // A message is held for half of it: long enough for an orderly move, and too short for a failover.
    private static readonly TimeSpan AskTimeout = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan SendInterval = TimeSpan.FromMilliseconds(250);

    public static async Task RunAsync(
        string etcd, string folder, string process, string member,
        Action<IServiceCollection>? addServices = null, Action<OrchestratorOptions>? addJobs = null)
    {
        using var witness = new Witness(folder, process);
        await using ITimer heartbeat = RealTime.Clock.CreateTimer(
            _ => witness.Write(Act.Heartbeat), null, TimeSpan.Zero, History.HeartbeatInterval);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddSimpleConsole(console => (console.SingleLine, console.TimestampFormat) = (true, "mm:ss.f "));
        builder.Services.AddSingleton(Pace.Of(etcd));

        // Added first and so stopped last: messages are also sent during the drain.
        addServices?.Invoke(builder.Services);
        builder.Services.AddSingleton(witness).AddHostedService<WitnessedService>().AddActorOrchestrator("app", o =>
        {
            o.UseEtcd(etcd).AddJobs<WitnessedJob, string, long>("steps").AddSingleton<WitnessedActor>(Singleton)
                .AddMessage<Numbered>();
            (o.MemberId, o.SessionTtl, o.Advanced.LeaseMargin, o.Advanced.AskTimeout) =
                (member, Ttl, Ttl / 3, AskTimeout);
            o.Advanced.RestartInterval = TimeSpan.FromSeconds(1);
            addJobs?.Invoke(o);
        });
        await builder.Build().RunAsync();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The proxy is there before the jobs can be used.
        await RealTime.UntilAsync(() => lifetime.ApplicationStarted.IsCancellationRequested);
        IActorRef proxy = await singleton.GetAsync(stoppingToken);
        using PeriodicTimer timer = pace.Every(SendInterval);
        List<Task> sends = [];
        for (long number = 1; await timer.WaitForNextTickAsync(stoppingToken); number++)
        {
            // No send waits for the one before, or their order would prove nothing.
            var message = new Numbered(witness.Process, number);
            Task asked = proxy.Ask<Numbered>(message, AskTimeout * 2, CancellationToken.None);
            sends.Add(NoteAsync(Singleton, number, Act.Answered, asked));
            sends.AddRange(Jobs.Select(job => message.Number % 2 == 0
                ? NoteAsync(job, message.Number, Act.Answered, jobs.AskAsync<Numbered>(job, message))
                : NoteAsync(job, message.Number, Act.Taken, jobs.SendAsync(job, message))));

            // An exception of another type ends the process, which fails the test.
            sends.RemoveAll(send => send.IsCompletedSuccessfully);
            await Task.WhenAll(sends.Where(send => send.IsCompleted));
        }
    }

    private async Task NoteAsync(string job, long number, Act outcome, Task sent)
    {
        try
        {
            await sent;
        }
        catch (JobException failure)
        {
            outcome = failure.IsOutcomeUnknown ? Act.Unknown : Act.NotDelivered;
        }
        catch (AskTimeoutException) when (job is Singleton)
        {
            outcome = Act.Unknown;
        }

        witness.Write(outcome, job, number);
    }
}
