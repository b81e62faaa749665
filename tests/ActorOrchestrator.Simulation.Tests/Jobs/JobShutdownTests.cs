using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: jobs that wait for each other while their process stops keep their last saves.
/// Method: each of two jobs sends the other a message when it is asked to stop, and saves afterwards.
/// </summary>
public sealed class JobShutdownTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions { Seed = 1 });
    private readonly List<string> _saved = [];

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 10)]
    public void A_message_that_a_stopping_job_waits_for_is_refused_in_time(bool anotherStays, int seconds)
    {
        SimulatedProcess first = Start("first");
        if (anotherStays)
        {
            Start("second");
        }

        Task? drained = null;
        _etcd.Time.Inside(() => drained = first.Ask(new OrchestratorProtocol.Drain()));
        _etcd.Time.Advance(Second * seconds);

        Assert.Contains(_saved, line => line.EndsWith("this process is stopping.", StringComparison.Ordinal));
        Assert.Equal((2, true), (_saved.Count, drained!.IsCompletedSuccessfully));
    }

    private SimulatedProcess Start(string name)
    {
        SimulatedProcess? process = null;
        var options = new OrchestratorOptions();
        options.AddMessage(codec: Codec.Int64).AddJobs<long, long>(
            "work", job => RunAsync(job, process!.Jobs<long>()),
            jobs => jobs.Declare("1", 2).Declare("2", 1).Balance = false);
        _etcd.Time.Inside(() => process = new SimulatedProcess(_etcd, name, 1, options));
        _etcd.Time.Advance(Second * 5);
        return process!;
    }

    private async Task RunAsync(IJob<long, long> job, IJobs<long> jobs)
    {
        await Record.ExceptionAsync(() => Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping));
        Exception? refusal = await Record.ExceptionAsync(() => jobs.SendAsync($"{job.Value}", 0L));
        await job.SaveAsync(1);
        _saved.Add($"{refusal?.Message}");
    }
}
