using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Schedules;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: no retry of the library outlives the id that it repeats, and the id ends after the retries.
/// Method: code charges an entity and a job with ids, and then fails for three days, in virtual time.
/// </summary>
public sealed class RetriedIdTests
{
    private readonly List<int> _replies = [];
    private EntityCluster _test = null!;
    private Exception? _failure = new TimeoutException();
    private int _jobCharges;
    private bool _isDone;

    public enum Work
    {
        EntityCommand,
        EntityReminder,
        NestedCall,
        EntityCall,
        JobCommand,
        JobReminder,
        Schedule,
    }

    private IJobs<int> Jobs => _test.Cluster.Members[0].Process.Jobs<int>();

    [Theory]
    [InlineData(Work.EntityCommand)]
    [InlineData(Work.EntityReminder)]
    [InlineData(Work.JobCommand)]
    [InlineData(Work.JobReminder)]
    [InlineData(Work.Schedule)]
    [InlineData(Work.NestedCall)]
    public async Task Work_that_is_retried_for_days_charges_once_and_always_gets_its_reply(Work work)
    {
        await using EntityCluster test = await BeginAsync(work);
        await test.SkipAsync(TimeSpan.FromDays(3));

        _failure = null;

        await AssertChargedOnceAsync();
    }

    [Theory]
    [InlineData(Work.EntityCommand)]
    [InlineData(Work.EntityReminder)]
    [InlineData(Work.JobCommand)]
    [InlineData(Work.JobReminder)]
    public async Task A_dead_letter_keeps_its_ids_also_while_its_retry_fails(Work work)
    {
        _failure = new PermanentFailureException("no");
        await using EntityCluster test = await BeginAsync(work);
        await test.SkipAsync(TimeSpan.FromDays(3));
        _failure = new TimeoutException();
        Assert.Equal(1, test.Cluster.Time.Run(() => work is Work.JobCommand or Work.JobReminder
            ? Jobs.RetryDeadLettersAsync("order")
            : test.Client.RetryDeadLettersAsync()));
        await test.WaitAsync(30);
        await test.SkipAsync(TimeSpan.FromDays(3));
        await test.SkipAsync(TimeSpan.FromDays(3));

        _failure = null;

        await AssertChargedOnceAsync();
    }

    [Fact]
    public async Task A_call_that_has_failed_and_is_repeated_hours_later_charges_once()
    {
        await using EntityCluster test = await BeginAsync(Work.EntityCall);
        await test.SkipAsync(TimeSpan.FromHours(20));
        _failure = null;

        test.Run(client => client.CallAsync<int>("order", new AppendLater("ship"), "o"));

        await AssertChargedOnceAsync();
    }

    private async Task AssertChargedOnceAsync()
    {
        await _test.SkipAsync(TimeSpan.FromHours(2));
        Assert.Equal((true, "charged", 1), (_isDone, _test.StateOf("account"), _jobCharges));
        Assert.Equal([1], _replies.Distinct());
        await _test.SkipAsync(TimeSpan.FromHours(25));
        Assert.Empty(_test.Keys("seen/"));
    }

    private async Task<EntityCluster> BeginAsync(Work work)
    {
        _test = await EntityCluster.StartAsync(options: o => o.AddMessage<Length>()
            .AddJobs<int>("jobs", RunJobAsync, jobs => jobs.Declare("order", 0).Declare("account", 0))
            .AddSchedule("s", "0 0 1 7 *", (_, _) => ChargeAsync()));
        _test.OnAwait = (_, text) =>
            text is "forward" ? _test.Client.CallAsync("shop", new AppendLater("ship"), "s") : ChargeAsync();
        _test.OnAppend = (entity, text) => RemindIf(text is "remind", entity);
        _test.Cluster.Time.Run(() => work switch
        {
            Work.EntityCommand => _test.Client.EnqueueAsync("order", new AppendLater("ship")),
            Work.EntityReminder => _test.Client.CallAsync("order", new Append("remind")),
            Work.NestedCall => _test.Client.EnqueueAsync("order", new AppendLater("forward")),
            Work.EntityCall =>
                Assert.ThrowsAsync<JobException>(() => _test.Client.CallAsync("order", new AppendLater("ship"), "o")),
            Work.JobCommand => Jobs.EnqueueAsync("order", new Length()),
            Work.JobReminder => Jobs.ScheduleAsync("order", "r", new Length(), _test.Now),
            _ => _test.Jobs.EnqueueAsync(
                ScheduleDefinition.Kind, "s", ScheduleRunNow.TypeName, "{}"u8.ToArray(), CancellationToken.None),
        });
        await _test.WaitAsync(30);
        return _test;

        void RemindIf(bool isWanted, EntityBehavior<List<string>> entity)
        {
            if (isWanted)
            {
                entity.Schedule("r", new AppendLater("ship"), _test.Now);
            }
        }
    }

    private async Task ChargeAsync()
    {
        _replies.Add(await _test.Client.CallAsync<int>("account", new Append("charged"), "o1").ConfigureAwait(false));
        await Jobs.EnqueueAsync("account", new Length(), "o1").ConfigureAwait(false);
        _isDone = _failure is null ? true : throw _failure;
    }

    private async Task RunJobAsync(IJob<int> job)
    {
        while (await job.ReceiveAsync() is { } delivery)
        {
            if (job.Id is "order")
            {
                await ChargeAsync();
            }
            else
            {
                _jobCharges++;
            }

            await job.CommitAsync(new JobChanges().Acknowledge(delivery));
        }
    }
}
