using ActorOrchestrator.Jobs;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Jobs.Faults.Durable;

/// <summary>
/// Goal: during a rolling upgrade, members of release 0.3.0 lose no command and no reminder.
/// Method: a real process of that release leads and holds the job, while a current member sends to it.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class CommandUpgradeTests
{
    private const string Job = "a1";
    private const string NewMember = "new";

    [ReleaseFact]
    public async Task Commands_wait_while_release_0_3_0_holds_their_job_and_arrive_when_it_moves_to_a_new_member()
    {
        string source = Checkout.PathOf("tests/ActorOrchestrator.Tests/Jobs/Faults/Durable/ReleasedAccounts.cs");
        string program = await ReleasedProgram.V030.BuildAsync(typeof(ReleasedAccounts), [source]);
        await using ServerProcess etcd = await ServerProcess.StartAsync();
        await using var client = EtcdClient.Connect($"{etcd.Endpoint}");
        await using var old = ToolProcess.Start("dotnet", [program, $"{etcd.Endpoint}"]);
        await UntilOldMemberLeadsAsync(client);
        using IHost host = await StartNewMemberAsync(etcd);
        IJobs<int> jobs = host.Services.GetRequiredService<IJobs<int>>();

        await MoveAsync(jobs, ReleasedAccounts.Member);
        await jobs.EnqueueAsync(Job, new Entered(1), id: "1");
        await jobs.EnqueueAsync(Job, new Entered(2), id: "2");
        await MoveAsync(jobs, NewMember);
        await UntilCheckpointAsync(jobs, "[1,2]");

        // Back again, now with an inbox that has been used. This time the old member stops, as in a deploy.
        await MoveAsync(jobs, ReleasedAccounts.Member);
        Assert.False(await jobs.EnqueueAsync(Job, new Entered(2), id: "2"));
        await jobs.EnqueueAsync(Job, new Entered(3), id: "3");
        await jobs.ScheduleAsync(Job, "overdue", new Entered(3), RealTime.Clock.GetUtcNow());
        Assert.True(await jobs.GetInboxAsync(Job) is { Commands: 1, Reminders: 1 });
        old.Signal(Signals.Terminate);

        await UntilCheckpointAsync(jobs, "[1,2,3,3]");
        Assert.True(await jobs.GetInboxAsync(Job) is { Commands: 0, Reminders: 0, DeadLetters: 0 });
        await host.StopAsync();
    }

    // Only a leader assigns jobs.
    private static async Task UntilOldMemberLeadsAsync(IEtcdClient etcd)
    {
        var jobs = new JobClient(etcd, KeyPrefix.Of("/app/"));
        var spec = new JobSpec { Value = ByteString.CopyFromUtf8("0") };
        await jobs.PutAsync(ReleasedAccounts.Kind, Job, spec, CancellationToken.None);
        await RealTime.UntilAsync(
            async () => await jobs.GetStatusAsync(ReleasedAccounts.Kind, Job) is { State: JobState.Running });
    }

    private static async Task<IHost> StartNewMemberAsync(ServerProcess etcd)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddActorOrchestrator("app", o => o.UseEtcd($"{etcd.Endpoint}")
            .AddJobs<int, int[]>(ReleasedAccounts.Kind, ReceiveAsync).AddMessage<Entered>().MemberId = NewMember);
        IHost host = builder.Build();
        await host.StartAsync();
        return host;
    }

    private static async Task ReceiveAsync(IJob<int, int[]> job)
    {
        int[] numbers = job.Checkpoint ?? [];
        while (await job.ReceiveAsync() is Delivery<Entered> delivery)
        {
            numbers = [.. numbers, delivery.Message.Number];
            await job.SaveAsync(numbers, acknowledge: delivery);
        }
    }

    private static async Task MoveAsync(IJobs<int> jobs, string member)
    {
        await jobs.MoveAsync(Job, member);
        await RealTime.Eventually(async () =>
        {
            JobStatus? status = await jobs.GetStatusAsync(Job);
            Assert.Equal((JobState.Running, member), (status!.State, status.Member));
        });
    }

    private static Task UntilCheckpointAsync(IJobs<int> jobs, string json) =>
        RealTime.Eventually(async () => Assert.Equal(json, (await jobs.GetStatusAsync(Job))?.Checkpoint));

    internal sealed record Entered(int Number);

    private sealed class ReleaseFactAttribute : FactAttribute
    {
        public ReleaseFactAttribute()
        {
            if (!TestRun.IsLong)
            {
                Skip = $"It compiles release {ReleasedProgram.V030.Version} from the Git history; set AO_LONG=1.";
            }
        }
    }
}
