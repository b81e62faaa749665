using ActorOrchestrator.Entities.Bounds;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: entities stay within their memory, and lose nothing for it.
/// Method: an <see cref="EntityCluster"/> in virtual time, with a budget of a few states.
/// </summary>
public sealed class EntityMemoryTests
{
    private const int Budget = 4 << 20;

    private static readonly string Large = new('x', 100_000);

    [Fact]
    public async Task Large_states_are_passivated_long_before_MaxActive()
    {
        await using EntityCluster test = await StartAsync();
        test.OnAppend = (entity, _) => entity.State.Add(Large);
        (string, object)[] calls = [.. Enumerable.Range(0, 100).Select(i => ($"{i}", (object)new Append("")))];

        Assert.All(await Task.WhenAll(test.CallTogether(calls)), count => Assert.Equal(2, count));
        Assert.All(await Task.WhenAll(test.CallTogether(calls)), count => Assert.Equal(4, count));

        Assert.InRange(test.MostActive, 2, 12);
        await test.WaitAsync(130);
        Assert.Equal((0, 0), (MemoryOf(test).ActiveBytes, MemoryOf(test).BodyBytes));
    }

    [Fact]
    public async Task A_handler_runs_ahead_only_as_far_as_its_states_fit()
    {
        await using EntityCluster test = await StartAsync();
        long most = 0;
        test.OnAppend = (_, _) => most = Math.Max(most, MemoryOf(test).ActiveBytes);
        Assert.All("12", _ => test.Call("a", Large[..50_000]));

        await Task.WhenAll(test.CallTogether(Enumerable.Repeat(("a", (object)new Append("x")), 60)));

        Assert.InRange(most, Budget / 2, Budget);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Commands_that_do_not_fit_are_read_again_in_their_order(bool isInherited)
    {
        await using EntityCluster test = await StartAsync();
        List<string> handled = [];
        test.OnActivated = entity => entity.Add<Note, int>(_ => throw new TimeoutException(), isAsynchronous: false);
        string[] texts = [.. Enumerable.Range(0, 100).Select(i => $"{i}{Large[..30_000]}")];
        Assert.All(texts, text => test.Enqueue("a", new Note(text)));
        if (isInherited)
        {
            await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        }

        await test.WaitAsync(15);
        Assert.InRange(MemoryOf(test).BodyBytes, Budget / 8, Budget / 4);

        // Each fails once, and so is also stored again.
        HashSet<string> failed = new(StringComparer.Ordinal);
        test.OnActivated = entity => entity.Add<Note, int>(Handle, isAsynchronous: false);
        await test.WaitAsync(300);

        Assert.Equal(texts, handled);
        Assert.Equal(0, MemoryOf(test).BodyBytes);

        ValueTask<int> Handle(Note note)
        {
            handled.Add(failed.Add(note.Text) ? throw new TimeoutException() : note.Text);
            return default;
        }
    }

    [Fact]
    public async Task A_command_for_a_damaged_entity_keeps_its_body()
    {
        await using EntityCluster test = await StartAsync(budget: 1_000);
        test.Put("entity/state/logs/a", "no line");

        test.Enqueue("a", new Append(Large[..900]));
        await test.WaitAsync(5);

        InboxEntry failing = Assert.Single(test.InboxOf("a").Entries);
        Assert.Equal((true, true), (failing.Attempts > 0, failing.Body.Length > 900));
    }

    [Fact]
    public async Task A_lack_of_memory_is_not_the_result_of_an_id()
    {
        await using EntityCluster test = await StartAsync();
        test.OnAppend = (_, _) => throw new InvalidOperationException("wrapped", new InsufficientMemoryException());
        Assert.Throws<JobException>(() => test.Call("a", "1", id: "x"));

        test.OnAppend = (_, _) => { };

        Assert.Equal(1, test.Call("a", "1", id: "x"));
    }

    [Fact]
    public async Task A_partition_that_leaves_gives_its_memory_back()
    {
        await using EntityCluster test = await StartAsync();
        test.Call("a", Large[..50_000]);
        Assert.NotEqual(0, MemoryOf(test).ActiveBytes);

        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(2);

        Assert.Equal(0, MemoryOf(test).ActiveBytes);
    }

    private static Task<EntityCluster> StartAsync(long budget = Budget) =>
        EntityCluster.StartAsync(options: o => o.Advanced.EntityMemoryBytes = budget);

    private static EntityMemory MemoryOf(EntityCluster test) => test.Cluster.Members[0].Process.Setting.Entities.Memory;

    private sealed record Note(string Text);
}
