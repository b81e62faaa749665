using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;

namespace ActorOrchestrator.Cluster.Tests.Leasing;

/// <summary>
/// Goal: singletons and sharded entities get the token of their own lease, and a former one cannot write.
/// Method: real clusters in this process; an actor answers every message with its token.
/// </summary>
public sealed class TokenTests : Scene
{
    [Fact]
    public async Task A_singleton_is_handed_over_with_a_higher_token_and_the_old_one_is_refused()
    {
        Node first = await StartAsync(Singleton);
        FencingToken old = await TokenAsync(first, "any");
        Node second = await StartAsync(Singleton);
        await RealTime.UntilAsync(() => first.Up is 2 && second.Up is 2);
        Assert.True(await WritesAsync(old));

        await first.StopAsync();
        await second.LoggedAsync("Acquired the lease");

        KeyValue held = Assert.Single(await KeysAsync("/akka/lease/"));
        Assert.Equal(second.Cluster.SelfAddress.HostPort(), held.Value.ToStringUtf8());
        Assert.True(held.CreateRevision > old.CreateRevision);
        Assert.False(await WritesAsync(old));
    }

    [Fact]
    public async Task A_singleton_whose_lease_is_taken_away_starts_again_with_a_new_token()
    {
        Node node = await StartAsync(Singleton);
        FencingToken old = await TokenAsync(node, "any");

        await Etcd.Kv.DeleteAsync(KeyRange.Single(old.Key));

        await RealTime.UntilAsync(async () => await TryTokenAsync(node) is { } next && await WritesAsync(next));
        Assert.False(await WritesAsync(old));
    }

    [Fact]
    public async Task Entities_have_the_token_of_their_shard()
    {
        Node node = await StartAsync(akka => Clustered(akka).WithShardRegion<TellerActor>(
            "bank teller",
            _ => TellerActor.Props(),
            new ByFirstLetters(),
            EtcdLease.Shards()));

        FencingToken[] tokens =
            await Task.WhenAll(TokenAsync(node, "a/1"), TokenAsync(node, "a/2"), TokenAsync(node, "b/1"));

        Assert.Equal(tokens[0], tokens[1]);
        Assert.NotEqual(tokens[0], tokens[2]);
        Assert.StartsWith("/akka/lease/shop-shard-bank teller-b%2F/", tokens[2].Key.ToStringUtf8());
    }

    [Fact]
    public async Task An_actor_without_a_lease_is_told_how_to_get_one()
    {
        Node node = await StartAsync();

        node.System.ActorOf(TellerActor.Props(), "plain");

        await node.LoggedAsync("AO-CLU-0212");
    }

    private static AkkaConfigurationBuilder Clustered(AkkaConfigurationBuilder akka) =>
        akka.WithRemoting("127.0.0.1", 0).WithClustering().WithEtcdFormation();

    private static void Singleton(AkkaConfigurationBuilder akka) =>
        Clustered(akka).WithSingleton<TellerActor>("teller", TellerActor.Props(), EtcdLease.Singleton());

    private static Task<FencingToken> TokenAsync(Node node, string message) =>
        node.Get<IRequiredActor<TellerActor>>().ActorRef.Ask<FencingToken>(message, RealTime.Patience);

    // A message to a singleton that is stopping is lost.
    private static async Task<FencingToken?> TryTokenAsync(Node node)
    {
        Task<FencingToken> asked = TokenAsync(node, "any");
        return await Task.WhenAny(asked, RealTime.DelayAsync(TimeSpan.FromSeconds(1))) == asked ? await asked : null;
    }

    private async Task<bool> WritesAsync(FencingToken token) =>
        (await Txn.When(token.Guard()).Then(Op.Put("/written", "")).CommitAsync(Etcd.Kv)).Succeeded;

    private sealed class TellerActor : UntypedActor
    {
        private readonly FencingToken _token = EtcdLease.Token(Context);

        public static Props Props() => Akka.Actor.Props.Create(() => new TellerActor());

        protected override void OnReceive(object message) => Sender.Tell(_token);
    }

    private sealed class ByFirstLetters : IMessageExtractor
    {
        public string? EntityId(object message) => message as string;

        public object EntityMessage(object message) => message;

        public string ShardId(object message) => ShardId((string)message);

        public string ShardId(string entityId, object? messageHint = null) => entityId[..2];
    }
}
