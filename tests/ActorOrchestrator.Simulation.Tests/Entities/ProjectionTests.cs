using ActorOrchestrator.Entities.Projections;
using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a read model equals the states after any fault, and no revision or state that it gets goes back.
/// Method: an <see cref="EntityCluster"/> in virtual time, with a projection that checks each change.
/// </summary>
public sealed class ProjectionTests
{
    private const string Name = "rows";

    private readonly Rows _rows = new();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task It_follows_changes_and_deletions_through_failures_kills_and_compactions(int seed)
    {
        var random = new Random(seed);
        await using EntityCluster test = await StartAsync(members: 3);
        _rows.AfterApply = () => random.Next(20) == 0 ? throw new TimeoutException() : Task.CompletedTask;
        for (int step = 1; step <= 300; step++)
        {
            string id = $"e{random.Next(10)}";
            if (random.Next(8) == 0)
            {
                test.Run(client => client.DeleteAsync(id));
            }
            else
            {
                test.Call(id, $"{step:000}");
            }

            await test.WaitAsync(random.NextDouble() / 2);
            if (step % 40 == 0)
            {
                test.Cluster.Etcd.CompactAsAnotherClient();
            }

            if (step % 60 == 0)
            {
                await test.Cluster.KillAsync(test.Cluster.Members.First(one => one.IsRunning));
                await test.Cluster.AddMemberAsync();
            }
        }

        _rows.AfterApply = () => Task.CompletedTask;
        await test.WaitAsync(90);
        AssertEqualsStates(test);
        Assert.Empty(_rows.OlderStates);
    }

    [Fact]
    public async Task A_restart_continues_at_the_checkpoint_also_after_a_quiet_time_and_a_compaction()
    {
        await using EntityCluster test = await StartAsync();
        test.Call("a", "1");
        await test.WaitAsync(60);
        long quiet = test.Cluster.Etcd.Revision;
        await test.WaitAsync(60);
        test.Cluster.Etcd.CompactAsAnotherClient(quiet);

        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        test.Call("b", "1");
        await test.WaitAsync(5);

        AssertEqualsStates(test);
        Assert.Equal((1, 2), (_rows.Sweeps, _rows.Applied));
    }

    [Fact]
    public async Task A_deletion_that_a_compaction_has_hidden_is_swept()
    {
        await using EntityCluster test = await StartAsync();
        Assert.All(Enumerable.Range(0, 600), number => test.Call($"e{number}", "1"));
        await test.WaitAsync(2);
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(Name, Name));
        await test.WaitAsync(2);
        test.Run(client => client.DeleteAsync("e1"));
        test.Call("e2", "2");
        test.Cluster.Etcd.CompactAsAnotherClient();

        test.Cluster.Time.Run(() => test.Jobs.ResumeAsync(Name, Name));
        await test.WaitAsync(5);

        AssertEqualsStates(test);
    }

    [Fact]
    public async Task After_a_restore_the_older_states_come_with_larger_revisions()
    {
        await using EntityCluster test = await StartAsync();
        test.Call("a", "1");
        await test.WaitAsync(15);
        long backup = test.Cluster.Etcd.Revision;
        Assert.All(Enumerable.Range(2, 200), number => test.Call(number < 100 ? "a" : "b", $"{number}"));
        await test.WaitAsync(2);
        await test.Cluster.KillAsync(test.Cluster.Members[0]);

        test.Cluster.Etcd.NewCluster(backup);
        await test.Cluster.AddMemberAsync();
        await test.WaitAsync(60);

        Assert.Equal("1", test.StateOf("a"));
        AssertEqualsStates(test);
    }

    [Fact]
    public async Task A_rebuild_repairs_a_damaged_read_model_and_resets_no_other_job()
    {
        await using EntityCluster test = await StartAsync();
        test.Call("a", "1");
        await test.WaitAsync(2);
        _rows.ById["stale"] = _rows.ById["a"];
        _rows.ById.Remove("a");

        test.Cluster.Time.Run(() => test.Client.RebuildProjectionAsync(Name));
        await test.WaitAsync(5);

        AssertEqualsStates(test);
        JobException refusal =
            Assert.Throws<JobException>(() => test.Cluster.Time.Run(() => test.Client.RebuildProjectionAsync("logs")));
        Assert.Equal(JobException.NotFoundCode, refusal.Code);
    }

    [Fact]
    public async Task A_projection_that_hangs_has_a_growing_lag_and_an_alert_until_it_has_caught_up()
    {
        await using EntityCluster test = await StartAsync();
        await test.WaitAsync(300);
        Assert.Empty(test.Summarize().Alerts);
        _rows.AfterApply = () => Task.Delay(TimeSpan.FromSeconds(100), test.Cluster.Time);
        test.Call("a", "1");

        await test.WaitAsync(90);
        JobSummary behind = test.Summarize();
        await test.WaitAsync(15);

        Assert.Equal("AO-JOB-0339", Assert.Single(behind.Alerts).Code);
        Assert.InRange(Assert.Single(behind.Projections!).At(test.Now).TotalSeconds, 105, 116);
        Assert.Empty(test.Summarize().Alerts);
    }

    [Fact]
    public void A_clock_that_is_behind_does_not_take_the_revisions_of_a_rebuild_back()
    {
        DateTimeOffset now = DateTimeOffset.UnixEpoch.AddYears(57);
        var first = ProjectionNumbering.ForRebuild(former: null, "a", epoch: 0, revision: 10, now);

        Assert.Equal(first, ProjectionNumbering.ForRebuild(first, "a", epoch: 0, revision: 20, now.AddHours(-1)));
    }

    private void AssertEqualsStates(EntityCluster test)
    {
        List<EntityChange<List<string>>> states = test.Run(client => client.ReadAllAsync().ToListAsync().AsTask());
        Assert.Empty(_rows.SmallerRevisions);
        Assert.Equal(Describe(states), Describe(_rows.ById.Values.Where(row => !row.IsDeleted)));

        static IEnumerable<string> Describe(IEnumerable<EntityChange<List<string>>> all) =>
            all.Select(one => $"{one.Id}: {string.Join(' ', one.State!)}").Order(StringComparer.Ordinal);
    }

    private Task<EntityCluster> StartAsync(int members = 1) => EntityCluster.StartAsync(
        members: members, options: o => o.AddProjection<Rows, List<string>>(Name),
        services: new ServiceCollection().AddSingleton(_rows).BuildServiceProvider());

    private sealed class Rows : IProjection<List<string>>
    {
        private readonly Dictionary<string, string> _newestText = new(StringComparer.Ordinal);

        public Dictionary<string, EntityChange<List<string>>> ById { get; } = new(StringComparer.Ordinal);

        public List<string> SmallerRevisions { get; } = [];

        public List<string> OlderStates { get; } = [];

        public Func<Task> AfterApply { get; set; } = () => Task.CompletedTask;

        public int Applied { get; private set; }

        public int Sweeps { get; private set; }

        public Task ApplyAsync(IReadOnlyList<EntityChange<List<string>>> changes, CancellationToken cancel)
        {
            foreach (EntityChange<List<string>> change in changes)
            {
                Applied++;
                if (change.Revision < ById.GetValueOrDefault(change.Id)?.Revision)
                {
                    SmallerRevisions.Add(change.Id);
                }

                if (change.State is [.., var text])
                {
                    if (string.CompareOrdinal(text, _newestText.GetValueOrDefault(change.Id)) < 0)
                    {
                        OlderStates.Add(change.Id);
                    }

                    _newestText[change.Id] = text;
                }

                ById[change.Id] = change;
            }

            return AfterApply();
        }

        public Task SweepAsync(long revision, CancellationToken cancel)
        {
            Sweeps++;
            Assert.All(ById.Where(row => row.Value.Revision < revision).ToList(), row => ById.Remove(row.Key));
            return Task.CompletedTask;
        }
    }
}
