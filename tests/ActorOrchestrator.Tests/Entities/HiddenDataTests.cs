using System.Collections.Immutable;
using System.Text;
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
        AssertRefused(new SortedSet<int>(Comparer<int>.Create((a, b) => b - a)), "its comparer");
        AssertRefused(new Box<Hidden[]>([new(1) { Paid = 1 }]), "$.item[0] loses Paid");
        AssertRefused(new Box<StringBuilder>(new("text")), "$.item loses its text");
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

    private sealed record Hidden(int Number)
    {
        internal int Paid { get; set; }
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
