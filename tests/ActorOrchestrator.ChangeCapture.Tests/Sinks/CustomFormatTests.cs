using System.Text;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Tests.Messages;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: a custom sink gets the bytes that Kafka gets. Method: both format a batch at one time.</summary>
public sealed class CustomFormatTests
{
    [Theory]
    [InlineData("tables: [shop.*]\nrules: [{ table: shop.t, topic: all }]", 3)]
    [InlineData("tables: [shop.*]\nformat: row", 2)]
    [InlineData("tables: [shop.*]\nformat: outbox", 1)]
    [InlineData("tables: [shop.*]\nformat: canal-json", 2)]
    [InlineData("debezium: { topic.prefix: p }", 3)]
    public void Messages_equal_those_of_the_Kafka_sink(string format, int count)
    {
        ChangeRow row = Written.Row(
            Written.Table("id CHAR(9) PRIMARY KEY, aggregatetype TEXT, aggregateid INT, type TEXT, payload JSON"),
            "a\u00a0b", "order", "7", "paid", "{}");
        Change[] batch = [Written.Change(null, row), Written.Change(row, null)];
        FeedSpec kafka = Feed(format, "kafka, brokers: k").Unresolved();
        var context = new SinkContext(Feed(format, "own").Unresolved(), 1, () => true, new StoppedClock(), default);

        IReadOnlyList<SinkMessage> messages = context.Format(batch);

        Assert.Equal(count, messages.Count);
        Assert.Equal(
            new ParcelMaker(kafka).ParcelsOf(batch, DateTimeOffset.UnixEpoch).Select(one => one.Message)
                .Select(one => (one.Topic, Text(one.Key), Text(one.Value), string.Concat(one.Headers))),
            messages.Select(one => (one.Topic, Text(one.Key), Text(one.Value), string.Concat(one.Headers))));
    }

    [Fact]
    public void A_NULL_in_an_outbox_does_not_become_an_empty_text()
    {
        const string Outbox = "tables: [shop.*]\nformat: outbox";
        ChangeTable table =
            Written.Table("id CHAR(9) PRIMARY KEY, aggregatetype TEXT, aggregateid TEXT, type TEXT, payload JSON");
        var context = new SinkContext(Feed(Outbox, "own").Unresolved(), 1, () => true, new StoppedClock(), default);

        SinkMessage withNulls = Send("order", null, null);
        SinkMessage empty = Send("order", "", "");

        Assert.Equal(("e1", null), (Text(withNulls.Key), withNulls.Headers.Single(one => one.Name is "type").Value));
        Assert.Equal(("", ""), (Text(empty.Key), empty.Headers.Single(one => one.Name is "type").Value));
        Assert.Contains(
            "(id = ?) of shop.t has NULL in aggregatetype",
            Assert.ThrowsAny<Exception>(() => Send(null, "7", "paid")).Message,
            StringComparison.Ordinal);

        SinkMessage Send(string? route, string? key, string? type) => Assert.Single(
            context.Format(new[] { Written.Change(null, Written.Row(table, "e1", route, key, type, "{}")) }));
    }

    [Fact]
    public void A_format_that_needs_SQL_types_refuses_a_change_created_in_code()
    {
        var context = new SinkContext(Feed("tables: [shop.*]\nformat: canal-json", "own, queue: q"));

        Assert.Equal("q", context.Options["queue"]);
        Assert.Throws<NotSupportedException>(() => context.Format(new[] { KafkaRig.Row(1, "a") }));
    }

    private static string? Text(byte[]? bytes) => bytes is null ? null : Encoding.Latin1.GetString(bytes);

    private static FeedDefinition Feed(string format, string sink) => FeedDefinition.Parse(
        $"name: f\nsource: {{ type: mysql, hosts: h, user: u, password-env: UNSET }}\nsink: {{ type: {sink} }}\n"
        + format);

    private sealed class StoppedClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch;
    }
}
