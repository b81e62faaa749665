using ActorOrchestrator.Simulation.Tests.Scenarios;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Tests.Reactors.Commands;
using ActorOrchestrator.TestSupport;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>
/// Goal: under faults a command is done once or not at all, its sender is never told the wrong one, and it is told.
/// Method: all members append numbers of their own to a few keys and send them as inputs, while calls and watches fail,
/// history is compacted, mailboxes lose their leases, and leaders freeze, resign and die.
/// </summary>
public sealed class CommandChaosTests
{
    private const int Keys = 4;

    [Fact]
    public async Task Each_command_is_done_once_or_not_at_all_and_its_sender_is_not_told_otherwise()
    {
        List<bool?> all = [];
        await Seeds.ForEachAsync(8, async seed => all.AddRange(await RunAsync(seed)));

        Assert.True(all.Count(isDone => isDone is true) > all.Count / 4, "Too few were done to show anything.");
    }

    /// <returns>For each command whether it was done; null if that is unknown.</returns>
    private static async Task<IEnumerable<bool?>> RunAsync(int seed)
    {
        var random = new Random(seed);
        List<long> heard = [];
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 3, seed, o => Configure(o, random, heard),
            new ModelEtcdOptions { Seed = seed, Faults = ChaosPlan.Make(seed, random) });
        List<Sent> sent = [];
        for (int step = 0; step < 40; step++)
        {
            TestMember member = cluster.Members[random.Next(3)];
            for (int i = random.Next(12); i > 0; i--)
            {
                sent.Add(Send(member, sent.Count, random.Next(Keys + 1)));
            }

            await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(random.Next(2) == 0 ? random.Next(12) : 1000));
            await DisturbAsync(cluster, random);
        }

        cluster.Etcd.EndFaults();
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(1));

        ILookup<long, long> done = Enumerable.Range(0, Keys)
            .SelectMany(key => cluster.Get(App.Texts, $"{key}").OrElse("").Split(' ').Skip(1).Select(long.Parse))
            .Concat(heard).ToLookup(number => number);
        List<bool?> outcomes = [];
        foreach (Sent one in sent)
        {
            Assert.True(one.IsDone.IsCompleted || one.Process.IsDead, $"{one.Number} has no answer.");
            bool? isDone = one.IsDone.IsCompleted ? await one.IsDone : null;

            // An accepted input is lost if its leader stops before the next tick.
            Assert.InRange(done[one.Number].Count(), isDone is true && one.Key < Keys ? 1 : 0, isDone is false ? 0 : 1);
            outcomes.Add(isDone);
        }

        return outcomes;
    }

    private static void Configure(OrchestratorOptions options, Random random, List<long> heard)
    {
        options.Run(
            (_, context) =>
            {
                heard.AddRange(context.Inputs.Cast<long>());
                return TickResult.Nothing;
            },
            configure: r => (r.Advanced.MaxOps, r.Advanced.IdleTickInterval) =
                (random.Next(2) == 0 ? 8 : 128, TimeSpan.FromMinutes(1)));
        options.AddInput("number", Codec.Int64);
        if (random.Next(2) == 0)
        {
            options.Advanced.AskTimeout = TimeSpan.FromSeconds(random.Next(1, 6));
        }
    }

    private static Sent Send(TestMember member, long number, int key)
    {
        return new Sent(member.Process, number, key, key < Keys ? AppendAsync() : InputAsync());

        async Task<bool?> AppendAsync() => await new MemberAsked(member)
            .UpdateAsync(App.Texts, $"{key}", old => Patch.Set($"{old.OrElse("")} {number}"))
            .ConfigureAwait(false) is var result and not WriteResult.Unknown ? result.IsDone : null;

        async Task<bool?> InputAsync() => await member.Send(new SendInput(number)).ConfigureAwait(false)
            is var reply and not InputOutcomeUnknown ? reply is InputAccepted : null;
    }

    private static async Task DisturbAsync(TestCluster cluster, Random random)
    {
        TestMember member = cluster.Members.FirstOrDefault(one => one.IsLeader && random.Next(2) == 0)
            ?? cluster.Members[random.Next(3)];
        switch (random.Next(16))
        {
            case 0:
                await cluster.KillAsync(member);
                await cluster.RestartAsync(member);
                break;
            case 1:
                await cluster.PauseAsync(member);
                await cluster.AdvanceAsync(TimeSpan.FromSeconds(random.Next(1, 15)));
                await cluster.ResumeAsync(member);
                break;
            case 2:
                _ = member.Send(new Resign("chaos"));
                break;
            case 3:
                cluster.Etcd.CutStreams(member.Name, streamsOnly: false);
                cluster.Etcd.CompactAsAnotherClient();
                break;
            case 4 or 5 when LastLetter(cluster) is { } letter && cluster.Find(new EtcdKey(letter.Key)) is not null:
                cluster.Etcd.RevokeLease(letter.Lease);
                break;
        }
    }

    private static PutRequest? LastLetter(TestCluster cluster) => cluster.Etcd.History.Calls
        .Select(call => (call.Request as TxnRequest)?.Success.FirstOrDefault()?.RequestPut)
        .LastOrDefault(put => put?.Key.Span.IndexOf("/__ao__/order/"u8) >= 0);

    private sealed record Sent(SimulatedProcess Process, long Number, int Key, Task<bool?> IsDone);
}
