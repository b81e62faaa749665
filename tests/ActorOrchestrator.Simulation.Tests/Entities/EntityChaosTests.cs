using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Simulation.Tests.Chaos;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: the rules of entities hold through faults of etcd and of processes, with constant passivation.
/// Method: callers repeat each id until it has a result. Each state lists its commands, and a reply is the position.
/// </summary>
public sealed class EntityChaosTests
{
    private const int Entities = 12;
    private const string Failing = "failing";

    [Fact]
    public Task Each_call_is_applied_once_in_order_and_with_all_its_effects() => Seeds.ForEachAsync(8, async seed =>
    {
        var random = new Random(seed);
        var etcd = new ModelEtcdOptions { Seed = seed, Members = 3, Faults = ChaosPlan.Make(seed, random) };
        await using EntityCluster test = await EntityCluster.StartAsync(
            Configure, members: 3, etcd, o => o.AddJobClient<int>("jobs").AddMessage<Length>());
        List<(string Entity, string[] State)> seenByAsynchronous = [];
        HashSet<string> begun = new(StringComparer.Ordinal);
        test.OnAppend = (entity, text) => OnAppend(entity, text, isFirstRun: begun.Add(text));
        test.OnAwait = (entity, _) =>
        {
            seenByAsynchronous.Add((entity.Id, [.. entity.State]));
            return Task.Delay(TimeSpan.FromMilliseconds(random.Next(300)), entity.Setting.Time, default);
        };

        List<Request> requests = [];
        for (int step = 0; step < 60; step++)
        {
            string entity = $"{random.Next(Entities)}";
            for (int i = random.Next(5); i > 0; i--)
            {
                requests.Add(new Request(entity, $"{"psrtauom"[random.Next(8)]}{requests.Count}"));
            }

            SendOpen(test, requests, random);
            await test.WaitAsync(random.NextDouble() * (step % 2 == 0 ? 0.02 : 2));
            await FailMemberAsync(test, random);
        }

        test.Cluster.Etcd.EndFaults();
        for (int round = 0; round < 4; round++)
        {
            await test.WaitAsync(40);
            SendOpen(test, requests, random);
        }

        Verify(test, requests);
        Assert.DoesNotContain(test.ActiveIds, id => id is not Failing);
        Assert.All(seenByAsynchronous, seen =>
            Assert.Equal(seen.State, test.StateOf(seen.Entity).Split(' ').Take(seen.State.Length)));
    });

    private static void Configure(EntityOptions<List<string>> options)
    {
        options.MaxActive = 6;
        options.IdleTimeout = TimeSpan.FromSeconds(1);
        options.DuplicateWindow = TimeSpan.FromHours(1);
    }

    // The first letter says what it does: plain, send, remind, throw after both, await, send what is refused always or
    // once, or make another entity fail for ever.
    private static void OnAppend(EntityBehavior<List<string>> entity, string text, bool isFirstRun)
    {
        if (text[0] is 's' or 't')
        {
            entity.Send(EntityCluster.Kind, $"{entity.State.Count % Entities}", new Append($"+{text}"));
        }

        if (text[0] is 'r' or 't')
        {
            entity.Schedule(text, new Append($"+{text}"), entity.Setting.Time.GetUtcNow().AddSeconds(2));
        }

        if (text[0] is 'u' || (text[0] is 'o' && isFirstRun))
        {
            entity.Send("jobs", "missing", new Length());
        }

        if (text[0] is 'm')
        {
            entity.Send(EntityCluster.Kind, Failing, new Append("t"));
        }

        if (text[0] is 't')
        {
            throw new FormatException(text);
        }
    }

    private static void SendOpen(EntityCluster test, List<Request> requests, Random random)
    {
        foreach (Request request in requests.Where(request => !request.HasResult))
        {
            if (request.Calls is [] || request.Calls[^1].IsCompleted || request.Caller!.IsDead)
            {
                request.Caller = test.Cluster.Members[random.Next(3)].Process;
                test.Cluster.Time.Inside(() => request.Calls.Add(request.SendAsync(request.Caller)));
            }
        }
    }

    private static async Task FailMemberAsync(EntityCluster test, Random random)
    {
        TestCluster cluster = test.Cluster;
        TestMember member = cluster.Members[random.Next(3)];
        switch (random.Next(25))
        {
            case 0:
                await cluster.KillAsync(member);
                await cluster.RestartAsync(member);
                break;
            case 1:
                await cluster.StopAsync(member);
                await cluster.RestartAsync(member);
                break;
            case 2:
                await cluster.PauseAsync(member);
                await test.WaitAsync(random.Next(25));
                await cluster.ResumeAsync(member);
                break;
            case 3:
                await cluster.IsolateAsync(member);
                await test.WaitAsync(random.Next(25));
                await cluster.HealAsync(member);
                break;
            case 4:
                cluster.Etcd.ChangeLeader();
                break;
        }
    }

    private static void Verify(EntityCluster test, List<Request> requests)
    {
        Assert.All(requests, request => Assert.True(request.HasResult, $"{request.Text} has no result."));
        Request[] applied = [.. requests.Where(request => request.Text[0] is not ('t' or 'u'))];
        IEnumerable<string> texts = applied.Select(request => request.Text);
        IEnumerable<string> effects = texts.Where(text => text[0] is 's' or 'r').Select(text => $"+{text}");
        IEnumerable<string> stored = Enumerable.Range(0, Entities)
            .SelectMany(entity => test.StateOf($"{entity}").Split(' ', StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal(texts.Concat(effects).Order(StringComparer.Ordinal), stored.Order(StringComparer.Ordinal));

        // The key of an id was last written by the commit that stored its command.
        var storedAt = test.Keys("seen/").ToDictionary(
            seen => InboxKeys.StampOf(seen.Key.ToStringUtf8()), seen => seen.ModRevision, StringComparer.Ordinal);
        foreach (Request request in applied)
        {
            string[] state = test.StateOf(request.Entity).Split(' ');
            int reply = test.Cluster.Time.Run(() => request.Calls[^1]);
            Assert.Equal(request.Text, state[reply - 1]);
            Assert.Equal(reply, test.Cluster.Time.Run(() => request.SendAsync(test.Cluster.Members[0].Process)));
            Assert.DoesNotContain(state[..reply], text => storedAt.GetValueOrDefault(text) > storedAt[request.Text]);
        }

        int blocked = texts.Count(text => text[0] is 'm');
        Assert.Equal((blocked, blocked), (test.InboxOf(Failing).Commands, test.Keys("entity/inbox/").Length));
        Assert.Empty(test.Keys("entity/due/"));
        Assert.DoesNotContain(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-0311", StringComparison.Ordinal));
    }

    private sealed record Request(string Entity, string Text)
    {
        public List<Task<int>> Calls { get; } = [];

        public SimulatedProcess? Caller { get; set; }

        public bool HasResult => Calls is [.., var last] && (last.IsCompletedSuccessfully
            || (Text[0] is not 'o' && last.Exception?.InnerException is JobException { Code: "AO-JOB-0323" }));

        public Task<int> SendAsync(SimulatedProcess caller) => caller.Entities<List<string>>()
            .CallAsync<int>(Entity, Text[0] is 'a' ? new AppendLater(Text) : new Append(Text), id: Text);
    }
}
