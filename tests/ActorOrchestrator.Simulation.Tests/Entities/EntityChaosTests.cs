using ActorOrchestrator.Entities;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Simulation.Tests.Chaos;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: the rules of entities hold on both paths of a call, through faults of etcd, of processes and of the network
/// between them, with constant passivation.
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
        var network = new CallNetwork { Delays = _ => DelaysOf(random) };
        await using EntityCluster test = await EntityCluster.StartAsync(
            Configure, members: 3, etcd, o => network.AddTo(o.AddJobClient<int>("jobs").AddMessage<Length>()));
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
                requests.Add(new Request(entity, $"{"psrtauomnne"[random.Next(11)]}{requests.Count}"));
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
        VerifyOrder(test, requests);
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

    // A frame is lost, arrives twice, arrives late or even after its call is forgotten, or is just delivered.
    private static double[] DelaysOf(Random random) => random.Next(40) switch
    {
        0 => [],
        1 => [0.001, random.NextDouble() * 3],
        2 => [random.NextDouble() * 3],
        3 => [random.Next(240)],
        _ => [random.NextDouble() * 0.004],
    };

    // The first letter says what it does: plain, send, remind, throw after both, await, send what is refused always or
    // once, make another entity fail for ever, have no id, or be enqueued.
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
                Send(test, request, requests, test.Cluster.Members[random.Next(3)].Process);
            }

            // The next request then follows a confirmation at once, while the owner's watch may lag.
            if (request is { Text: ['e', ..], Calls.Count: 1 })
            {
                test.Cluster.Time.RunUntil(() => request.Calls[0].IsCompleted);
            }
        }
    }

    private static void Send(EntityCluster test, Request request, List<Request> all, SimulatedProcess caller)
    {
        if (request.Calls is [])
        {
            request.Earlier.AddRange(all.Where(other => other.IsConfirmed));
            request.Overlapping.AddRange(all.Where(other => other.Caller == caller && !other.Calls[^1].IsCompleted));
        }

        request.Caller = caller;
        test.Cluster.Time.Inside(() => request.Calls.Add(request.SendAsync(caller)));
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
        string[] stored = [.. Enumerable.Range(0, Entities)
            .SelectMany(entity => test.StateOf($"{entity}").Split(' ', StringSplitOptions.RemoveEmptyEntries))];

        // A call without an id is not repeated. If it has failed, it is applied once or not at all.
        Request[] applied = [.. requests.Where(request => request.IsConfirmed)];
        IEnumerable<string> unknown = requests.Where(request => request is { HasId: false, IsConfirmed: false })
            .Select(request => request.Text).Intersect(stored, StringComparer.Ordinal);
        IEnumerable<string> texts = applied.Select(request => request.Text).Concat(unknown);
        IEnumerable<string> effects = texts.Where(text => text[0] is 's' or 'r').Select(text => $"+{text}");
        Assert.Equal(texts.Concat(effects).Order(StringComparer.Ordinal), stored.Order(StringComparer.Ordinal));

        foreach (Request request in applied.Where(request => request.Text[0] is not 'e'))
        {
            int reply = test.Cluster.Time.Run(() => request.Calls[^1]);
            Assert.Equal(request.Text, test.StateOf(request.Entity).Split(' ')[reply - 1]);
            if (request.HasId)
            {
                Assert.Equal(reply, test.Cluster.Time.Run(() => request.SendAsync(test.Cluster.Members[0].Process)));
            }
        }

        int blocked = texts.Count(text => text[0] is 'm');
        Assert.Equal((blocked, blocked), (test.InboxOf(Failing).Commands, test.Keys("entity/inbox/").Length));
        Assert.Empty(test.Keys("entity/due/"));
        Assert.DoesNotContain(test.Cluster.Log, line => $"{line}".Contains("AO-JOB-0311", StringComparison.Ordinal));
    }

    private static void VerifyOrder(EntityCluster test, List<Request> requests)
    {
        foreach (IGrouping<string, Request> same in requests.GroupBy(one => one.Entity, StringComparer.Ordinal))
        {
            string[] state = test.StateOf(same.Key).Split(' ');
            foreach (Request request in same.Where(request => request.IsConfirmed))
            {
                // Of one process's commands, only those keep their order that it has not had to repeat.
                IEnumerable<Request> sentBefore =
                    request.Overlapping.Where(other => other is { IsConfirmed: true, Calls.Count: 1 });
                IEnumerable<string> before = request.Earlier.Concat(sentBefore).Select(other => other.Text);
                Assert.Empty(state[Array.IndexOf(state, request.Text)..].Intersect(before, StringComparer.Ordinal));
            }
        }
    }

    private sealed class Request(string entity, string text)
    {
        public string Entity => entity;

        public string Text => text;

        public bool HasId => text[0] is not 'n';

        public List<Task<int>> Calls { get; } = [];

        public SimulatedProcess? Caller { get; set; }

        /// <summary>The requests that were confirmed when it was first sent.</summary>
        public List<Request> Earlier { get; } = [];

        /// <summary>Those that the same process had under way then.</summary>
        public List<Request> Overlapping { get; } = [];

        public bool IsConfirmed => Calls is [.., { IsCompletedSuccessfully: true }];

        public bool HasResult => Calls is [.., var last]
            && (!HasId
                || IsConfirmed
                || (text[0] is not 'o' && last.Exception?.InnerException is JobException { Code: "AO-JOB-0323" }));

        public async Task<int> SendAsync(SimulatedProcess caller)
        {
            IEntities<List<string>> entities = caller.Entities<List<string>>();
            if (text[0] is 'e')
            {
                await entities.EnqueueAsync(entity, new Append(text), id: text).ConfigureAwait(false);
                return 0;
            }

            object command = text[0] is 'a' ? new AppendLater(text) : new Append(text);
            return await entities.CallAsync<int>(entity, command, HasId ? text : null).ConfigureAwait(false);
        }
    }
}
