using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>
/// Goal: a value, checkpoint or message that cannot be read or written whole is refused or kept.
/// Method: the default codecs, on the JSON of other versions of a type.
/// </summary>
public sealed class StoredDataTests
{
    private const string Old = """{"row":7,"old":900}""";
    private const string Renamed = "lacks item and has the unknown member old";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_renamed_member_of_any_kind_is_refused_at_any_depth(bool isMessage)
    {
        Refused<Positional<long>>(Old);
        Refused<Positional<long?>>(Old);
        Refused<Positional<TimeSpan>>(Old);
        Refused<Settable<decimal>>(Old);
        Refused<Pair?>(Old);
        Refused<Settable<string>>("""{"row":7,"old":"x"}""");
        Refused<Settable<string>>("""{"row":7,"old":null}""");
        Refused<Settable<bool>>("""{"ROW":7,"old":true}""");
        Refused<Settable<DayOfWeek>>("""{"row":7,"old":"Monday"}""");
        Refused<Settable<int[]>>("""{"row":7,"old":[1]}""");
        Refused<Settable<long>>("""{"row":7,"old":"900"}""");
        Refused<Positional<Pair?>>(Old);
        Refused<Optional>(Old);
        Refused<Conditional>(Old);
        Refused<Aliased>(Old);
        Refused<Populated>("""{"old":[1]}""");
        Refused<Dictionary<string, Pair?[]>>($$"""{"a":[null,{{Old}}]}""", "$.a[1]");
        Refused<(int, Pair)>($$"""{"item1":1,"item2":{{Old}}}""", "$.item2");
        Refused<Known>($$"""{"$type":"pair","pair":{{Old}}}""", "$.pair");

        void Refused<T>(string json, string path = "$") => Unreadable<T>(json, isMessage, $"{path} {Renamed}");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Members_can_be_added(bool isMessage)
    {
        Assert.Equal(new Optional(7), Read<Optional>("""{"row":7}""", isMessage));
        Assert.Null(Read<Positional<int?>>("""{"row":7}""", isMessage).Item);
        Assert.Equal(new Conditional(7, 0), Read<Conditional>("""{"row":7}""", isMessage));
        Assert.Equal(new Aliased(7), Read<Aliased>("""{"row":7,"old":0}""", isMessage));
    }

    [Fact]
    public void A_member_that_was_left_out_is_not_taken_for_the_new_name_of_one_that_was_added()
    {
        string newer = Write(new ConditionalAndOld(7, 0, 900)).ToStringUtf8();

        Assert.Equal("""{"row":7,"old":900,"@defaults":["item"]}""", newer);
        Assert.Equal("""{"row":7,"old":900,"@defaults":["item"],"@carried":["old"]}""", Resave<Conditional>(newer));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Both_remedies_for_a_possible_rename_work(bool isMessage)
    {
        Assert.Equal(900, Read<KeepsName>(Old, isMessage).Item);
        Assert.Equal(7, Read<DeclaresRemoval>(Old, isMessage).Row);
        Assert.Equal(900, Read<KeepsNameBesideAlias>(Old, isMessage).Item);
        Unreadable<Aliased>(
            Old, isMessage,
            $"$ {Renamed}. If the member was renamed, mark it with [JsonPropertyName(\"old\")], and the computed Old "
            + "with [JsonIgnore].");
    }

    [Fact]
    public void A_member_that_was_moved_into_another_object_is_refused()
    {
        const string Stored = """{"row":1,"pair":{"row":2},"item":900}""";

        Unreadable<Outer>(Stored, isMessage: false, "$ has the unknown member item, and $.pair lacks item.");
        Unreadable<Outer>("""{"row":1,"pair":{"row":2},"note":9}""", isMessage: false, "$ has the unknown member note");
    }

    [Fact]
    public void A_message_is_refused_where_a_checkpoint_keeps_the_rest()
    {
        Unreadable<Cursor[]>($"[{Old}]", isMessage: true, "$[0] has the member old, which Cursor lacks");
        Unreadable<Positional<int>>("""{"row":7}""", isMessage: true, "$ lacks item.");
        Unreadable<Cursor>("""{"$type":"paged","row":7,"page":1}""", isMessage: true, "$ has a derived type");
        Assert.Equal("""{"row":7,"old":900,"@carried":["old"]}""", Resave<Cursor>(Old));
    }

    [Fact]
    public void A_member_can_be_added_after_a_version_has_carried_a_removed_one()
    {
        string carried = Resave<Cursor[]>($"[{Old}]");

        Assert.Equal([new(7)], Read<Optional[]>(carried, isMessage: false));
        Assert.Equal(carried, Resave<Cursor[]>(carried));
        Assert.Equal($"[{Old}]", Resave<KeepsName[]>(carried));
    }

    [Fact]
    public void The_plain_serializer_reads_a_polymorphic_object_with_carried_members()
    {
        string carried = Resave<Known>("""{"$type":"pair","pair":{"row":1,"item":2},"a\"b":3}""");

        Assert.EndsWith(""","@carried":["a\u0022b"]}""", carried, StringComparison.Ordinal);
        Assert.Equal(new WithPair(new(1, 2)), JsonSerializer.Deserialize<Known>(carried, JsonSerializerOptions.Web));
    }

    [Fact]
    public void A_put_replaces_a_value_with_a_renamed_member() => Assert.Equal(
        """{"row":7,"item":900}""",
        StoredValues.Reconcile(new CheckedJson<Pair>(), ByteString.CopyFromUtf8(Old), Write(new Pair(7, 900)))
            .ToStringUtf8());

    [Fact]
    public void An_object_that_would_lose_its_type_is_refused_at_any_depth()
    {
        var paged = new Paged(7, 2);

        Unwritable<Cursor>(paged, "$ has the type Paged");
        Unwritable(new Positional<Cursor>(1, paged), "$.item has the type Paged");
        Unwritable<(int, Cursor)?>((1, paged), "$.item2 has");
        Unwritable(new Dictionary<int, IReadOnlyList<Cursor>> { [5] = [new(1), paged] }, "$.5[1] has");
        Unwritable(ImmutableDictionary<int, Cursor>.Empty.Add(5, paged), "$.5 has");
        Unwritable(new Memory<Cursor>([paged]), "$[0] has");
        Unwritable<Known>(new WithCursor(paged), "$.cursor has");
        Unwritable(new Positional<object>(1, paged), "$.item has");
        Unwritable<object?[]>([null, new List<Paged> { paged }], "$[1] has");
        Unwritable(new Dictionary<string, object> { ["vip"] = true }, "$.vip has the type Boolean");
        Unwritable(new Positional<IEquatable<Cursor>>(1, paged), "$.item");
    }

    [Fact]
    public void A_member_that_does_not_come_back_is_named()
    {
        Unwritable<Counter[]>([new(), new Counter().Increment()], "$[1].count would not come back");
        Unwritable(new Counter { Seen = { 1 } }, "$.seen would not come back");
        Unwritable(new Positional<Stack<int>>(1, new([1, 2])), "$.item[0] comes back");
        Unwritable<Opaque[]>([new() { Cents = 1 }], "$[0].cents would not come back");
        Unwritable(new Basket { Discount = 1 }, "$.discount is not stored");
    }

    [Fact]
    public void What_comes_back_whole_is_accepted()
    {
        Accepted<Known[]>([new(), new WithCursor(new(1))]);
        Accepted(new Counter());
        Accepted(new Populated { Item = { 1 } });
        Accepted(new Conditional(1, 0));
        Accepted(Enumerable.Range(1, 2).Select(row => new Cursor(row)));
        Accepted<object?[]>([null, JsonElement.Parse(Old)]);
        Accepted((ImmutableArray.Create(new Pair(1, 2)), new SortedSet<int> { 1 }, KeyValuePair.Create(1, 2)));

        static void Accepted<T>(T value) =>
            Assert.Equal(Write(value), Write(Read<T>(Write(value).ToStringUtf8(), isMessage: true)));
    }

    private static ByteString Write<T>(T value) => new CheckedJson<T>().Encode(value);

    private static T Read<T>(string json, bool isMessage) => isMessage
        ? (T)new OrchestratorOptions().AddMessage<T>().Messages[0].Read(Encoding.UTF8.GetBytes(json))
        : new CheckedJson<T>().Read(Encoding.UTF8.GetBytes(json));

    private static string Resave<T>(string json) => StoredValues
        .Merge(new CheckedJson<T>(), ByteString.CopyFromUtf8(json), Write(Read<T>(json, isMessage: false)))
        .ToStringUtf8();

    private static void Unreadable<T>(string json, bool isMessage, string why) => Assert.StartsWith(
        why, Assert.ThrowsAny<FormatException>(() => Read<T>(json, isMessage)).Message, StringComparison.Ordinal);

    private static void Unwritable<T>(T value, string why) =>
        Assert.Contains(why, Assert.Throws<JobException>(() => Write(value)).Message, StringComparison.Ordinal);

    private readonly record struct Pair(int Row, int Item);

    private record Cursor(int Row);

    private sealed record Paged(int Row, int Page) : Cursor(Row);

    private sealed record Positional<T>(int Row, T Item);

    private sealed record Optional(int Row, int Item = 1);

    private sealed record KeepsName(int Row, [property: JsonPropertyName("old")] int Item);

    private sealed record Conditional(
        int Row, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int Item);

    private sealed record ConditionalAndOld(
        int Row, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] int Item, int Old);

    private sealed record Outer(int Row, Optional Pair);

    private sealed record KeepsNameBesideAlias(int Row, [property: JsonPropertyName("old")] int Item)
    {
        [JsonIgnore]
        public int Old => Item;
    }

    private sealed record Aliased(int Row, int Item = 0)
    {
        public int Old => Item;
    }

    [JsonDerivedType(typeof(WithPair), "pair")]
    [JsonDerivedType(typeof(WithCursor), 2)]
    private record Known;

    private sealed record WithPair(Pair Pair) : Known;

    private sealed record WithCursor(Cursor Cursor) : Known;

    private sealed record Settable<T>(int Row)
    {
        public T? Item { get; init; }
    }

    private sealed record DeclaresRemoval(int Row)
    {
        public int Item { get; init; }

        [JsonIgnore]
        public int Old { get; }
    }

    private sealed class Populated
    {
        [JsonObjectCreationHandling(JsonObjectCreationHandling.Populate)]
        public List<int> Item { get; } = [];
    }

    private sealed class Counter
    {
        public int Count { get; private set; }

        public List<int> Seen { get; } = [];

        public Cursor Computed => new Paged(Count, 1);

        public Counter Increment() => new() { Count = Count + 1 };
    }

    private sealed class Opaque
    {
        internal int Cents { get; init; }
    }

    private sealed class Basket : List<int>
    {
        public int Discount { get; init; }
    }
}
