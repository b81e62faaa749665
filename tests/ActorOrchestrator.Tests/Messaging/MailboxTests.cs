using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Tests.Messaging;

/// <summary>
/// Goal: a job accepts a bounded number of messages, and loses none of them when it leaves its process.
/// Method: hosts with real actor systems. <c>JobContract</c> has what also holds for one actor alone.
/// </summary>
public sealed class MailboxTests
{
    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    public async Task A_backlog_stays_with_its_sender_and_arrives_in_order(string sender)
    {
        const int Sent = 2_500;
        await using JobService service = await JobService.StartAsync(o => AddTo(o), "a b");
        await service.PutAsync("x", "v", "a");
        await service.Jobs(sender).SendAsync("x", new Do("wait"));
        await service.Journal.UntilAsync("waits");

        Task[] sends = [.. Enumerable.Range(0, Sent).Select(i => service.Jobs(sender).SendAsync("x", new Add(i)))];

        await RealTime.Expect(sends[JobMailbox.MaxMessages - 1], "the mailbox is full");
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(200));
        Assert.False(sends[JobMailbox.MaxMessages].IsCompleted);
        service.Journal.Released.SetResult();
        await Task.WhenAll(sends);
        await service.Journal.UntilAsync($"{Sent - 1}");
        Assert.Equal(["waits", .. Numbers(Sent)], service.Journal);
    }

    [Fact]
    public async Task A_pause_keeps_the_accepted_messages_and_refuses_those_whose_senders_wait()
    {
        await using JobService service = await JobService.StartAsync(o => AddTo(o, TimeSpan.FromMilliseconds(100)));
        await service.Jobs().PutAsync("x", "v");
        await service.Jobs().SendAsync("x", new Do("hold"));
        Task<Sum> asked = service.Jobs().AskAsync<Sum>("x", new Add(-1));
        await Task.WhenAll(Enumerable.Range(0, 5).Select(i => service.Jobs().SendAsync("x", new Add(i))));
        await service.Journal.UntilAsync("holds");

        await service.Jobs().PauseAsync("x");

        JobException refused = await Assert.ThrowsAsync<JobException>(() => asked);
        Assert.Equal("AO-JOB-0321  The message for work/x was not delivered: it is paused.", refused.Message);
        await service.UntilAsync("x", job => job.State is JobState.Paused);
        await service.Jobs().ResumeAsync("x");
        await service.Jobs().AskAsync<Sum>("x", new Add(5));
        Assert.Equal(["holds", .. Numbers(6)], service.Journal);
        Assert.Empty((await service.Etcd.Kv.GetAsync(KeyRange.Prefix("/app/__ao__/jobs/backlog/"))).Kvs);
    }

    [Fact]
    public async Task The_last_process_keeps_a_backlog_whose_handlers_cannot_reach_another_job_any_more()
    {
        await using JobService service = await JobService.StartAsync(o => AddTo(o, RealTime.Patience / 4));
        await Task.WhenAll(service.Jobs().PutAsync("x", "v"), service.Jobs().PutAsync("hub", "v"));
        await service.Jobs().AskAsync<Sum>("hub", new Add(-1));
        await service.Jobs().SendAsync("x", new Do("ask the hub when stopping"));
        await Task.WhenAll(Enumerable.Range(0, 5).Select(i => service.Jobs().SendAsync("x", new Add(i))));

        await service.StopAsync("a");
        string[] before = [.. service.Journal];
        await service.AddAsync("b");

        await service.Journal.UntilAsync("4");
        Assert.Equal(["-1", "AO-JOB-0321"], before);
        Assert.Equal([.. before, .. Numbers(5)], service.Journal);
    }

    [Fact]
    public void A_full_mailbox_fits_into_its_stored_form_and_a_larger_stash_is_cut()
    {
        var mailbox = new JobMailbox();
        while (mailbox.ToArray().Sum(message => message.Size) < JobMailbox.MaxBytes - 500)
        {
            mailbox.Add(Message(200));
        }

        Assert.True(mailbox.HasRoom);
        mailbox.Add(Message(256 * 1024));
        JobMessage[] all = mailbox.ToArray();

        Assert.False(mailbox.HasRoom);
        Assert.Equal(all.Length, Backlog.Read(Backlog.Write(all).Value)!.Messages.Length);
        Assert.Equal(all.Length, Backlog.Write([.. all, Message(256 * 1024)]).Count);

        static JobMessage Message(int bytes) => new(
            "", new(JobAddress.Of("work", "x"), "Add", new byte[bytes], long.MaxValue) { Trace = new string('0', 55) },
            long.MaxValue);
    }

    private static IEnumerable<string> Numbers(int count) => Enumerable.Range(0, count).Select(number => $"{number}");

    private static void AddTo(OrchestratorOptions options, TimeSpan? stopTimeout = null) => options
        .AddJobs<Recorder, string>("work", jobs => jobs.StopTimeout = stopTimeout ?? jobs.StopTimeout)
        .AddMessage<Add>().AddMessage<Sum>().AddMessage<Do>();

    private sealed class Recorder : ReceiveActor
    {
        public Recorder(IJob job, Journal journal)
        {
            Receive<Add>(add =>
            {
                journal.Enqueue($"{add.Number}");
                Sender.Tell(new Sum(add.Number, job.MemberId));
            });
            Receive<Do>(order => order.What is "ask the hub when stopping", _ => RunTask(async () =>
            {
                await Record.ExceptionAsync(() => journal.Released.Task.WaitAsync(job.Stopping));
                Exception? refusal = await Record.ExceptionAsync(() => AskUntilRefusedAsync(job));
                journal.Enqueue($"{(refusal as JobException)?.Code}");
            }));
            Receive<Do>(order => RunTask(async () =>
            {
                journal.Enqueue(order.What is "wait" ? "waits" : "holds");
                await journal.Released.Task.WaitAsync(order.What is "until stopping" ? job.Stopping : job.Lost);
            }));
            Receive<Sum>(sum => Sender.Tell(sum));
        }

        // The hub may be asked to stop a moment later than this job.
        private static async Task AskUntilRefusedAsync(IJob job)
        {
            while (job.IsHeld)
            {
                await job.Services.GetRequiredService<IJobs<string>>().AskAsync<Sum>("hub", new Sum(0, ""));
            }
        }
    }
}
