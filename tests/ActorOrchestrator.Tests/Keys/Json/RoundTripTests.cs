using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Type = System.Type;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>
/// Goal: a read is right or refused, for every kind of type, and for the codec of reactors' keys too.
/// Method: <see cref="Codec.Json{T}(JsonSerializerOptions)"/> on stored text, with single quotes for double ones.
/// </summary>
public sealed class RoundTripTests
{
    private const string Changed = "would be read as another value";

    [Fact]
    public void A_value_that_a_changed_type_would_convert_is_refused_with_its_path()
    {
        AssertUnreadable<Box<int>>("{'item':'01234'}", $"$.item {Changed}");
        AssertUnreadable<Box<float[]>>("{'item':[2.5,1234567.89]}", $"$.item[1] {Changed}");
        AssertUnreadable<Box<HashSet<string>>>("{'item':['tea','tea']}", $"$.item {Changed}");
        AssertUnreadable<Box<ImmutableHashSet<string>>>("{'item':['tea','tea']}", $"$.item {Changed}");
        AssertUnreadable<Box<Stack<int>>>("{'item':[1,2]}", $"$.item[0] {Changed}");
        AssertUnreadable<Box<DayOfWeek>>("{'item':1}", $"$.item {Changed}");
        AssertUnreadable<Box<DateTimeOffset>>("{'item':'2030-01-02T03:04:05'}", $"$.item {Changed}");
        AssertUnreadable<Dictionary<int, int>>("{'007':1}", $"$ {Changed}");
        AssertUnreadable<Box<int>>("{'item':500,'Item':9}", "$ has the member Item twice");
        AssertUnreadable<Guarded>("{'cents':500}", "$.cents is stored, and would not be read");
        AssertUnreadable<Card>("{'@case':'Refund','cents':500}", "$ has a derived type or is a case of a union");
    }

    [Fact]
    public void What_another_process_may_spell_or_order_differently_is_read()
    {
        string[] names = [.. Enumerable.Range(0, 20).Select(number => $"n{number}")];
        string cards = string.Join(',', names.Select(name => $"{{'item':'{name}','new':1}}"));

        Assert.Equal(20, Read<ImmutableHashSet<string>>(JsonSerializer.Serialize(names)).Count);
        Assert.Equal(20, Read<ImmutableHashSet<Box<string>>>($"[{cards}]").Count);
        Assert.Equal(3, Read<ImmutableSortedDictionary<string, int>>("{'b':1,'a':2,'c':3}").Count);
        Assert.Equal(2, Read<Box<DateTime>>("{'item':'2030-01-02T07:30:00+05:30'}").Item.ToUniversalTime().Hour);
        Assert.Equal(1.5, Read<Box<double>>("{ 'Item': 1.50 }").Item);
        Assert.Equal(500, Read<Priced>("{'cents':500,'gross':580}").Cents);
    }

    [Fact]
    public void An_added_member_needs_a_default()
    {
        AssertUnreadable<Box<DateTimeOffset>>("{}", "$ lacks item.");
        AssertUnreadable<Box<long>>("{}", "$ lacks item.");
        AssertUnreadable<Settable<DateTimeOffset>>("{}", "$ lacks item.");
        Assert.Equal(0, Read<Settable<long>>("{}").Item);
        Assert.Null(Read<Box<DateTimeOffset?>>("{}").Item);
    }

    [Fact]
    public void A_strict_read_takes_no_unknown_member_and_no_zero()
    {
        Assert.StartsWith("$ has the unknown member itme.", Fault("{'itme':1}"), StringComparison.Ordinal);
        Assert.StartsWith("$ lacks item.", Fault("{}"), StringComparison.Ordinal);
        Assert.Contains("unknown member x", Fault("{'item':1,'x':1,'@carried':['x']}"), StringComparison.Ordinal);

        static string Fault(string json) => Assert.Throws<FormatException>(
            () => new CheckedJson<Settable<long>>().ReadStrictly(Bytes(json))).Message;
    }

    [Fact]
    public void A_strict_read_takes_no_null_for_a_text_and_shows_how_to_write_a_value()
    {
        Assert.Equal("$.name must not be null.", Fault("{'name':null,'cents':1}"));
        Assert.StartsWith("$.cents would be stored as 1.", Fault("{'name':'a','cents':'1'}"), StringComparison.Ordinal);

        static string Fault(string json) =>
            Assert.Throws<FormatException>(() => new CheckedJson<Named>().ReadStrictly(Bytes(json))).Message;
    }

    [Fact]
    public void Unions_and_closed_hierarchies_need_no_attributes()
    {
        AssertStored<Payment[]>(
            [new Card(1), new Refund(1)], "[{'@case':'Card','cents':1},{'@case':'Refund','cents':1}]");
        AssertStored<Answer?[]>([7, "7", null, true, new Card(1)], "[7,'7',null,true,{'@case':'Card','cents':1}]");
        AssertStored<Wide[]>(
            [7, 7L, new Payment(new Refund(1))],
            "[{'@case':'Int32','@value':7},{'@case':'Int64','@value':7},"
            + "{'@case':'Payment','@value':{'@case':'Refund','cents':1}}]");
        AssertStored<Step[]>([new Open(), new Paid(1)], "[{'$type':'Open'},{'$type':'Paid','cents':1}]");
    }

    [Fact]
    public void A_union_that_was_stored_without_its_case_is_read_and_guarded()
    {
        Assert.Equal(new Card(500), Read<Answer>("{'cents':500}").Value);
        Assert.Equal(new Box<int>(1), Read<Classified>("{'item':1}").Value);
        AssertUnreadable<Box<Answer>>(
            "{'item':{'amount':500}}", "$.item lacks cents and has the unknown member amount");
        AssertUnreadable<Payment>("{'@case':'Voucher'}", "It has the case Voucher, which Payment lacks");
    }

    [Fact]
    public void A_protobuf_message_needs_no_attributes_at_any_depth()
    {
        var now = Timestamp.FromDateTimeOffset(DateTimeOffset.UnixEpoch);
        var fields = new Struct { Fields = { ["a"] = Value.ForList(Value.ForNumber(0), Value.ForString("")) } };
        var optional = new FieldDescriptorProto { Number = 0, Options = new() { Packed = false } };
        var bytes = new BytesValue { Value = ByteString.CopyFrom(0, 255) };
        var state = (fields, optional, bytes, now, now);

        Assert.Equal(state, RoundTrip(state));
    }

    [Fact]
    public void A_protobuf_message_with_fields_of_a_later_version_is_refused()
    {
        Empty parsed = Empty.Parser.ParseFrom(new Int32Value { Value = 1 }.ToByteString());

        AssertUnwritable(new Box<Empty>(parsed), "has fields that this version lacks");
    }

    [Fact]
    public void A_protobuf_message_with_an_unknown_field_of_a_oneof_is_refused()
    {
        string known = Codec.Json<Value>().Encode(Value.ForBool(true)).ToStringUtf8();

        AssertUnreadable<Value>(
            known.Replace("\"boolValue\":true", "\"cash\":5", StringComparison.Ordinal)
                .Replace("\"hasBoolValue\":true", "\"hasBoolValue\":false", StringComparison.Ordinal)
                .Replace("\"BoolValue\"", "\"Cash\"", StringComparison.Ordinal)
                .Replace("\"@defaults\":[", "\"@defaults\":[\"boolValue\",", StringComparison.Ordinal),
            "$.kindCase names a field that Value lacks");
    }

    [Fact]
    public void A_mutable_object_that_is_reached_twice_is_refused()
    {
        var account = new Settable<long>();
        List<int> numbers = [1];
        var holder = new Box<List<int>>(numbers);
        var card = new Card(1);
        IReadOnlyList<int> view = numbers;

        AssertUnwritable((new[] { account }, account), "$.item2 is an object that another member refers to");
        AssertUnwritable(new[] { holder, holder }, "$[1].item is an object that another member refers to");
        AssertUnwritable((view, numbers), "$.item2 is an object");
        Assert.Equal(card, RoundTrip((card, card, view, view, Array.Empty<int>(), Array.Empty<int>())).Item2);
    }

    [Fact]
    public void A_converter_that_encrypts_decides_alone_and_the_members_beside_it_stay_checked()
    {
        ICodec<(Card, int)> codec =
            Codec.Json<(Card, int)>(new JsonSerializerOptions { IncludeFields = true, Converters = { new Salting() } });

        Assert.Equal((new Card(5), 1), codec.Read(codec.Encode((new Card(5), 1)).Span));
        Assert.Throws<FormatException>(() => codec.Read(Bytes("{'Item1':'0 5','Old':1}")));
    }

    [Fact]
    public void Deleting_a_finished_upgrade_does_not_change_the_version_of_the_next()
    {
        Assert.Equal(500, Read<InCents>("v2 {'amount':5}").Amount);
        AssertStored(new InCents(5), "v3 {'amount':5}");
        AssertUnreadable<InCents>("{'price':5}", "It is stored in version 1, and the upgrade to version 2 was deleted");
        Assert.Contains("versions 2, 4", new CheckedJson<WithGap>().FindFault(), StringComparison.Ordinal);
    }

    [Fact]
    public void Upgrades_without_a_version_count_by_their_position() =>
        Assert.Equal(500, Read<Unnumbered>("v2 {'amount':5}").Amount);

    private static byte[] Bytes(string json) => Encoding.UTF8.GetBytes(json.Replace('\'', '"'));

    private static T Read<T>(string json) => Codec.Json<T>().Read(Bytes(json));

    private static T RoundTrip<T>(T value) => Codec.Json<T>().Read(Codec.Json<T>().Encode(value).Span);

    private static void AssertStored<T>(T value, string json)
    {
        Assert.Equal(json, Codec.Json<T>().Encode(value).ToStringUtf8().Replace('"', '\''));
        Assert.Equal(value, Read<T>(json));
        Assert.Equal(value, Read<T>($"{json} "));
    }

    private static void AssertUnreadable<T>(string json, string why) => Assert.StartsWith(
        why, Assert.ThrowsAny<FormatException>(() => Read<T>(json)).Message, StringComparison.Ordinal);

    private static void AssertUnwritable<T>(T value, string why) =>
        Assert.Contains(why, Assert.Throws<JobException>(() => RoundTrip(value)).Message, StringComparison.Ordinal);

    private static void ToCents(JsonObject price) => price["amount"] = (long)price["amount"]! * 100;

    private sealed record Box<T>(T Item);

    private sealed class Settable<T>
        where T : struct
    {
        public T Item { get; set; }
    }

    private sealed class Guarded
    {
        public long Cents { get; private set; }
    }

    private sealed record Priced(long Cents)
    {
        public long Gross => Cents * 119 / 100;
    }

    private sealed record Named(string Name, long Cents);

    private sealed record Card(long Cents);

    private sealed record Refund(long Cents);

    private union Payment(Card, Refund);

    private union Answer(int, string, bool, Card);

    private union Wide(int, long, Payment);

    [JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
    private union Classified(Card, Box<int>);

    private closed record Step;

    private sealed record Open : Step;

    private sealed record Paid(long Cents) : Step;

    private sealed record InCents(long Amount) : IVersioned
    {
        public static IReadOnlyList<JsonUpgrade> Upgrades => [new(Version: 3, ToCents)];
    }

    private sealed record WithGap(long Amount) : IVersioned
    {
        public static IReadOnlyList<JsonUpgrade> Upgrades => [new(Version: 2, ToCents), new(Version: 4, ToCents)];
    }

    private sealed record Unnumbered(long Amount) : IVersioned
    {
#pragma warning disable CS0618 // The manual of 0.6.0 shows this form.
        public static IReadOnlyList<JsonUpgrade> Upgrades => [new(ToCents), new(ToCents)];
#pragma warning restore CS0618
    }

    private sealed class Salting : JsonConverter<Card>
    {
        private int _salt;

        public override Card Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            new(long.Parse(reader.GetString()!.Split(' ')[1], provider: null));

        public override void Write(Utf8JsonWriter writer, Card value, JsonSerializerOptions options) =>
            writer.WriteStringValue($"{++_salt} {value.Cents}");
    }
}
