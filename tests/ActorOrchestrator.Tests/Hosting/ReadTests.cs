using ActorOrchestrator.Hosting;
using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;
using Akka.Streams.Dsl;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: every process reads and watches keys, whoever leads.
/// Method: a leader and a follower with real actor systems; the buffer of a slow reader by hand.
/// </summary>
public sealed class ReadTests
{
    private static readonly KeyFamily<string, long> Stock =
        KeySchema.Under(Hosts.Prefix).Table<string, long>("stock/{item}", Codec.Int64);

    [Fact]
    public async Task A_follower_reads_what_was_written_and_never_takes_a_bad_value_for_none()
    {
        await using JobService service = await StartAsync();
        IOrchestrator follower = service.Orchestrator("b");
        await service.Orchestrator().PutAsync(Stock, "green/tea", 5);
        await service.Etcd.Kv.PutAsync("/bank/stock/not/of/the/family", "x");

        Assert.Equal(5, (await follower.GetAsync(Stock, "green/tea")).OrElse(0));
        Assert.IsType<Lookup<long>.Absent>(await follower.GetAsync(Stock, "rum"));
        Assert.Equal(KeyValuePair.Create("green/tea", 5L), Assert.Single(await follower.ListAsync(Stock)));

        await service.Etcd.Kv.PutAsync("/bank/stock/rum", "much");
        Assert.IsType<Lookup<long>.Malformed>(await follower.GetAsync(Stock, "rum"));
        await Assert.ThrowsAsync<MalformedKeyException>(() => follower.ListAsync(Stock));
    }

    [Fact]
    public async Task A_watch_gives_all_keys_then_each_change_and_says_when_its_orchestrator_has_ended()
    {
        await using JobService service = await StartAsync();
        await service.Orchestrator().PutAsync(Stock, "tea", 5);
        await using IAsyncEnumerator<KeyUpdate<string, long>> watch =
            service.Orchestrator("b").WatchAsync(Stock).GetAsyncEnumerator();
        Assert.Equal(("tea", 5), await NextAsync());

        await service.StopAsync("a");
        await service.Orchestrator("b").DeleteAsync(Stock, "tea");
        Assert.Equal(("tea", -1), await NextAsync());

        await service.StopAsync("b");
        await Assert.ThrowsAsync<InvalidOperationException>(NextAsync);

        async Task<(string, long)> NextAsync()
        {
            Assert.True(await RealTime.Expect(watch.MoveNextAsync().AsTask(), "a change"));
            return (watch.Current.Id, watch.Current.Value.OrElse(-1));
        }
    }

    [Fact]
    public async Task A_stream_that_ends_takes_its_watch_with_it()
    {
        await using JobService service = await StartAsync();
        ActorSystem system = service["b"].Services.GetRequiredService<ActorSystem>();
        await service.Orchestrator().PutAsync(Stock, "tea", 5);

        KeyUpdate<string, long> first = await RealTime.Expect(
            service.Orchestrator("b").WatchSource(Stock).RunWith(Sink.First<KeyUpdate<string, long>>(), system),
            "a key");

        Assert.Equal(("tea", 5), (first.Id, first.Value.OrElse(0)));
        var root = (ActorRefWithCell)service.Orchestrator("b").Ref;
        await RealTime.UntilAsync(
            () => !root.Children.Any(child => child.Path.Name.StartsWith("watch", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_slow_reader_gets_the_latest_value_of_each_key_and_nothing_of_one_that_came_and_went()
    {
        var buffer = new WatchBuffer();
        buffer.Add(new Mirrored(
            [
                Change("known", "1", "2"), Change("brief", null, "1"), Change("new", null, "1"),
                Change("brief", "1", null),
                Change("new", "1", "2"), Change("known", "2", null),
            ],
            IsListed: false));
        buffer.Add(new Closed());

        Assert.Equal(("new", "2"), Told(await buffer.TakeAsync(default)));
        Assert.Equal(("known", null), Told(await buffer.TakeAsync(default)));
        await Assert.ThrowsAsync<InvalidOperationException>(() => buffer.TakeAsync(default).AsTask());

        static KeyChange Change(string key, string? before, string? after) =>
            new(EtcdKey.Of(key), State(key, before), State(key, after), IsInitial: false);

        static KeyState? State(string key, string? value) =>
            value is null ? null : new KeyState(EtcdKey.Of(key), ByteString.CopyFromUtf8(value), 1, 1);

        static (string, string?) Told(KeyChange change) => ($"{change.Key}", change.After?.Value.ToStringUtf8());
    }

    private static async Task<JobService> StartAsync()
    {
        JobService service = await JobService.StartAsync(o => o.AddReactor<Teller>(Hosts.Prefix));
        await service.Orchestrator().Leadership.WaitAsync();
        await service.AddAsync("b");
        return service;
    }
}
