using ActorOrchestrator.Etcd;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: over days, an id is applied once and keeps its meaning, and no answer says more than is known.
/// Method: a few ids are sent again and again, as calls and enqueued, with two types, while handlers fail, owners
/// change and the store fills. Each answer is compared with a plain model of the applied ids.
/// </summary>
public sealed class IdChaosTests
{
    private const long Quota = 8 << 20;

    // An id is forgotten in the half hour after its day.
    private static readonly TimeSpan Day = TimeSpan.FromHours(24);
    private static readonly TimeSpan Forgotten = TimeSpan.FromHours(25);

    private readonly Dictionary<(string Entity, string Id), (bool IsLater, DateTimeOffset At)> _applied = [];
    private readonly HashSet<string> _outcomes = new(StringComparer.Ordinal);

    [Fact]
    public Task An_id_keeps_its_meaning_for_days_of_repetitions_failures_and_full_stores() =>
        Seeds.ForEachAsync(3, async seed =>
        {
            var random = new Random(seed);
            var network = new CallNetwork { Delays = _ => random.Next(20) == 0 ? [0.001, random.Next(90)] : [0.001] };
            await using EntityCluster test = await EntityCluster.StartAsync(
                members: 2, etcd: new ModelEtcdOptions { Seed = seed, QuotaBytes = Quota }, options: o =>
                {
                    o.Advanced.AssumedQuotaBytes = Quota;
                    network.AddTo(o);
                });
            _applied.Clear();
            _outcomes.Clear();
            DateTimeOffset end = test.Now.AddDays(4);
            while (test.Now < end)
            {
                bool isFull = random.Next(4) == 0;
                Fill(test, isFull);
                for (int left = 12; left > 0; left--)
                {
                    await SendAsync(test, random, isFull);
                }

                Fill(test, isFull: false);
                await ChangeOwnerAsync(test, random);
                await test.SkipAsync(TimeSpan.FromMinutes(random.Next(2) == 0 ? random.Next(12) : random.Next(600)));
            }

            Assert.Superset(new HashSet<string>(["applied", "repeated", "refused", "failed"]), _outcomes);
        });

    private static void Fill(EntityCluster test, bool isFull)
    {
        IEtcdClient etcd = test.Cluster.Members[0].Etcd;
        test.Cluster.Time.Run(() => etcd.Kv.DeleteAsync(KeyRange.Prefix("other/")).AsTask());
        test.Cluster.Etcd.CompactAsAnotherClient();
        for (int part = 0; isFull && part < 10; part++)
        {
            string value = new('x', (int)(Quota * 0.091));
            test.Cluster.Time.Run(() => etcd.Kv.PutAsync($"other/{part}", value).AsTask());
        }
    }

    private static async Task ChangeOwnerAsync(EntityCluster test, Random random)
    {
        TestMember member = test.Cluster.Members[random.Next(2)];
        if (random.Next(3) == 0)
        {
            await (random.Next(2) == 0 ? test.Cluster.KillAsync(member) : test.Cluster.StopAsync(member));
            await test.Cluster.RestartAsync(member);
        }
    }

    private async Task SendAsync(EntityCluster test, Random random, bool isFull)
    {
        (string Entity, string Id) key = ($"{random.Next(3)}", $"{random.Next(6)}");
        bool isLater = random.Next(3) == 0;
        bool isEnqueued = random.Next(3) == 0;
        bool fails = random.Next(4) == 0;
        bool isRemembered = _applied.TryGetValue(key, out (bool IsLater, DateTimeOffset At) first)
            && test.Now - first.At < Forgotten;
        if (isRemembered && test.Now - first.At >= Day)
        {
            return;
        }

        test.OnAppend = (_, _) => _ = fails ? throw new PermanentFailureException("no") : 0;
        test.OnAwait = (_, _) => fails ? throw new PermanentFailureException("no") : Task.CompletedTask;
        object command = isLater ? new AppendLater("x") : new Append("x");
        int before = test.StateOf(key.Entity).Count('x');

        var thrown = (JobException?)Record.Exception(() => test.Cluster.Time.Run(() => isEnqueued
            ? test.Client.EnqueueAsync(key.Entity, command, key.Id)
            : test.Client.CallAsync(key.Entity, command, key.Id)));
        await test.WaitAsync(1.5);

        string? error = thrown?.Message ?? test.InboxOf(key.Entity).Entries.SingleOrDefault()?.LastError;
        test.Run(client => client.DiscardDeadLettersAsync());
        int effects = test.StateOf(key.Entity).Count('x') - before;
        if (thrown is { Code: JobException.InboxFullCode })
        {
            Assert.Equal((true, true, 0), (isFull, thrown.IsOutcomeUnknown, effects));
            return;
        }

        string expected = (isRemembered, IsSame: first.IsLater == isLater, fails) switch
        {
            (true, true, _) => "repeated",
            (true, false, _) => "refused",
            (false, _, true) => "failed",
            (false, _, false) => "applied",
        };
        Assert.Equal(expected, OutcomeOf(error, effects));
        _outcomes.Add(expected);
        if (effects > 0)
        {
            _applied[key] = (isLater, test.Now);
        }
    }

    private static string OutcomeOf(string? error, int effects) => (error, effects) switch
    {
        (null, 1) => "applied",
        (null, 0) => "repeated",
        (_, 0) when error.Contains("has used the id", StringComparison.Ordinal) => "refused",
        (_, 0) when error.EndsWith("no", StringComparison.Ordinal) => "failed",
        _ => $"{effects} effects: {error}",
    };
}
