using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Sinks;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: each sink delivers in order, and says why not. Method: feeds of etcd keys in a host.</summary>
public sealed class SinkTests
{
    private const string Source = "source: { type: etcd, prefix: /s/ }\n";

    [Fact]
    public void The_signature_is_that_of_the_example_of_Standard_Webhooks() => Assert.Equal(
        "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
        HookRequests.Signature(
            Convert.FromBase64String("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"), "msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330,
            """{"test": 2432232314}"""u8));

    [Fact]
    public async Task A_hook_repeats_only_the_request_that_failed_and_a_refusal_fails_the_feed_without_skipping()
    {
        byte[][] secrets = [RandomNumberGenerator.GetBytes(32), RandomNumberGenerator.GetBytes(32)];
        await using Receiver hook = await Receiver.StartAsync();
        hook.Answer = number => Task.FromResult(number switch { 1 => 503, 4 => 422, _ => 204 });
        await using Rig rig =
            await Rig.StartAsync($"{Source}sink: {{ type: http, url: '{hook.Url}/x?token=1', max-changes: 2, "
            + $"secret: {Rig.Secret($"whsec_{Convert.ToBase64String(secrets[0])}")}, "
            + $"old-secret: {Rig.Secret(Convert.ToBase64String(secrets[1]))}, headers: {{ X-Shop: tea }} }}");
        await rig.LiveAsync();

        await Txn.Of([.. "abcde".Select(key => Op.Put($"/s/{key}", "1"))]).CommitAsync(rig.Etcd.Kv);
        await rig.UntilAsync(feed => feed.Changes is 5);
        await rig.Etcd.Kv.PutAsync("/s/f", "1");

        FeedView failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        Assert.Matches(
            $@"^AO-CAP-8201 {hook.Url[7..]} answers 422: no !{{197}}\. .* one change of .*kv.* \(key = \?\)\.$",
            $"{failed.Code} {failed.Reason}");
        HealthReport health = await rig.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(HealthStatus.Degraded, health.Entries["feeds-default"].Status);
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.UntilAsync(feed => feed.Changes is 6);
        Assert.Equal(
            ["ab", "cd", "cd", "e", "f", "f"],
            hook.Requests.Select(request => string.Concat(JsonElement.Parse(request.Body).EnumerateArray()
                .Select(one => $"{one.GetProperty("after").GetProperty("key")}"[^1]))));
        Assert.Equal(4, hook.Requests.DistinctBy(request => request.Headers["webhook-id"]).Count());
        Assert.All(hook.Requests, request => Assert.Equal(
            ("tea", string.Join(' ', secrets.Select(secret => "v1," + Convert.ToBase64String(HMACSHA256.HashData(
                secret, Encoding.UTF8.GetBytes(
                    $"{request.Headers["webhook-id"]}.{request.Headers["webhook-timestamp"]}.{request.Body}")))))),
            (request.Headers["X-Shop"], request.Headers["webhook-signature"])));
    }

    [Fact]
    public async Task A_snapshot_of_keys_gets_its_share_of_a_sink_that_the_watch_would_fill()
    {
        await using Rig rig = await Rig.StartAsync(null);
        for (int part = 0; part < 10; part++)
        {
            await PutAsync($"old{part}");
        }

        // Each batch brings more new changes than it takes.
        rig.Consumer.Before = async batch =>
        {
            for (int part = 0; part < 5 + (batch.Length / 50); part++)
            {
                await PutAsync("hot");
            }

            await Task.Delay(2 * batch.Length);
        };
        await rig.ApplyAsync(Source);

        await rig.UntilAsync(feed => feed is { Snapshot: null, Changes: > 0 });
        Assert.Equal(1_000, rig.Consumer.Story.Count(one => one.Contains("/s/old", StringComparison.Ordinal)));

        async Task PutAsync(string name) =>
            await Txn.Of([.. Enumerable.Range(0, 100).Select(key => Op.Put($"/s/{name}/{key}", "1"))])
                .CommitAsync(rig.Etcd.Kv);
    }

    [Fact]
    public async Task Kafka_gets_keys_and_tombstones_and_a_message_that_is_too_large_has_a_way_out()
    {
        using var broker = new MockBroker();
        string feed = $"{Source}sink: {{ type: kafka, brokers: '{broker.Address}', message.max.bytes: 2000";
        await using Rig rig = await Rig.StartAsync($"{feed} }}", capture => capture.AddKafka());
        await rig.LiveAsync();
        await rig.Etcd.Kv.PutAsync("/s/a", "1");
        await rig.Etcd.Kv.DeleteAsync("/s/a");
        await rig.UntilAsync(one => one.Changes is 2);

        await rig.Etcd.Kv.PutAsync("/s/a", new string('x', 3_000));
        FeedView failed = await rig.UntilAsync(one => one.State is FeedState.Failed);
        await rig.ApplyAsync($"{feed}, too-large: key-only }}");
        await rig.UntilAsync(one => one.Changes is 3);

        Assert.Equal("AO-CAP-8202", failed.Code);
        Assert.Contains("shop.etcd.kv with the key (key = ?)", failed.Reason, StringComparison.Ordinal);
        var messages = broker.Read("shop.etcd.kv", 4);
        Assert.All(messages, message => Assert.Equal("""{"key":"/s/a"}""", message.Key));
        Assert.Equal(["c", "d", null, "c"],
            messages.Select(one => one.Value is null ? null : $"{JsonElement.Parse(one.Value).GetProperty("op")}"));
        Assert.Equal(("too-large", true), (messages[3].Headers.Single().Key, messages[3].Value!.Length < 500));
    }

    [Theory]
    [InlineData("kafka, brokers: 'localhost:9092, PLAINTEXT://[::1]:9092'", false)]
    [InlineData("kafka, brokers: 'localhost:9092,k2:9092'", true)]
    [InlineData("kafka, brokers: k1, security.protocol: ''", true)]
    [InlineData("kafka, brokers: k1, security.protocol: plaintext", false)]
    [InlineData("http, url: 'http://hook.example/'", true)]
    [InlineData("http, url: 'http://hook.example/', tls: off", false)]
    [InlineData("http, url: 'https://hook.example/'", false)]
    [InlineData("http, url: 'http://[::1]:80/'", false)]
    [InlineData("http, url: '${env:URL}'", false)]
    public void Plaintext_beyond_loopback_must_be_written_down(string sink, bool isRefused) => Assert.Equal(
        isRefused,
        FeedDefinition.Parse($"name: f\n{Source}sink: {{ type: {sink} }}").Unresolved().Sink.TlsRefusal is not null);

    [Fact]
    public async Task A_stored_feed_that_would_send_plaintext_waits_at_its_checkpoint()
    {
        await using Receiver hook = await Receiver.StartAsync();

        // This address does not count as loopback, but leads to no other machine either.
        string remote = hook.Url.Replace("127.0.0.1", "0.0.0.0", StringComparison.Ordinal);
        await using Rig rig = await Rig.StartAsync($"{Source}snapshot: none\nsink: {{ type: http, url: '{remote}' }}");
        FeedView waiting = await rig.UntilAsync(feed => feed.NextTry is not null || feed.State is FeedState.Normal);
        Assert.Equal("AO-CAP-8307", waiting.Code);
        await rig.Etcd.Kv.PutAsync("/s/a", "1");

        await rig.ApplyAsync($"{Source}snapshot: none\nsink: {{ type: http, url: '{hook.Url}' }}");

        await rig.UntilAsync(feed => feed.Changes is 1);
    }

    [Fact]
    public async Task Kafka_that_is_away_is_a_warning_with_its_address_and_a_wrong_option_fails_the_feed()
    {
        await using Receiver gone = await Receiver.StartAsync();
        string address = gone.Url[7..];
        await gone.DisposeAsync();
        await using Rig rig = await Rig.StartAsync(
            $"{Source}sink: {{ type: kafka, brokers: '{address}' }}", capture => capture.AddKafka());
        await rig.Etcd.Kv.PutAsync("/s/a", "1");

        FeedView waiting = await rig.UntilAsync(feed => feed.NextTry is not null);
        await rig.ApplyAsync($"{Source}sink: {{ type: kafka, brokers: '{address}', lingre.ms: 1 }}");

        Assert.Equal(
            (FeedState.Warning, true), (waiting.State, waiting.Reason!.Contains(address, StringComparison.Ordinal)));
        Assert.Contains("lingre.ms", (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Reason,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_host_brings_its_feed_and_its_class_and_a_feed_without_its_sink_says_so()
    {
        await using Rig rig = await Rig.StartAsync(null, capture => capture.AddSink<Echo>("echo").AddFeed(
            FeedDefinition.Parse($"name: shop\n{Source}sink: {{ type: echo, say: hello }}")));
        await rig.Etcd.Kv.PutAsync("/s/a", "1");
        await RealTime.UntilAsync(
            async () => await rig.Feeds.ListAsync() is [{ Reason: "hello /s/a" }], () => "No echo.");

        await rig.ApplyAsync($"{Source}sink: {{ type: other }}");

        await rig.UntilAsync(
            feed => feed is { State: FeedState.Pending, Reason: "Waiting for a capture with the sink other." });
    }

    [Fact]
    public async Task A_compacted_history_fails_the_feed_and_an_unreadable_feed_keeps_its_checkpoint()
    {
        const string Key = "/cdc/default/work/feed/shop";
        await using Rig rig = await Rig.StartAsync(Source);
        string position = (await rig.LiveAsync()).Position!;
        string stored = (await rig.Etcd.Kv.GetAsync(Key))!.Value.ToStringUtf8();
        await rig.Etcd.Kv.PutAsync(Key, "{");
        await RealTime.UntilAsync(
            async () => (await rig.Etcd.Kv.GetAsync("/cdc/default/status/shop"))!.Value.ToStringUtf8()
                .Contains("8304", StringComparison.Ordinal),
            () => "The capture has not noticed.");

        await rig.Etcd.Kv.CompactAsync((await rig.Etcd.Kv.PutAsync(Key, stored)).Header.Revision);
        await rig.Feeds.ResumeAsync(Rig.Feed);

        FeedView failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        Assert.Equal(("AO-CAP-8102", position), (failed.Code, failed.Position));
    }

    private sealed class Echo(SinkContext context) : IChangeSink
    {
        public ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel) =>
            throw new SinkException($"{context.Options["say"]} {batch.Span[0].Row!["key"]}");

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
