using System.Diagnostics;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Jobs.Contract;

/// <summary>A command for the <see cref="ContractWorker"/>.</summary>
internal sealed record Work(string What, int Number = 0);

/// <summary>The actor of <see cref="JobContract"/>. Its value is a folder, through which a test in any process observes
/// and releases it.</summary>
internal sealed class ContractWorker : ReceiveActor, IWithUnboundedStash
{
    public const string Kind = "contract", Id = "job";

    private readonly IJob<string> _job;
    private int _handled;

    public ContractWorker(IJob<string> job)
    {
        _job = job;
        Receive<Work>(work => work.What is "throw", _ => throw new InvalidOperationException("boom"));
        Receive<Work>(work => work.What is "tolerated", _ => throw new FormatException("tolerated"));
        Receive<Work>(work => work.What is "count", _ => Sender.Tell($"{_handled}"));
        Receive<Work>(work => work.What is "trace", _ => RunTask(ReplyWithTraceAsync));
        Receive<Work>(work => work.What is "wait", _ => RunTask(WaitForReleaseAsync));
        Receive<Work>(work => work.What is "wait and throw", _ => RunTask(WaitAndThrowAsync));
        Receive<Work>(work => work.What is "hold", _ => RunTask(HoldAsync));
        Receive<Work>(work => work.What is "stash", _ => BecomeStacked(Stashing));
        Receive<Work>(work =>
        {
            _handled++;
            Write($"{work.Number}");
            Sender.Tell($"{work.Number}");
        });
    }

    public IStash Stash { get; set; } = null!;

    public static void Configure(JobOptions options)
    {
        // A test would notice any backoff, because it would never end.
        (options.RestartDelay, options.StopTimeout) = (TimeSpan.FromHours(1), TimeSpan.FromSeconds(1));
        options.Balance = false;
        options.Decider = fault => fault is FormatException ? Directive.Resume : Directive.Restart;
    }

    public static void AddTo(IServiceCollection services, string etcd, string member, bool isClient) =>
        services.AddActorOrchestrator("app", o =>
        {
            o.UseEtcd(etcd).AddMessage<Work>().AddMessage<string>();
            (o.MemberId, o.Advanced.AskTimeout) = (member, RealTime.Patience);
            _ = isClient ? o.AddJobClient<string>(Kind) : o.AddJobs<ContractWorker, string>(Kind, Configure);
        });

    public static Task RunProcessAsync(string etcd, string member)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        AddTo(builder.Services, etcd, member, isClient: false);
        return builder.Build().RunAsync();
    }

    private void Stashing()
    {
        Receive<Work>(work => work.What is "throw", _ => throw new InvalidOperationException("boom"));
        Receive<Work>(_ => Stash.Stash());
    }

    private async Task ReplyWithTraceAsync()
    {
        await Task.Yield();
        Sender.Tell($"{Activity.Current?.TraceId}");
    }

    private Task WaitForReleaseAsync() => RealTime.UntilAsync(() => File.Exists(Path.Combine(_job.Value, "release")));

    private async Task WaitAndThrowAsync()
    {
        await WaitForReleaseAsync();
        throw new InvalidOperationException("boom");
    }

    private async Task HoldAsync()
    {
        Write("entered");
        try
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, _job.Time, _job.Lost);
        }
        catch (OperationCanceledException)
        {
            // As a rollback does, the cleanup awaits something. Then the handler returns normally.
            await RealTime.DelayAsync(TimeSpan.FromMilliseconds(100));
            Write("left");
        }
    }

    private void Write(string line) => File.AppendAllLines(Path.Combine(_job.Value, "journal"), [line]);
}
