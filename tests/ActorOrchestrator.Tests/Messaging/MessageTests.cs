using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Tests.Messaging;

/// <summary>
/// Goal: a message reaches a job or a singleton from any process, at most once and in order, or its sender is
/// told why not.
/// Method: hosts with real actor systems, and no remoting.
/// </summary>
public sealed class MessageTests
{
    [Fact]
    public async Task Messages_keep_their_order_and_none_is_lost_while_the_job_moves_back_and_forth()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o), "a b c");
        await service.PutAsync("x", "v", "b");
        List<Task<Sum>> replies = [];

        foreach (string member in (string[])["c", "a", "b", "c"])
        {
            await service.MoveAsync("x", member);
            await RealTime.UntilAsync(
                () =>
                {
                    replies.Add(service.Jobs().AskAsync<Sum>("x", new Add(replies.Count)));
                    return replies.FindLast(reply => reply.IsCompleted) is { } last
                        && member.Equals(last.GetAwaiter().GetResult().Member, StringComparison.Ordinal);
                },
                every: TimeSpan.FromMilliseconds(1));
        }

        long total = 0;
        Assert.Equal(
            Enumerable.Range(0, replies.Count).Select(number => total = (total * 31 % 1_000_003) + number).ToList(),
            (await Task.WhenAll(replies)).Select(sum => sum.Total));
    }

    [Theory]
    [InlineData("a")]
    [InlineData("b")]
    public async Task What_cannot_travel_fails_in_the_same_way_on_the_owner_and_on_another_process(string sender)
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o), "a b");
        await service.PutAsync("x", "v", "a");
        await service.Jobs().PutAsync("paused", "v");
        await service.Jobs().PauseAsync("paused");
        await service.UntilAsync("paused", job => job.State is JobState.Paused);

        await FailsAsync("x", 5, "AO-JOB-0320", false, "Call o.AddMessage<Int32>()");
        await FailsAsync("x", new Do(new string('x', 300_000)), "AO-JOB-0302", false, "Allowed: up to 262144");
        await FailsAsync("\ud800", new Add(1), "AO-JOB-0302", false, "surrogate");
        await FailsAsync("y", new Add(1), "AO-JOB-0301", false, "there is no such job");
        await FailsAsync("paused", new Add(1), "AO-JOB-0321", false, "it is paused");
        await FailsAsync("x", new Do("fail"), "AO-JOB-0323", false, "FormatException: no");
        await FailsAsync("x", new List<Sum>(), "AO-JOB-0320", false, "Call o.AddMessage<List<Sum>>()");
        await FailsAsync("x", new Do("stranger"), "AO-JOB-0323", true, "Call o.AddMessage<Uri>()");

        async Task FailsAsync(string id, object message, string code, bool isUnknown, string text)
        {
            JobException failure =
                await Assert.ThrowsAsync<JobException>(() => service.Jobs(sender).AskAsync<Sum>(id, message));
            Assert.Equal((code, isUnknown), (failure.Code, failure.IsOutcomeUnknown));
            Assert.Contains(text, failure.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_name_from_etcd_chooses_no_class_that_the_receiver_has_not_registered()
    {
        await using JobService service = await JobService.StartAsync(o => Adder.AddTo(o));
        await service.PutAsync("x", "v", "a");
        await service.AddAsync("b", o => o.AddJobs<Adder, string, long>("sums", jobs => jobs.Capacity = 0)
            .AddMessage<Add>(typeof(Add).AssemblyQualifiedName));

        JobException refused =
            await Assert.ThrowsAsync<JobException>(() => service.Jobs("b").SendAsync("x", new Add(5)));

        Assert.Equal(("AO-JOB-0320", false), (refused.Code, refused.IsOutcomeUnknown));
        Assert.Equal(1, (await service.Jobs().AskAsync<Sum>("x", new Add(1))).Total);
    }

    [Fact]
    public async Task A_singleton_answers_on_every_process_and_has_ended_before_its_successor_starts()
    {
        await using JobService service = await JobService.StartAsync(
            o => o.AddSingleton<Cashier>("cashier", jobs => jobs.StopTimeout = RealTime.Patience)
                .AddMessage<Add>().AddMessage<Sum>());
        Sum first = await AskAsync("a");
        await service.AddAsync("b");
        Assert.Equal(first, await AskAsync("b"));

        Task stopped = service.StopAsync("a");
        await service.Journal.UntilAsync("a is asked to stop");
        Task<Sum> held = AskAsync("b");

        // Long enough for a successor that does not wait to have started.
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(300));
        service.Journal.Released.SetResult();

        Assert.True(await held is { Member: "b" } next && next.Total > first.Total);
        Assert.Equal(["a starts", "a is asked to stop", "a ends", "b starts"], service.Journal);
        await stopped;
        await Assert.ThrowsAsync<JobException>(() => Proxy("b").Ask<Sum>("unregistered", RealTime.Patience));

        IActorRef Proxy(string member) =>
            service[member].Services.GetRequiredService<IRequiredActor<Cashier>>().ActorRef;

        Task<Sum> AskAsync(string member) => Proxy(member).Ask<Sum>(new Add(0), RealTime.Patience);
    }

    private sealed class Cashier : ReceiveActor
    {
        public Cashier(IJob job, Journal journal)
        {
            journal.Enqueue($"{job.MemberId} starts");
            Receive<Add>(_ => Sender.Tell(new Sum(job.Token, job.MemberId)));
            Receive<StopJob>(_ => RunTask(async () =>
            {
                journal.Enqueue($"{job.MemberId} is asked to stop");
                await journal.Released.Task;
                journal.Enqueue($"{job.MemberId} ends");
                Context.Stop(Self);
            }));
        }
    }
}
