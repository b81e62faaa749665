using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: a feed notices when its keys or schemas are not those in its topics, and only then. Method: a real
/// server, and a mock broker with records written by hand or by a feed with other settings.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class SwitchTests(FeedServer fixture) : IClassFixture<FeedServer>, IDisposable
{
    private const string Bare = "key.converter.schemas.enable: false, value.converter.schemas.enable: false, ";
    private const string Text = "key.converter: org.apache.kafka.connect.storage.StringConverter, ";
    private const string Transform = "transforms: x, transforms.x.type: io.debezium.transforms.";
    private const string Unwrap = Transform + "ExtractNewRecordState, ";
    private const string Avro = "key.converter: io.confluent.connect.avro.AvroConverter, "
        + "key.converter.schema.registry.url: 'URL', value.converter: io.confluent.connect.avro.AvroConverter, "
        + "value.converter.schema.registry.url: 'URL', ";

    private const string AmountAndTime = "(amount DECIMAL(8,2), since TIMESTAMP(3), PRIMARY KEY (amount, since))";

    private readonly MockBroker _broker = new();

    private LocalServer Server => fixture.Server;

    [Theory]
    [InlineData("a", "column.mask.with.3.chars: '.*[.]s', ", "decimal.handling.mode: string", "d has type bytes")]
    [InlineData("b", Bare + "binary.handling.mode: hex, ", "time.precision.mode: connect", "8211")]
    [InlineData("c", Avro, "time.precision.mode: isostring", "8211.*at has type long.*8212.*after.at has")]
    [InlineData(
        "d", Text + "binary.handling.mode: hex, time.precision.mode: isostring, " + Transform + "ByLogicalTableRouter, "
        + "transforms.x.topic.regex: '.*', transforms.x.topic.replacement: all, ",
        "transforms.x.key.enforce.uniqueness: false", "8211.*topic all")]
    [InlineData("e", Transform + "outbox.EventRouter, ", Text, "outbox.event.order.*the feed text")]
    public async Task The_same_settings_pass_and_others_do_not(string db, string settings, string other, string found)
    {
        await Server.ExecuteAsync($"""
            CREATE DATABASE {db}; USE {db};
            CREATE TABLE t (id BIGINT UNSIGNED, s VARCHAR(9), d DECIMAL(40,8), b BINARY(3), at DATETIME(6), day DATE,
                t TIME(3), ts TIMESTAMP(2), u UUID, aggregateid CHAR(3), aggregatetype TEXT, payload JSON, p POINT,
                PRIMARY KEY (id, s, d, b, at, day, t, ts, u));
            INSERT t SELECT ~seq, 'ä''",=😀', seq - 2.5, 'a', NOW(6), NOW(), '1:2:3.4', NOW(2), UUID(), seq, 'order',
                '[1]', POINT(1, 2) FROM seq_1_to_4;
            CREATE TABLE u LIKE t; INSERT u SELECT * FROM t
            """);
        await using TestRegistry registry = await TestRegistry.StartAsync();
        settings = settings.Replace("URL", registry.Url, StringComparison.Ordinal);
        await using Rig rig = await Rig.StartAsync(
            FileOf(db, settings) + "accept: { c.*: [inexact-values] }", capture => capture.AddKafka());
        await rig.UntilAsync(feed => feed.Changes is 8);
        int schemas = registry.Versions.Length;

        Assert.Equal("8", await CompareAsync(rig, FileOf(db, settings)));
        Assert.Matches(found, await CompareAsync(rig, FileOf(db, settings + other)));
        Assert.Equal(schemas, registry.Versions.Length);
    }

    [Fact]
    public async Task Another_key_converter_or_key_column_of_an_outbox_is_found_without_schemas()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE o;
            CREATE TABLE o.t (id INT PRIMARY KEY, aggregateid CHAR(3), aggregatetype TEXT, payload JSON);
            INSERT o.t VALUES (1, 'p-1', 'order', '{}'), (2, '17', 'order', '{}')
            """);
        const string Outbox = Bare + Transform + "outbox.EventRouter, ";
        await using Rig rig = await Rig.StartAsync(FileOf("o", Outbox), capture => capture.AddKafka());
        await rig.UntilAsync(feed => feed.Changes is 2);
        await Server.ExecuteAsync("DELETE FROM o.t WHERE id = 2");

        Assert.Equal("2", await CompareAsync(rig, FileOf("o", Outbox)));
        Assert.Multiple(
            await FindsAsync(Text, "8211.*has JSON without a schema, the feed text"),
            await FindsAsync("transforms.x.table.field.event.key: aggregatetype", "8211.*its event's aggregatetype"));

        async Task<Action> FindsAsync(string other, string pattern)
        {
            string found = await CompareAsync(rig, FileOf("o", Outbox + other));
            return () => Assert.Matches(pattern, found);
        }
    }

    [Fact]
    public async Task Each_difference_is_named_and_deleted_rows_and_older_schemas_are_none()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE h; USE h; CREATE TABLE fine (id INT PRIMARY KEY, paid BOOLEAN);
            CREATE TABLE typed LIKE fine; CREATE TABLE altered LIKE fine; CREATE TABLE absent LIKE fine;
            CREATE TABLE grown LIKE fine; CREATE TABLE junk LIKE fine; CREATE TABLE moved LIKE fine;
            CREATE TABLE unit (at DATETIME(6) PRIMARY KEY); INSERT unit VALUES ('1970-01-01 00:00:01')
            """);
        int[] last = [.. Enumerable.Range(0, 99).Where(id => PartitionOf($"{{\"id\":{id}}}") is 3)];
        await WriteAsync(
            ("h.fine", "{'id':1}", "{'id':1,'paid':null}", null), ("h.fine", "{'id':2}", null, null),
            ("h.moved", $"{{'id':{last[0]}}}", null, 1), ("h.typed", "{'id':1}", "{'id':1,'paid':true}", null),
            ("h.altered", "{'no':1}", "{'no':1}", null), ("h.altered", "{'id':1}", "{'id':1,'paid':1}", null),
            ("h.grown", $"{{'id':{last[0]}}}", null, 1), ("h.grown", $"{{'id':{last[1]}}}", null, 3),
            ("h.junk", "{'id':1,'id':2}", @"['\ud800']", null), ("h.unit", "{'at':1000}", "{'at':1000}", null));
        await using Rig rig = await Rig.StartAsync(null);

        string found = await CompareAsync(rig, FileOf("h", Bare + Unwrap));

        Assert.DoesNotMatch(@"h\.(fine|absent)|topic p.h.(altered|grown|typed)", found);
        Assert.All(
            [
                "p.h.moved, the key at offset 0 of partition 1 would go to partition 3",
                "error AO-CAP-8212", "p.h.typed: paid has type boolean in the topic, type number in the feed",
                "set declared-types: { h.typed.paid: BOOLEAN }", "p.h.altered: Older records",
                "p.h.junk, the feed would write another key", "p.h.unit, none of the last",
            ],
            text => Assert.Contains(text, found, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("s1", Bare, "{'amount':'+7Q=','since':'2027-01-02T02:57:43.64Z'}")]
    [InlineData("s2", Bare, "{'amount':'+7Q=','since':'2027-01-02T02:57:40Z'}")]
    [InlineData("s3", Text + "decimal.handling.mode: string", "Struct{amount=-11.00,since=2027-01-02T02:57:43.6Z}")]
    public async Task A_timestamp_as_a_snapshot_of_Debezium_writes_it_is_no_other_key(
        string db, string settings, string key)
    {
        await Server.ExecuteAsync($"CREATE DATABASE {db}; CREATE TABLE {db}.t {AmountAndTime}");
        await WriteAsync(($"{db}.t", key, null, null));
        await using Rig rig = await Rig.StartAsync(null);

        Assert.Equal("1", await CompareAsync(rig, FileOf(db, settings)));
    }

    [Fact]
    public void The_snapshot_form_of_an_Avro_key_has_its_own_length_and_the_same_schema_id()
    {
        var table = new ChangeTable("s", "t", [new("since", ColumnKind.Timestamp)], [0]);
        RecordPart feed = KeyOf(1, "2027-01-02T02:57:43.640Z");

        Assert.True(KeyComparison.IsSnapshotForm(KeyOf(1, "2027-01-02T02:57:43.64Z"), feed, table));
        Assert.False(KeyComparison.IsSnapshotForm(KeyOf(2, "2027-01-02T02:57:43.64Z"), feed, table));
        Assert.False(KeyComparison.IsSnapshotForm(KeyOf(1, "2027-01-02T02:57:43.6Z"), feed, table));

        static RecordPart KeyOf(byte schema, string time) => RecordPart.Of(
            [0, 0, 0, 0, schema, (byte)(2 * time.Length), .. time.Select(letter => (byte)letter)], false, "\"string\"");
    }

    [Fact]
    public async Task A_refusal_names_the_field_and_quotes_no_value()
    {
        await Server.ExecuteAsync($"CREATE DATABASE v; CREATE TABLE v.t {AmountAndTime}");
        await WriteAsync(("v.t", "{'amount':'-11.00','since':'2027-01-02T02:57:43.640Z'}", null, null));
        await using Rig rig = await Rig.StartAsync(null);

        string found = await CompareAsync(rig, FileOf("v", Bare));

        Assert.Contains(": amount has another value in the topic than in the feed;", found, StringComparison.Ordinal);
        Assert.DoesNotContain("11.00", found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_value_that_would_change_its_type_holds_a_new_feed_back_and_another_column_does_not()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE y; CREATE TABLE y.t (id INT PRIMARY KEY, paid BOOLEAN); INSERT y.t VALUES (1, 1);
            CREATE TABLE y.wider (id INT PRIMARY KEY, added INT)
            """);
        await WriteAsync(("y.t", "{'id':1}", "{'id':1,'paid':true}", null));
        await WriteAsync(("y.wider", "{'id':1}", "{'id':1,'dropped':true}", null));
        string file = FileOf("y", Bare + Unwrap);
        await using Rig rig = await Rig.StartAsync(file, capture => capture.AddKafka());

        FeedView failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || feed.Changes > 0);
        Assert.Equal("AO-CAP-8212", failed.Code);
        await rig.ApplyAsync(file + failed.Reason!.Split("add to the file: ")[1]);

        await rig.UntilAsync(feed => feed.Changes is 1);
    }

    [Fact]
    public async Task Another_key_holds_a_new_feed_back_until_it_is_accepted_and_never_stops_it_later()
    {
        await Server.ExecuteAsync(
            "CREATE DATABASE g; CREATE TABLE g.t (id INT PRIMARY KEY, paid BOOLEAN); INSERT g.t VALUES (1, 1)");
        await WriteAsync(("g.t", "Struct{id=1}", null, null));
        const string AsInserts =
            "transforms: x, transforms.x.type: io.debezium.connector.mysql.transforms.ReadToInsertEvent";
        string file = FileOf("g", Bare + AsInserts) + "declared-types: { g.t.paid: BOOLEAN }\n";
        await using Rig rig = await Rig.StartAsync(file, capture => capture.AddKafka());

        FeedView failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || feed.Changes > 0);
        Assert.Equal("AO-CAP-8211", failed.Code);
        Assert.Contains("error", await CompareAsync(rig, file), StringComparison.Ordinal);
        await rig.ApplyAsync(file + "accept-key-changes: ['p.g.*']");
        await rig.UntilAsync(feed => feed.Changes is 1);
        Assert.Matches("\"paid\":true.*\"op\":\"c\"", string.Concat(_broker.Read("p.g.t", 2).Select(one => one.Value)));

        await rig.PauseAsync();
        await rig.ApplyAsync(FileOf("g", ""));
        await Server.ExecuteAsync("INSERT g.t VALUES (2, 1)");
        Assert.Contains("warning AO-CAP-8211", await CompareAsync(rig, FileOf("g", "")), StringComparison.Ordinal);
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.UntilAsync(feed => feed.Changes is 2);
    }

    [Fact]
    public async Task Without_the_Read_permission_only_an_empty_topic_or_the_file_lets_the_feed_pass()
    {
        await Server.ExecuteAsync("CREATE DATABASE r; CREATE TABLE r.t (id INT); CREATE TABLE r.u LIKE r.t");
        await using var denying = new TestBroker();
        denying.With(state => state.Create("p.r.t"));
        await using Rig rig = await Rig.StartAsync(null);
        string file = FileOf("r", "", denying.Address);
        Assert.Equal("0", await CompareAsync(rig, file));

        var config = new ProducerConfig { BootstrapServers = denying.Address, EnableIdempotence = true };
        using IProducer<string, string> producer = new ProducerBuilder<string, string>(config).Build();
        await producer.ProduceAsync("p.r.t", new() { Key = "1", Value = "{}" });

        string found = await CompareAsync(rig, file);
        Assert.Matches("^0 error AO-CAP-8213.*p.r.t: .*Read permission", found);
        Assert.StartsWith(
            "0 warning", await CompareAsync(rig, file + found.Split("add to the file: ")[1]), StringComparison.Ordinal);
        Assert.Equal(1, denying.With(state => state.Topics.Count));
    }

    public void Dispose() => _broker.Dispose();

    private static int PartitionOf(string key) => Murmur2.Of(System.Text.Encoding.UTF8.GetBytes(key)) % 4;

    /// <returns>The number of records, and the findings.</returns>
    private static async Task<string> CompareAsync(Rig rig, string file)
    {
        FeedSpec spec = FeedDefinition.Parse($"name: {Rig.Feed}\n{file}").Resolve(Environment.GetEnvironmentVariable);
        var scope = new CaptureScope(new FeedKeys("default"), rig.Etcd, RealTime.Clock)
        {
            Sinks = ImmutableDictionary.CreateRange([KeyValuePair.Create("kafka", KafkaSink.Factory())]),
        };
        (int records, ImmutableArray<Finding> found) = await new FeedProbe(scope, spec).CompareAsync(default);
        return $"{records}{string.Concat(found.Select(one => $" {(one.IsWarning ? "warning" : "error")} {one}"))}";
    }

    private string FileOf(string db, string settings, string? brokers = null) =>
        $"{Rig.Source(Server)}sink: {{ type: kafka, brokers: '{brokers ?? _broker.Address}' }}\n"
        + $"debezium: {{ topic.prefix: p, database.include.list: {db}, include.schema.changes: false, {settings} }}\n";

    private async Task WriteAsync(params (string Table, string Key, string? Value, int? Partition)[] records)
    {
        var config = new ProducerConfig { BootstrapServers = _broker.Address, Partitioner = Partitioner.Murmur2 };
        using IProducer<string, string?> producer = new ProducerBuilder<string, string?>(config).Build();
        await Task.WhenAll(records.Select((record, at) => producer.ProduceAsync(
            new TopicPartition($"p.{record.Table}", record.Partition ?? Partition.Any.Value),
            new()
            {
                Key = record.Key.Replace('\'', '"'),
                Value = record.Value?.Replace('\'', '"'),
                Timestamp = new(at + 1, TimestampType.CreateTime),
            })));
    }
}
