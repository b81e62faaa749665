using System.Text.Json.Nodes;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: a state changes its shape across deploys and rollbacks, and no version reads a mixture.
/// Method: three versions of one program take turns on one store.
/// </summary>
public sealed class UpgradeTests : IAsyncLifetime
{
    private Action<OrchestratorOptions> _version = _ => { };

    private TestHosts Hosts => field ??= new TestHosts(
        services => services.AddActorOrchestrator("app", o => _version(o.UseEtcd(Hosts.Etcd))))
    {
        Timeout = RealTime.Patience,
    };

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Hosts.DisposeAsync();

    [Fact]
    public async Task With_a_downgrade_the_old_version_continues_and_the_new_one_sees_its_changes()
    {
        await (await DeployAsync<Second>()).CallAsync("a", new Second("Ann", "Kim") { Age = 30 });
        IEntities<First> old = await DeployAsync<First>();
        Assert.Equal(new First("Ann Kim"), await old.GetStateAsync("a"));

        await old.CallAsync("a", new First("Zoe Fox"));

        Assert.DoesNotContain("Ann", await StoredAsync("a"), StringComparison.Ordinal);
        Assert.Equal(new Second("Zoe", "Fox") { Age = 30 }, await (await DeployAsync<Second>()).GetStateAsync("a"));
    }

    [Fact]
    public async Task A_rewrite_leaves_no_old_shape_and_the_old_version_refuses_the_new_one_until_it_is_undone()
    {
        IEntities<First> first = await DeployAsync<First>();
        await Task.WhenAll(Enumerable.Range(0, 300).Select(i => first.CallAsync($"{i}", new First($"Ann {i}"))));
        IEntities<Third> third = await DeployAsync<Third>();
        Assert.Equal(300, await third.ReadAllAsync().CountAsync(one => one.State == new Third("Ann", one.Id)));

        Assert.Equal((300, 0), (await third.RewriteAllAsync(), await third.RewriteAllAsync()));

        Assert.Equal("""v2 {"first":"Ann","last":"7"}""", await StoredAsync("7"));
        first = await DeployAsync<First>();
        JobException refusal = await Assert.ThrowsAsync<JobException>(() => first.CallAsync("7", new First("Bob")));
        Assert.Contains("stored in version 2", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(300, await (await DeployAsync<Second>()).RewriteAllAsync());
        Assert.Equal(new First("Ann 7"), await (await DeployAsync<First>()).GetStateAsync("7"));
    }

    [Fact]
    public async Task A_rewrite_continues_behind_a_state_that_fails_and_then_names_it()
    {
        IEntities<First> first = await DeployAsync<First>();
        await first.CallAsync("a", new First("Cher"));
        await first.CallAsync("b", new First("Bob Fox"));
        IEntities<Third> third = await DeployAsync<Third>();

        JobException failure = await Assert.ThrowsAsync<JobException>(() => third.RewriteAllAsync());

        Assert.Matches("1 state of people could not be rewritten, and 1 were.*people/a", failure.Message);
        Assert.Equal("""{"name":"Cher"}""", await StoredAsync("a"));
    }

    [Fact]
    public async Task A_rewrite_is_refused_while_the_hosts_store_another_version()
    {
        await (await DeployAsync<First>()).CallAsync("a", new First("Ann Kim"));
        _version = o => o.AddEntityClient<Third>("people");
        await Hosts.StartAsync("client");

        JobException failure = await Assert.ThrowsAsync<JobException>(() => Hosts.Entities<Third>().RewriteAllAsync());

        Assert.Contains("Finish the deploy first", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_old_command_is_upgraded_and_a_newer_one_waits()
    {
        byte[] old = new CheckedJson<First>(JsonRole.Command).Write(new First("Ann Kim"), out _);
        byte[] newer = new CheckedJson<Third>(JsonRole.Command).Write(new Third("Ann", "Kim"), out _);

        Assert.Equal(new Third("Ann", "Kim"), new CheckedJson<Third>(JsonRole.Command).Read(old));
        Assert.Throws<UnknownMemberException>(() => new CheckedJson<First>(JsonRole.Command).Read(newer));
    }

    [Fact]
    public void A_lossy_downgrade_a_forgotten_member_and_a_nested_type_are_refused()
    {
        Assert.Contains("downgrade", MessageOf(() => new CheckedJson<Second>().Encode(new Second("Mary Ann", "Kim"))));
        Assert.Contains("must remove", MessageOf(() => new CheckedJson<Careless>().Read("""{"name":"A B"}"""u8)));
        Assert.Contains("contains Third", MessageOf(() => new CheckedJson<List<Third>>().Encode([])));

        static string MessageOf(Func<object> use) => Assert.ThrowsAny<Exception>(use).Message;
    }

    private static void Split(JsonObject person)
    {
        string[] names = ((string)person["name"]!).Split(' ', 2);
        person["first"] = names[0];
        person["last"] = names[1];
        person.Remove("name");
    }

    private static void Join(JsonObject person)
    {
        person["name"] = $"{person["first"]} {person["last"]}";
        person.Remove("first");
        person.Remove("last");
    }

    private async Task<string> StoredAsync(string id) =>
        (await Hosts.Etcd.Kv.GetAsync(KeyRange.Single($"/app/__ao__/jobs/entity/state/people/{id}")))
            .Kvs[0].Value.ToStringUtf8()[2..];

    private async Task<IEntities<TState>> DeployAsync<TState>()
    {
        await Task.WhenAll(Hosts.Running.Select(Hosts.StopAsync));
        _version = o => o.AddEntities<Person<TState>, TState>("people", people => people.Partitions = 2);
        await Hosts.StartAsync("host");
        return Hosts.Entities<TState>();
    }

    private sealed record First(string Name);

    private sealed record Second(string First, string Last) : IVersioned
    {
        public static IReadOnlyList<JsonUpgrade> Upgrades => [new(2, Split, Join)];

        public int Age { get; init; }
    }

    private sealed record Third(string First, string Last) : IVersioned
    {
        public static IReadOnlyList<JsonUpgrade> Upgrades => [new(2, Split)];
    }

    private sealed record Careless(string First) : IVersioned
    {
        public static IReadOnlyList<JsonUpgrade> Upgrades => [new(2, person => person["first"] = $"{person["name"]}")];
    }

    private sealed class Person<TState> : EntityActor<TState>
    {
        public Person()
            : base(new CheckedJson<TState>().Read("""{"name":" "}"""u8)) => Command<TState>(next => State = next);
    }
}
