using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using Confluent.Kafka;
using static ActorOrchestrator.ChangeCapture.Tests.Sinks.KafkaRig;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: what Kafka refuses or has lost is named, by the check and by a write. Method: the sink and
/// librdkafka against a broker with limits and ACLs.</summary>
public sealed class KafkaCauseTests
{
    private const string Denied = "No ACL allows the topic f.shop.t. Grant the user Write on it.";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_topic_without_an_ACL_is_named_and_heals(bool mayDescribe)
    {
        await using var rig = new KafkaRig();
        BrokerTopic topic = rig.Broker.With(state => state.Create("f.shop.t"));
        _ = mayDescribe ? topic.IsReadOnly = true : rig.Broker.With(state => state.Denied.Add("f.shop.t"));
        rig.Broker.With(state => state.Controller = mayDescribe ? 1 : 0);
        IChangeSink sink = rig.Open();
        Change[] batch = [Row(1, "a")];

        Assert.Equal([$"error {Denied}"], await rig.CheckAsync("", "shop.t"));
        Assert.EndsWith(Denied, (await RefusedAsync(sink, batch)).Message, StringComparison.Ordinal);
        rig.Broker.With(state => (state.Denied.Remove("f.shop.t"), topic.IsReadOnly = false));
        await RepeatAsync(sink, batch);

        Assert.Equal(["1=a"], rig.Story);
    }

    [Fact]
    public async Task A_missing_topic_that_the_user_may_not_create_is_called_missing()
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.AllowsCreate = false);

        Assert.Matches("The topic f.shop.t does not exist", (await RefusedAsync(rig.Open(), Row(1, "a"))).Message);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Too_few_replicas_are_named_for_a_topic_and_for_the_transaction_log()
    {
        await using KafkaRig topic = new(), log = new();
        topic.Broker.Before = _ => Task.FromResult<ErrorCode?>(ErrorCode.NotEnoughReplicas);
        log.Broker.With(state => state.HasCoordinator = false);

        IChangeSink[] sinks = [topic.Open(), topic.Open("transactional.id: f"), log.Open("transactional.id: f")];

        Assert.Collection(
            await Task.WhenAll(sinks.Select(sink => RefusedAsync(sink, Row(1, "a")))),
            one => Assert.Matches("min.insync.replicas", one.Message),
            one => Assert.Matches("min.insync.replicas", one.Message),
            one => Assert.Matches("state.log.replication.factor .* transaction.state.log.min.isr", one.Message));
    }

    [Theory]
    [InlineData("")]
    [InlineData("transactional.id: f")]
    public async Task The_transaction_to_skip_is_that_of_the_invalid_record(string options)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 1).IsInvalid = one => one.Key is """{"id":13}""");
        Change[] batch =
        [
            .. Enumerable.Range(0, 20)
                .Select(id => Row(id, "a") with { Origin = new(1, default) { Gtid = $"0-1-{id}" } }),
        ];

        SinkException refusal = await RefusedAsync(rig.Open(options, sessionSeconds: 100), batch);

        Assert.EndsWith("--skip 0-1-13`.", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(Enumerable.Range(0, 13).Select(id => $"{id}=a"), rig.Story);
    }

    [Fact]
    public void A_missing_partition_is_not_reported_as_a_missing_topic()
    {
        var context = new SinkContext(
            WrittenLog.SpecOf("", "{ type: kafka, brokers: k }"), 1, () => true, TimeProvider.System, TimeSpan.Zero);
        var parcel = new Parcel(new("t", null, [], []) { Partition = 7 }, Row(1, "a"))
        {
            Failure = ErrorCode.Local_UnknownPartition,
        };

        SinkException refusal = Refusals.Of(parcel, context.Spec, new ClientLog(new ClientOptions(context)), []);

        Assert.EndsWith("The topic has no partition 7; add it.", refusal.Message, StringComparison.Ordinal);
        Assert.False(refusal.IsFinal);
    }

    [Theory]
    [InlineData(ErrorCode.Local_InvalidDifferentRecord, ErrorCode.InvalidRecord)]
    [InlineData(ErrorCode.InvalidTxnState, ErrorCode.TopicAuthorizationFailed)]
    public void A_message_that_only_shares_the_failure_of_another_is_not_blamed(ErrorCode shared, ErrorCode cause)
    {
        Parcel[] round = [Failed(shared), Failed(cause), Failed(shared)];

        Assert.Same(round[1], Refusals.Blame([.. round], DateTimeOffset.UnixEpoch));
    }

    [Fact]
    public void A_known_cause_replaces_an_invalid_state_and_the_advice_for_a_timeout()
    {
        var context = new SinkContext(
            WrittenLog.SpecOf("", "{ type: kafka, brokers: k }"), 1, () => true, TimeProvider.System, TimeSpan.Zero);
        ClientLog fenced = new(new ClientOptions(context)), removed = new(new ClientOptions(context));
        fenced.Take(new LogMessage("p", SyslogLevel.Error, "TXNERR", "[main]: Topic authorization failed"));
        fenced.Take(new LogMessage("p", SyslogLevel.Error, "TXNERR", "[main]: an invalid state"));
        fenced.Take(new Error(ErrorCode.InvalidTxnState, "an invalid state", isFatal: true));
        removed.Take(new Error(ErrorCode.Local_Authentication, "SASL authentication error"));

        Assert.EndsWith(Denied, TextOf(ErrorCode.TopicAuthorizationFailed, fenced), StringComparison.Ordinal);
        Assert.EndsWith("authorization failed.", TextOf(ErrorCode.InvalidTxnState, fenced), StringComparison.Ordinal);
        Assert.Matches("waits. Kafka refuses the login: SASL", TextOf(ErrorCode.Local_MsgTimedOut, removed));

        string TextOf(ErrorCode code, ClientLog log) => Refusals.Of(Failed(code), context.Spec, log, []).Message;
    }

    [Fact]
    public void A_rejected_timestamp_is_blamed_on_the_event_in_the_future()
    {
        var context = new SinkContext(
            WrittenLog.SpecOf("", "{ type: kafka, brokers: k }"), 1, () => true, TimeProvider.System, TimeSpan.Zero);
        DateTimeOffset now = DateTimeOffset.UnixEpoch.AddDays(9);
        Parcel Event(int hours) => new(
            new("t", null, [], []) { Time = now.AddHours(hours) },
            Row(1, "a") with { Origin = new(1, now) { Gtid = $"0-1-{100 + hours}" } })
        {
            Failure = ErrorCode.InvalidTimestamp,
        };

        Parcel blamed = Refusals.Blame([Event(-50), Event(2), Event(0)], now)!;

        Assert.Matches(
            "1970-01-10 02:00:00Z .* message.timestamp.after.max.ms.* --skip 0-1-102",
            Refusals.Of(blamed, context.Spec, new ClientLog(new ClientOptions(context)), []).Message);
    }

    [Theory]
    [InlineData("allow.auto.create.topics: false")]
    [InlineData("create-topics: {}, transactional.id: f")]
    public async Task A_watermark_neither_waits_for_a_deleted_topic_nor_creates_it(string options)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => (state.Create("f.shop.t", partitions: 1), state.Create("f.shop.u", partitions: 1)));
        IChangeSink sink = rig.Open(options, "format: canal-json");
        Change watermark = new Signal.Watermark([new("shop", "t"), new("shop", "u")]).At(new(1, default));
        await RepeatAsync(sink, watermark);

        rig.Broker.With(state => state.Topics.Remove("f.shop.t"));
        await RepeatAsync(sink, watermark);

        Assert.Equal(2, rig.Broker.Records.Count(one => one.Topic is "f.shop.u"));
        Assert.Equal(["f.shop.u"], rig.Broker.With(state => state.Topics.Keys.ToArray()));
    }

    [Fact]
    public async Task A_row_that_a_topic_never_takes_fails_with_topic_key_and_cause()
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t").MaxBytes = 900);
        rig.Broker.With(state => state.Create("f.shop.u").IsCompacted = true);

        SinkException large = await RefusedAsync(rig.Open(), Row(1, "a"), Row(2, new('x', 2_000)), Row(3, "c"));
        SinkException keyless = await RefusedAsync(rig.Open(), Row(1, "a", "u", hasKey: false));

        Assert.StartsWith(
            "AO-CAP-8202  The message for f.shop.t with the key (id = 2) has 2015 bytes.", $"{large.Finding}",
            StringComparison.Ordinal);
        Assert.StartsWith(
            "AO-CAP-8201  Kafka rejected a message for f.shop.u without a key, as a compacted topic does.",
            $"{keyless.Finding}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_check_names_an_advertised_address_and_a_listener_that_wants_a_login()
    {
        await using var rig = new KafkaRig();
        rig.Broker.AdvertisedPort = FreePorts.Take(1)[0];
        Assert.StartsWith(
            $"error Broker 1 advertises 127.0.0.1:{rig.Broker.AdvertisedPort}, which cannot be reached",
            Assert.Single(await rig.CheckAsync("", "shop.t")), StringComparison.Ordinal);

        rig.Broker.WantsLogin = true;
        Assert.Contains(
            "set sink.security.protocol", (await Assert.ThrowsAsync<SinkException>(() => rig.CheckAsync(""))).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_check_creates_nothing_and_warns_of_missing_colliding_and_compacted_topics()
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.a.b_c").IsCompacted = true);

        Assert.Collection(
            await rig.CheckAsync("", "a.b_c", "a_b.c"),
            one => Assert.Matches("^warning .* f.a_b.c because f.a.b_c exists", one),
            one => Assert.Matches("^warning These topics do not exist: f.a_b.c\\.", one),
            one => Assert.Matches("^warning Compaction .* f.a.b_c, .* sink.transactional.id: ao-f", one));
        Assert.Empty(await rig.CheckAsync("transactional.id: f, create-topics: {}", "a.b_c", "shop.t"));
        Assert.Matches(
            "^error Kafka could not create the topic f.shop.t: InvalidReplicationFactor",
            Assert.Single(await rig.CheckAsync("create-topics: { replicas: 3 }", "shop.t")));
        Assert.Equal(["f.a.b_c"], rig.Broker.With(state => state.Topics.Keys.ToArray()));
    }

    [Fact]
    public async Task Topics_are_created_as_the_file_says_but_not_compacted_for_a_table_without_a_key()
    {
        await using var rig = new KafkaRig();

        await RepeatAsync(
            rig.Open("create-topics: { partitions: 5, replicas: 1, compact: true }"),
            Row(1, "a"), Row(2, "b", "u", hasKey: false));

        Assert.Equal(
            [("f.shop.t", 5, true), ("f.shop.u", 5, false)],
            rig.Broker.With(state => state.Topics.Select(one => (one.Key, one.Value.Partitions, one.Value.IsCompacted))
                .Order().ToArray()));
    }

    [Theory]
    [InlineData("first", "deleted and recreated, so their earlier rows are gone: f.shop.t.")]
    [InlineData("second", "The Kafka cluster id has changed")]
    public async Task A_topic_or_cluster_that_was_made_again_is_reported_once(string cluster, string reason)
    {
        await using var rig = new KafkaRig();
        IChangeSink sink = rig.Open();
        await RepeatAsync(sink, Row(1, "a"));
        await RealTime.UntilAsync(() => rig.KnownIds is 2);
        await rig.CloseAsync(sink);
        Assert.Empty(rig.Losses);

        rig.Broker.With(state => (state.Create("f.shop.t"), state.ClusterId = cluster));
        sink = rig.Open();
        await RealTime.UntilAsync(() => !rig.Losses.IsEmpty);
        await RepeatAsync(sink, Row(1, "b"), Row(1, "b", "u"));
        await RealTime.UntilAsync(() => rig.KnownIds is 3);

        Assert.Contains(reason, Assert.Single(rig.Losses), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("partitioner: random", "one partition")]
    [InlineData("topic.partitioner: Random", "one partition")]
    [InlineData("sasl.jaas.config: 'password=x;'", "Only Java's clients")]
    [InlineData("sasl.oauthbearer.assertion.private.key.passphrase: x", "Secrets are not stored")]
    [InlineData("message.timeout.ms: 60000", "or set transactional.id")]
    [InlineData("transactional.id: '${env:HOST}'", "the same id on every capture")]
    [InlineData("test.mock.num.brokers: 1", "cannot change")]
    [InlineData("window-bytes: 32MB", "65536")]
    [InlineData("create-topics: { partitons: 1 }", "Did you mean partitions")]
    public void An_option_that_breaks_the_order_or_holds_a_secret_is_refused(string option, string why) =>
        Assert.Contains(
            why,
            Assert.Throws<FeedException>(() => WrittenLog.SpecOf("", $"{{ type: kafka, brokers: k, {option} }}"))
                .Message,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("a\u00a0\u2028\u007f\ue000ä", "a\u00a0\u2028\u007f\ue000ä")]
    [InlineData("\u001f\n\"\U0001F600", @"\u001F\n\""\uD83D\uDE00")]
    [InlineData(@"\u00A0", @"\\u00A0")]
    public void A_key_has_the_bytes_that_Kafka_Connect_writes(string key, string written)
    {
        var table = new ChangeTable("s", "t", [new("id", ColumnKind.Text)], [0]);
        var maker = new ParcelMaker(WrittenLog.SpecOf("", "{ type: kafka, brokers: k }"));

        Parcel parcel = maker.ParcelsOf(
            [new(ChangeKind.Insert, table, null, new ChangeRow(table, key), new(1, default))], default)[0];

        Assert.Equal($$"""{"id":"{{written}}"}""", Encoding.UTF8.GetString(parcel.Message.Key!));
    }

    private static Parcel Failed(ErrorCode code) => new(new("f.shop.t", [1], [], []), Row(1, "a")) { Failure = code };
}
