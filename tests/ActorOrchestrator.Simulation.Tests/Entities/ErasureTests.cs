using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.States;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: after an erasure, no key has an entity's data, and nothing that was stored brings it back.
/// Method: an <see cref="EntityCluster"/> in virtual time, whose keys are searched for a name.
/// </summary>
public sealed class ErasureTests
{
    private const string Name = "Ann-Kim";

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public async Task No_key_keeps_the_name_and_other_entities_keep_their_replies(bool isLocal, bool isOperator)
    {
        await using EntityCluster test = await StartAsync(members: 2);
        string ann = test.FindEntity(isLocal);
        string bob = Enumerable.Range(0, 100).Select(number => $"b{number}")
            .First(id => EntityHash.PartitionOf(id, 2) == EntityHash.PartitionOf(ann, 2));
        Echo(test, ann, Name, "short");
        Echo(test, bob, "Bob", "short");
        Echo(test, ann, Name + new string('x', 300), "long");
        Assert.Throws<JobException>(() => Echo(test, ann, $"fail {Name}", "failed"));
        test.Enqueue(ann, new Repeat($"dead {Name}"));
        test.Enqueue(ann, new AppendLater(Name));
        Assert.All(Enumerable.Range(0, 50), _ => test.Enqueue(ann, new Append(Name)));
        await test.WaitAsync(1);

        Assert.True(isOperator
            ? test.Repair(repairs => repairs.EraseAsync(ann, default))
            : test.Run(client => client[ann].EraseAsync()));
        Echo(test, bob, "Bob again", "next");

        Assert.Empty(KeysWithName(test));
        Assert.Equal("Bob", Echo(test, bob, "", "short"));
        Assert.Equal(JobException.AlreadyAppliedCode, CodeOf(() => Echo(test, ann, Name, "short")));
        Assert.Equal(JobException.AlreadyAppliedCode, CodeOf(() => Echo(test, ann, Name, "long")));
        await test.SkipAsync(TimeSpan.FromDays(2));
        Assert.Equal((0, ""), (test.Run(client => client.RetryDeadLettersAsync()), test.StateOf(ann)));
    }

    [Fact]
    public async Task An_erasure_does_not_parse_the_pages_that_have_only_other_entities()
    {
        const int Others = 4_000;
        await using EntityCluster test = await EntityCluster.StartAsync();
        await Task.WhenAll(
            test.CallTogether(Enumerable.Range(0, Others).Select(i => ($"{i}", (object)new Append("x")))));
        ErasureClient erasure = new EntityStoreClient(test.Jobs.Inboxes, EntityCluster.Kind).Erasure;
        EraseWithoutPartition("warm-up");

        // The simulation runs on this thread, and so the bytes include the copies that its etcd makes.
        long before = GC.GetAllocatedBytesForCurrentThread();
        EraseWithoutPartition("7");
        long allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.InRange(allocated / Others, 1, 280); // About 180 bytes for each id, and 380 if all pages are parsed.

        void EraseWithoutPartition(string entity) =>
            test.Cluster.Time.Run(() => erasure.EraseAsync(entity, () => Task.FromResult(true), default));
    }

    [Fact]
    public async Task A_new_owner_does_not_write_the_erased_replies_back()
    {
        await using EntityCluster test = await StartAsync(members: 1);
        await test.WaitAsync(10); // Both calls are then in one generation of ids, and so share a page.
        Echo(test, "ann", Name, "1");
        test.Run(client => client.DeleteAsync("ann"));
        await test.Cluster.RestartAsync(test.Cluster.Members[0]);
        test.Call("other", "opens the partition");

        // The erasure's own commit was the former owner's, so only the client's part is left.
        var store = new EntityStoreClient(test.Jobs.Inboxes, EntityCluster.Kind);
        test.Cluster.Time.Run(() => store.Erasure.EraseAsync("ann", () => Task.FromResult(true), default));
        Echo(test, "bob", "Bob", "1");

        Assert.Empty(KeysWithName(test));
    }

    [Fact]
    public async Task A_waiting_caller_is_told_and_a_later_command_begins_anew()
    {
        await using EntityCluster test = await StartAsync(members: 1);
        test.Call("ann", Name);
        Task<int> hung = test.Begin("ann", new AppendLater("hangs"));
        await test.WaitAsync(0.1);

        test.Run(client => client["ann"].EraseAsync());

        JobException told = await Assert.ThrowsAsync<JobException>(() => hung);
        Assert.Contains("erased", told.Message, StringComparison.Ordinal);
        Assert.Equal(1, test.Call("ann", "new"));
    }

    [Fact]
    public async Task The_report_of_a_partition_does_not_keep_an_error()
    {
        await using EntityCluster test = await StartAsync(members: 1);
        test.OnAwait = (_, text) => throw new TimeoutException(text);
        test.Enqueue("ann", new AppendLater(Name));
        await test.WaitAsync(21);
        Assert.Contains(KeysWithName(test), key => key.Contains("/report/", StringComparison.Ordinal));

        test.Run(client => client["ann"].EraseAsync());

        Assert.Empty(KeysWithName(test));
    }

    [Fact]
    public async Task An_erasure_writes_the_key_that_makes_the_server_compact_and_a_deletion_does_not()
    {
        await using EntityCluster test = await StartAsync(members: 1);
        test.Run(client => client["ann"].DeleteAsync());
        Assert.Empty(test.Keys("entity/erased/"));

        test.Run(client => client["ann"].EraseAsync());

        string mark = Assert.Single(test.Keys("entity/erased/")).Key.ToStringUtf8();
        Assert.EndsWith("/jobs/entity/erased/logs/0", mark, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_host_the_caller_is_told_to_repeat_it()
    {
        await using EntityCluster test = await StartAsync(members: 1);
        test.Cluster.Time.Run(() => test.Jobs.PauseAsync(EntityCluster.Kind, "0"));
        await test.WaitAsync(5);

        JobException unknown =
            Assert.Throws<JobException>(() => test.Repair(repairs => repairs.EraseAsync("ann", default)));

        Assert.Contains("Repeat it when a host runs", unknown.Message, StringComparison.Ordinal);
    }

    private static string CodeOf(Func<string> call) => Assert.Throws<JobException>(call).Code;

    private static string Echo(EntityCluster test, string entity, string text, string id) =>
        test.Run(client => client.CallAsync<string>(entity, new Repeat(text), id));

    private static IEnumerable<string> KeysWithName(EntityCluster test) =>
        from stored in test.Keys("")
        where stored.Value.ToStringUtf8().Contains(Name, StringComparison.Ordinal)
        select stored.Key.ToStringUtf8();

    private static async Task<EntityCluster> StartAsync(int members)
    {
        EntityCluster test = await EntityCluster.StartAsync(members: members);
        await test.WaitAsync(5);
        test.OnAwait = (_, _) => new TaskCompletionSource().Task;
        test.OnActivated = entity => entity.Add<Repeat, string>(
            command =>
            {
                entity.State.Add(command.Text);
                entity.Schedule("again", command, test.Now.AddDays(1));
                return command.Text.Split(' ')[0] is "fail" or "dead"
                    ? throw new PermanentFailureException(command.Text)
                    : new(command.Text);
            },
            isAsynchronous: false);
        return test;
    }

    private sealed record Repeat(string Text);
}
