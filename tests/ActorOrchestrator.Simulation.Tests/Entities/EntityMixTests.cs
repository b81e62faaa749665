using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Simulation.Tests.Chaos;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: beside any mix of large, slow, failing, hung and flooded entities, with kills and deploys, a process stays
/// within its memory and its store, healthy entities answer, and each accepted command is applied once.
/// Method: seeded mixes on an <see cref="EntityCluster"/>. A state lists its commands, and ends with ballast.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class EntityMixTests
{
    private const long Quota = 48 << 20;
    private const long Budget = 8 << 20;

    private static readonly string[] Troubles = ["large", "slow", "failing", "hung", "flooded"];

    [Fact]
    public Task Healthy_entities_answer_and_the_ledger_is_exact() => Seeds.ForEachAsync(3, async seed =>
    {
        var random = new Random(seed);
        await using EntityCluster test = await EntityCluster.StartAsync(
            o => (o.Partitions, o.InboxLimit) = (4, 400), members: 2, new() { Seed = seed, QuotaBytes = Quota },
            Configure);
        bool isRepaired = false;
        test.OnAppend = (entity, _) => RequireBudget(entity.Setting.Entities.Memory);
        test.OnActivated = entity => entity.Add<Work, int>(work => HandleAsync(entity, work, isRepaired), true);
        string[] mix = [.. Troubles.Where(_ => random.Next(4) > 0).DefaultIfEmpty(Troubles[0])];
        List<(string Entity, string Text)> accepted = [];

        for (int step = 1; step <= 30; step++)
        {
            Send(test, mix[random.Next(mix.Length)], random, accepted);
            await DisturbAsync(test, random);
            Assert.Equal(step, test.Call("healthy", "x", id: $"{step}"));
            await test.WaitAsync(random.Next(5));
            test.Cluster.Etcd.CompactAsAnotherClient();
        }

        isRepaired = true;
        foreach (TestMember member in test.Cluster.Members)
        {
            await test.Cluster.StopAsync(member);
            await test.Cluster.RestartAsync(member);
        }

        for (int round = 0; round < 60 && test.Keys("entity/inbox/") is not []; round++)
        {
            await test.WaitAsync(2);
            test.Cluster.Etcd.CompactAsAnotherClient();
        }

        Assert.All(accepted.GroupBy(one => one.Entity, one => one.Text, StringComparer.Ordinal), texts =>
            Assert.Equal(texts, test.StateOf(texts.Key).Split(' ').Where(text => text[0] is not '.')));
        Assert.Empty(test.Cluster.Time.Run(
            () => test.Cluster.Members[0].Etcd.Maintenance.AlarmAsync(new AlarmRequest()).AsTask()).Alarms);
        Assert.DoesNotContain(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-0311", StringComparison.Ordinal));
    });

    private static void Configure(OrchestratorOptions options)
    {
        options.Advanced.AssumedQuotaBytes = Quota;
        options.Advanced.EntityMemoryBytes = Budget;
        options.FindsCrashingJobs = true;
    }

    // A partition may use its share even if the others have used all.
    private static void RequireBudget(EntityMemory memory)
    {
        Assert.InRange(memory.ActiveBytes, 0, 2 * memory.ActiveLimit);
        Assert.InRange(memory.BodyBytes, 0, Budget / 4);
    }

    private static async ValueTask<int> HandleAsync(EntityBehavior<List<string>> entity, Work work, bool isRepaired)
    {
        RequireBudget(entity.Setting.Entities.Memory);
        string trouble = entity.Id.Split('-')[0];
        int seconds = (isRepaired ? "" : trouble) switch
        {
            "failing" => throw new TimeoutException(),
            "hung" or "flooded" => 86_400,
            "slow" => 8,
            _ => 0,
        };
        await Task.Delay(TimeSpan.FromSeconds(seconds), entity.Setting.Time, default).ConfigureAwait(false);
        entity.State.RemoveAll(old => old[0] is '.');
        entity.State.Add(work.Text);
        entity.State.Add(new string('.', trouble is "large" ? 200_000 : 1));
        return 0;
    }

    private static void Send(EntityCluster test, string trouble, Random random, List<(string, string)> accepted)
    {
        bool isFlood = trouble is "flooded";
        for (int i = isFlood ? 60 : 12; i > 0; i--)
        {
            string entity = $"{trouble}-{random.Next(isFlood ? 5 : 60)}";
            string text = $"{accepted.Count}";
            try
            {
                test.Enqueue(entity, new Work(text, new string('.', isFlood ? 15_000 : 0)));
                accepted.Add((entity, text));
            }
            catch (JobException refusal) when (isFlood && refusal.Code is JobException.InboxFullCode)
            {
                Assert.Contains(entity, refusal.Message, StringComparison.Ordinal);
            }
        }
    }

    private static async Task DisturbAsync(EntityCluster test, Random random)
    {
        TestMember member = test.Cluster.Members[random.Next(2)];
        int fault = random.Next(8);
        if (fault < 2)
        {
            await (fault == 0 ? test.Cluster.KillAsync(member) : test.Cluster.StopAsync(member));
            await test.Cluster.RestartAsync(member);
        }
    }

    private sealed record Work(string Text, string Padding);
}
