using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Simulation.Tests.Durable;

/// <summary>
/// Goal: what other jobs have stored neither blocks nor slows a job that keeps up.
/// Method: a small TotalInboxLimit, in virtual time, and the history of the model.
/// </summary>
public sealed class TotalLimitTests
{
    private const int Limit = 200;

    private static readonly Note Note = new("x");

    [Theory]
    [InlineData(Limit - 3)]
    [InlineData(Limit)]
    public async Task Beside_the_backlog_of_a_paused_job_commands_are_taken_without_counting_it(int backlog)
    {
        await using Mailroom room = await StartAsync(backlog);
        await room.Jobs.EnqueueAsync("b", Note);
        int before = room.Cluster.Etcd.History.Calls.Length;

        for (int i = 0; i < 10; i++)
        {
            await Task.WhenAll(room.Together(30, _ => room.Concurrent.EnqueueAsync("b", Note)));
            await room.WaitAsync(10);
        }

        Assert.Equal(301, await room.CountedAsync("b"));
        Assert.DoesNotContain(
            room.Cluster.Etcd.History.Calls[before..],
            call => call.Response is TxnResponse { Responses: [{ ResponseRange.Count: > Limit / 2 }, ..] });
    }

    [Fact]
    public async Task Distant_reminders_refuse_further_reminders_but_no_command_of_their_own_job()
    {
        await using Mailroom room = await StartAsync(backlog: 0);
        for (int i = 0; i < Limit; i++)
        {
            await room.Jobs.ScheduleAsync("b", $"{i}", Note, room.Now.AddDays(30));
        }

        await Assert.ThrowsAsync<JobException>(() => room.Jobs.ScheduleAsync("b", "x", Note, room.Now.AddDays(30)));
        Assert.True(await room.Jobs.EnqueueAsync("b", Note));
    }

    [Fact]
    public async Task A_handler_can_set_its_next_reminder_when_even_the_headroom_of_saves_is_used()
    {
        await using Mailroom room = await StartAsync(backlog: 0);
        for (int i = 0; i < 2 * Limit; i++)
        {
            room.Write(Op.Put($"{Mailroom.Root}inbox/boxes/a/d/{i}", ""));
        }

        room.Handle = (job, delivery) => job.SaveAsync(
            job.LastCheckpoint + 1, new JobChanges().Acknowledge(delivery).Schedule("next", Note, room.Now.AddDays(1)));

        room.Together(50, _ => room.Concurrent.EnqueueAsync("b", Note));
        await room.WaitAsync(5);

        Assert.Equal((50, 50), (await room.CountedAsync("b"), room.Attempts.Count));
    }

    [Fact]
    public async Task A_job_that_falls_behind_is_refused_until_it_has_caught_up()
    {
        await using Mailroom room = await StartAsync(Limit);
        room.Handle = (_, _) => throw new TimeoutException();
        await room.Jobs.EnqueueAsync("b", Note);
        await room.WaitAsync(35);

        JobException refused = await Assert.ThrowsAsync<JobException>(() => room.Jobs.EnqueueAsync("b", Note));
        Assert.Contains("TotalInboxLimit", refused.Message, StringComparison.Ordinal);

        room.Handle = Mailroom.Count;
        await room.Jobs.RetryNowAsync("b");
        await room.WaitAsync(2);
        Assert.True(await room.Jobs.EnqueueAsync("b", Note));
    }

    private static async Task<Mailroom> StartAsync(int backlog)
    {
        Mailroom room = await Mailroom.StartAsync(options: o => o.Advanced.TotalInboxLimit = Limit);
        await room.PauseAsync("a");
        await Task.WhenAll(room.Together(backlog, _ => room.Concurrent.EnqueueAsync("a", Note)));
        return room;
    }
}
