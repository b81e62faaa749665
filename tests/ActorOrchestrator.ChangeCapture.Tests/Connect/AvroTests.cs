using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Tests.Messages;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using Avro.Generic;
using Confluent.Kafka;
using Confluent.SchemaRegistry;
using Confluent.SchemaRegistry.Serdes;

namespace ActorOrchestrator.ChangeCapture.Tests.Connect;

/// <summary>Goal: Confluent's deserializer reads what a feed writes, and a refusal says what to do. Method: a sink with
/// librdkafka's mock broker and a stand-in for the registry.</summary>
public sealed class AvroTests : IAsyncLifetime
{
    private readonly MockBroker _broker = new();
    private TestRegistry _registry = null!;

    public static string Settings(string url) => string.Concat(((string[])["key", "value"]).Select(side =>
        $"{side}.converter: io.confluent.connect.avro.AvroConverter|{side}.converter.schema.registry.url: {url}|"));

    public static async Task<GenericRecord> DecodeAsync(ISchemaRegistryClient registry, byte[]? bytes, string topic) =>
        await new AvroDeserializer<GenericRecord>(registry)
            .DeserializeAsync(bytes, false, new(MessageComponentType.Value, topic));

    public async Task InitializeAsync() => _registry = await TestRegistry.StartAsync();

    public async Task DisposeAsync()
    {
        await _registry.DisposeAsync();
        _broker.Dispose();
    }

    [Theory]
    [InlineData("INT NOT NULL", "{name:v,type:int}")]
    [InlineData("TINYINT", "{name:v,type:[null,{type:int,connect.type:int8}],default:null}")]
    [InlineData("SMALLINT DEFAULT 3", "{name:v,type:[{type:int,connect.default:3,connect.type:int16},null],default:3}")]
    [InlineData("DECIMAL(4,1) NOT NULL DEFAULT 9.7", "{name:v,type:{type:bytes,scale:1,precision:4,connect.version:1,"
        + "connect.parameters:{scale:1,connect.decimal.precision:4},connect.default:a,"
        + "connect.name:org.apache.kafka.connect.data.Decimal,logicalType:decimal},default:a}")]
    public void A_field_has_the_schema_that_Connect_gives_it(string type, string field)
    {
        var message = Assert.Single(
            Written.Messages(
                Written.Connector(Settings(_registry.Url)), Written.Insert(Written.Table($"v {type}"), "1")));

        Assert.Equal(
            $"p.shop.t {field} [null,Value] event",
            JsonElement.Parse(((AvroSchema)message.ValueIs!).Text)
                .All("namespace fields.0.type.1.fields.0 fields.1.type fields.3.type.1.namespace"));
    }

    [Fact]
    public async Task Values_nulls_and_tombstones_arrive_as_they_are()
    {
        ChangeTable table = Written.Table(
            "id BIGINT PRIMARY KEY, n INT DEFAULT 5, m INT DEFAULT 5, s TEXT, f FLOAT, d DOUBLE, b BOOL, "
            + "c DECIMAL(5,2), g GEOMETRY");
        ChangeRow row =
            Written.Row(table, "-9223372036854775808", null, "-1", "größe", "0.1", "1e300", "1", "-1.28", "\0\0\0\0w");
        await using IChangeSink sink = Open("value.converter.basic.auth.user.info: ${env:LOGIN}");

        await KafkaRig.WriteAsync(sink, Written.Change(row, null));

        Assert.Equal("Basic YW5uOmtleQ==", _registry.Authorization);
        using var client = new CachedSchemaRegistryClient(new SchemaRegistryConfig { Url = _registry.Url });
        ConsumeResult<byte[]?, byte[]?>[] sent = _broker.ReadAll("p.shop.t");
        GenericRecord envelope = await DecodeAsync(client, sent[0].Message.Value, "p.shop.t");
        var before = (GenericRecord)envelope["before"];
        Assert.Equal(
            [long.MinValue, null, -1, "größe", 0.1f, 1e300, true, new Avro.AvroDecimal(-1.28m), "d"],
            [.. before.Schema.Fields.SkipLast(1).Select(one => before.GetValue(one.Pos)), envelope["op"]]);
        Assert.Equal("w"u8.ToArray(), ((GenericRecord)before["g"])["wkb"]);
        Assert.Equal(long.MinValue, (await DecodeAsync(client, sent[1].Message.Key, "p.shop.t"))["id"]);
        Assert.Null(sent[1].Message.Value);
        Assert.Equal(["p.shop.t-key", "p.shop.t-value"], _registry.Versions.Select(one => one.Subject));
    }

    [Theory]
    [InlineData("v TEXT", "", "The column v was int, and is string or null.")]
    [InlineData(
        "w INT NOT NULL", "", "The column w is new, without a default. The column v is gone, without a default.")]
    [InlineData(
        "w INT", "value.converter.auto.register.schemas: false",
        "The column w is new. The column v is gone, without a default. Register it")]
    public async Task A_schema_that_is_refused_is_final_and_names_the_column(string column, string settings, string why)
    {
        await using (IChangeSink first = Open(""))
        {
            await KafkaRig.WriteAsync(
                first, Written.Insert(Written.Table("id INT PRIMARY KEY, v INT NOT NULL"), "1", "1"));
        }

        await using IChangeSink sink = Open(settings);
        SinkException refusal =
            await KafkaRig.RefusedAsync(sink, Written.Insert(Written.Table($"id INT PRIMARY KEY, {column}"), "2", "2"));

        Assert.True(refusal.IsFinal);
        Assert.Contains($"of shop.t for p.shop.t-value. {why}", refusal.Message, StringComparison.Ordinal);
        Assert.Single(_broker.ReadAll("p.shop.t"));
    }

    [Fact]
    public async Task A_subject_of_another_format_is_named()
    {
        await using IChangeSink sink = Open("");
        _registry.HasProtobuf = true;

        SinkException refusal = await KafkaRig.RefusedAsync(sink, Written.Insert(Written.Table("id INT KEY"), "1"));

        Assert.True(refusal.IsFinal);
        Assert.Contains("p.shop.t-key. The subject is not Avro.", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(503, "failed")]
    [InlineData(401, "Check key.converter.basic.auth.user.info")]
    public async Task A_registry_that_is_away_or_refuses_the_login_is_waited_for(int status, string why)
    {
        await using IChangeSink sink = Open("");
        Change[] batch = [Written.Insert(Written.Table("id INT PRIMARY KEY"), "1")];
        _registry.Failure = status;

        SinkException refusal = await KafkaRig.RefusedAsync(sink, batch);
        _registry.Failure = null;
        await KafkaRig.WriteAsync(sink, batch);

        Assert.False(refusal.IsFinal);
        Assert.Contains(why, refusal.Message, StringComparison.Ordinal);
        Assert.Single(_broker.ReadAll("p.shop.t"));
    }

    [Fact]
    public void A_name_that_Avro_refuses_is_named_with_the_setting() => Assert.StartsWith(
        "Avro does not allow the name item-no, of shop.t. Set field.name.adjustment.mode",
        Assert.Throws<FeedException>(() => Written.Messages(
            Written.Connector(Settings(_registry.Url)), Written.Insert(Written.Table("`item-no` INT"), "1"))).Reason,
        StringComparison.Ordinal);

    [Fact]
    public void An_unsigned_number_that_would_wrap_stops_the_feed()
    {
        ChangeTable table = Written.Table("a BIGINT UNSIGNED, b BIGINT UNSIGNED");
        Change change = Written.Insert(table, $"{long.MaxValue}", $"{ulong.MaxValue}");
        var exact = new InexactValues(Written.Connector(Settings(_registry.Url)));

        FeedException stop = Assert.Throws<FeedException>(() => exact.Check(change));
        Assert.Matches("^shop.t.b has .* shop.t: .inexact-values. }$", stop.Reason);
    }

    [Theory]
    [InlineData("BOOLEAN", "1", "2", "")]
    [InlineData("TIME", "23:59:59", "24:00:00", "time.precision.mode: connect")]
    public void A_value_that_its_schema_cannot_hold_stops_the_feed(string type, string fits, string other, string more)
    {
        ChangeTable table = Written.Table($"a {type}");
        var exact = new InexactValues(Written.Connector(Settings(_registry.Url) + more));

        exact.Check(Written.Insert(table, fits));

        Assert.Equal("AO-CAP-8119", Assert.Throws<FeedException>(() => exact.Check(Written.Insert(table, other))).Code);
    }

    private IChangeSink Open(string settings) => KafkaSink.Factory()(new SinkContext(
        Written.Connector(
            Settings(_registry.Url) + settings,
            $"sink: {{ type: kafka, brokers: '{_broker.Address}' }}"), 1,
        () => true, TimeProvider.System, TimeSpan.FromMinutes(1)));
}
