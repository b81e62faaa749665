using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Tests.Sources;

namespace ActorOrchestrator.ChangeCapture.Tests.Messages;

/// <summary>Goal: a value is written, or fails for good with its row. Method: changes by hand.</summary>
public sealed class MessageWriterTests : IDisposable
{
    private readonly MessageWriter _messages = new(WrittenLog.SpecOf(""));

    public void Dispose() => _messages.Dispose();

    [Fact]
    public void An_empty_point_has_no_coordinates() => Assert.Equal(
        """{"x":null,"y":null,"wkb":"AQEAAAAAAAAAAAD4fwAAAAAAAPh/","srid":null}""",
        $"{Written(ColumnKind.Point, Convert.FromHexString("000000000101000000000000000000F87F000000000000F87F"))}");

    [Fact]
    public void Long_values_are_whole_across_their_segments()
    {
        string text = "\"" + string.Concat(Enumerable.Repeat("😀", 1 << 20));
        byte[] bytes = Encoding.UTF8.GetBytes(text);

        Assert.Equal(text, Written(ColumnKind.Text, text).GetString());
        Assert.True(bytes.AsSpan().SequenceEqual(Written(ColumnKind.Bytes, bytes).GetBytesFromBase64()));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public void A_text_beyond_the_limit_of_one_JSON_token_is_written()
    {
        using var json = new Utf8JsonWriter(Stream.Null, ValueJson.Options);

        ValueJson.WriteRow(json, Insert(ColumnKind.Text, new string('a', 167_000_000)).Row);

        Assert.Equal(167_000_015, json.BytesPending);
    }

    [Fact]
    public void A_value_that_JSON_lacks_is_final_and_names_table_key_and_transaction()
    {
        FeedException stop = Assert.Throws<FeedException>(() => Written(ColumnKind.Double, double.NaN));

        Assert.Equal(("AO-CAP-8206", true), (stop.Code, stop.IsFinal));
        Assert.Matches(@"^The row \(id = 7\) of shop.t .* --skip 0-1-5`.$", stop.Reason);
    }

    [Fact]
    public void A_truncate_goes_to_the_topic_of_its_table_without_a_key()
    {
        Message message = _messages.MessageOf(
            new(ChangeKind.Truncate, new("shop", "t", [], []), null, null, new(1, default)), default);

        Assert.Equal(
            ("f.shop.t", null, "t"),
            (message.Topic, message.Key, JsonElement.Parse(message.Value).GetProperty("op").GetString()));
    }

    private static Change Insert(ColumnKind kind, object value)
    {
        var table = new ChangeTable("shop", "t", [new("v", kind), new("id", ColumnKind.Integer)], [1]);
        return new(ChangeKind.Insert, table, null, new(table, value, 7L), new(1, default) { Gtid = "0-1-5" });
    }

    private JsonElement Written(ColumnKind kind, object value) =>
        JsonElement.Parse(_messages.EntryOf(Insert(kind, value), default)).GetProperty("after").GetProperty("v");
}
