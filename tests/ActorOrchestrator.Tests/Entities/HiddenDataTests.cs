using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: a state is refused if the next command would get less of it, and only then.
/// Method: the default codec of entities encodes states.
/// </summary>
public sealed class HiddenDataTests
{
    [Fact]
    public void Comparers_hidden_properties_and_builders_are_refused_with_their_paths()
    {
        AssertRefused(new Box<ISet<string>>(new HashSet<string>(StringComparer.OrdinalIgnoreCase)), "$.item loses its");
        AssertRefused(ImmutableDictionary.Create<string, int>(StringComparer.OrdinalIgnoreCase), "its comparer");
        AssertRefused<IReadOnlyDictionary<string, int>>(
            new Dictionary<string, int>(StringComparer.OrdinalIgnoreCase).AsReadOnly(), "its comparer");
        AssertRefused<IEnumerable<string>>(
            new HashSet<string>(StringComparer.OrdinalIgnoreCase).AsReadOnly(), "its comparer");
        AssertRefused(new SortedSet<int>(Comparer<int>.Create((a, b) => b - a)), "its comparer");
        AssertRefused(new Box<Hidden[]>([new(1) { Paid = 1 }]), "$.item[0].paid would not come back");
        AssertRefused(new Box<StringBuilder>(new("text")), "$.item comes back with another value");
    }

    [Fact]
    public void A_refusal_names_the_member_and_what_to_write()
    {
        AssertRefused(new Show().Book(7), "$._taken would not come back. To store it, mark Seats._taken with "
            + "[JsonInclude] and remove readonly. If it is only a cache, mark it with [JsonIgnore].");
        AssertRefused(
            new Box<IDictionary<int, int>>(new SortedDictionary<int, int>()),
            "Declare it as SortedDictionary<Int32, Int32> instead of IDictionary<Int32, Int32>.");
        AssertRefused(new Box<ICollection<int>>(new HashSet<int>()), "Declare it as HashSet<Int32>");
        AssertRefused(new Box<Money>(new(5)), "mark Money.Cents with [JsonInclude] and give it an init accessor");
        AssertRefused(new Box<Scores[]>([new([1]), new([])]), "$.item[1].mean cannot be written: Sequence contains no");
        AssertRefused(new Box<double>(double.NaN), "$.item cannot be written");
        AssertRefused(new Box<ImmutableArray<int>>(default), "$.item cannot be written");
        AssertRefused(new Box<string>("a😀"[..2]), "$.item has half of a surrogate pair");
    }

    [Fact]
    public void Private_fields_that_come_back_by_themselves_need_no_mark()
    {
        var order = new Order([new(), new()]);

        Assert.Equal(2, RoundTrip(order).Total);
        Assert.Equal(0, RoundTrip(new Show()).Sold);
    }

    [Fact]
    public void A_converter_decides_what_is_kept_but_a_private_setter_does_not_hide_behind_it()
    {
        var noon = new DateTime(2030, 1, 2, 12, 0, 0, DateTimeKind.Unspecified);

        Assert.Equal(noon.Date, RoundTrip(new Dated { Day = noon }).Day);
        AssertRefused(new Dated().Close(noon), "$.closed would not come back");
    }

    [Fact]
    public void Default_and_restored_comparers_and_marked_properties_are_kept()
    {
        Marked marked = RoundTrip(new Marked { Names = { "A" }, Paid = 1, Cache = 2 });

        Assert.Equal((false, 1, 0), (marked.Names.Add("a"), marked.Paid, marked.Cache));
        Assert.Equal(["a"], RoundTrip(new HashSet<string>(["a"], StringComparer.Ordinal)));
        Assert.Equal([1, 2], RoundTrip<IEnumerable<int>>(new SortedSet<int>([2, 1])));
    }

    private static T RoundTrip<T>(T state)
    {
        ICodec<T> codec = new EntityOptions<T>().Codec;
        return codec.Read(codec.Encode(state).Span);
    }

    private static void AssertRefused<T>(T state, string text) =>
        Assert.Contains(text, Assert.Throws<JobException>(() => RoundTrip(state)).Message, StringComparison.Ordinal);

    private sealed record Box<T>(T Item);

    private sealed record Scores(int[] All)
    {
        public double Mean => All.Average();
    }

    private readonly struct Money(long cents)
    {
        public long Cents { get; } = cents;
    }

    private sealed record Hidden(int Number)
    {
        internal int Paid { get; set; }
    }

    private abstract class Seats
    {
        private readonly HashSet<int> _taken = [];

        public int Sold { get; set; }

        protected void Take(int seat) => Sold += _taken.Add(seat) ? 1 : 0;
    }

    private sealed class Show : Seats
    {
        public Show Book(int seat)
        {
            Take(seat);
            return this;
        }
    }

    // It has a lock, a cache behind a stored getter, a callback, and children that point back to it.
    private sealed class Order
    {
        private readonly Lock _lock = new();
        private readonly Func<int> _count;
        private int? _total;

        public Order(List<Line> lines)
        {
            Lines = lines;
            _count = () => Lines.Count(line => line.IsIn(this));
            lines.ForEach(line => line.AttachTo(this));
        }

        public List<Line> Lines { get; }

        public int Total
        {
            get
            {
                lock (_lock)
                {
                    return _total ??= _count();
                }
            }
        }
    }

    private sealed class Line
    {
        private Order? _order;

        public int Cents { get; init; }

        public void AttachTo(Order order) => _order = order;

        public bool IsIn(Order order) => _order == order;
    }

    private sealed class Dated
    {
        [JsonConverter(typeof(DayConverter))]
        public DateTime Day { get; init; }

        [JsonConverter(typeof(DayConverter))]
        public DateTime Closed { get; private set; }

        public Dated Close(DateTime time)
        {
            Closed = time;
            return this;
        }
    }

    private sealed class DayConverter : JsonConverter<DateTime>
    {
        public override DateTime Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            reader.GetDateTime();

        public override void Write(Utf8JsonWriter writer, DateTime value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.Date);
    }

    private sealed class Marked
    {
        [JsonObjectCreationHandling(JsonObjectCreationHandling.Populate)]
        public HashSet<string> Names { get; } = new(StringComparer.OrdinalIgnoreCase);

        [JsonInclude]
        internal int Paid { get; set; }

        [JsonIgnore]
        internal int Cache { get; set; }
    }
}
