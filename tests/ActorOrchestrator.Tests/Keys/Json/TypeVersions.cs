using System.Globalization;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>One object of a state, without any type or JSON.</summary>
internal sealed class Node
{
    public int Id { get; init; }

    public int Number { get; set; }

    /// <summary>The member that differs between two versions. Null in what a version without it has read.</summary>
    public string? Extra { get; set; }

    public bool IsSecondCase { get; set; }

    public List<Node> Children { get; init; } = [];

    public decimal Amount => decimal.Parse(Extra!, CultureInfo.InvariantCulture);

    public static Node Of<T>(int number, object? extra, params IEnumerable<T> children)
        where T : IVersion<T> => new()
        {
            Number = number,
            Extra = extra is null ? null : Convert.ToString(extra, CultureInfo.InvariantCulture),
            Children = [.. children.Select(child => child.ToNode())],
        };

    public Node Copy(int? id = null, bool? isSecondCase = null) => new()
    {
        Id = id ?? Id,
        Number = Number,
        Extra = Extra,
        IsSecondCase = isSecondCase ?? IsSecondCase,
        Children = Children.ConvertAll(child => child.Copy()),
    };

    public T Inner<T>()
        where T : IVersion<T> => T.From(Children[0]);
}

internal interface IVersion<out TSelf>
    where TSelf : IVersion<TSelf>
{
    static abstract TSelf From(Node node);

    Node ToNode();
}

/// <summary>Types that both versions of a program have, and the first versions of those that change.</summary>
internal static class One
{
    internal sealed record Leaf(int Number) : IVersion<Leaf>
    {
        public static Leaf From(Node node) => new(node.Number);

        public Node ToNode() => Node.Of<Leaf>(Number, extra: null);
    }

    internal sealed record InList<T>(int Number, List<T> Items) : IVersion<InList<T>>
        where T : IVersion<T>
    {
        public static InList<T> From(Node node) => new(node.Number, node.Children.ConvertAll(T.From));

        public Node ToNode() => Node.Of(Number, extra: null, Items);
    }

    internal sealed record InDictionary<T>(int Number, OrderedDictionary<int, T> Items) : IVersion<InDictionary<T>>
        where T : IVersion<T>
    {
        public static InDictionary<T> From(Node node) =>
            new(node.Number, new(node.Children.ToDictionary(child => child.Id, T.From)));

        public Node ToNode() => Node.Of(Number, extra: null, Items.Values);
    }

    internal sealed record Left<T>(T Inner);

    internal sealed record Right<T>(T Inner);

    internal union Either<T>(Left<T>, Right<T>);

    internal sealed record InUnion<T>(int Number, Either<T> Item) : IVersion<InUnion<T>>
        where T : IVersion<T>
    {
        public static InUnion<T> From(Node node) =>
            new(node.Number, node.IsSecondCase ? new Right<T>(node.Inner<T>()) : new Left<T>(node.Inner<T>()));

        public Node ToNode() => Item switch
        {
            Left<T> left => Node.Of(Number, extra: null, left.Inner),
            Right<T> right => Node.Of(Number, extra: null, right.Inner).Copy(isSecondCase: true),
        };
    }

    internal closed record Step<T>(T Inner);

    internal sealed record Open<T>(T Inner) : Step<T>(Inner);

    internal sealed record Done<T>(T Inner) : Step<T>(Inner);

    internal sealed record InHierarchy<T>(int Number, Step<T> Item) : IVersion<InHierarchy<T>>
        where T : IVersion<T>
    {
        public static InHierarchy<T> From(Node node) =>
            new(node.Number, node.IsSecondCase ? new Done<T>(node.Inner<T>()) : new Open<T>(node.Inner<T>()));

        public Node ToNode() => Node.Of(Number, extra: null, Item.Inner).Copy(isSecondCase: Item is Done<T>);
    }

    internal sealed record Added<T>(int Number, T Inner) : IVersion<Added<T>>
        where T : IVersion<T>
    {
        public static Added<T> From(Node node) => new(node.Number, node.Inner<T>());

        public Node ToNode() => Node.Of(Number, extra: null, Inner);
    }

    internal sealed record AddedWithId<T>(int Id, int Number, T Inner) : IVersion<AddedWithId<T>>
        where T : IVersion<T>
    {
        public static AddedWithId<T> From(Node node) => new(node.Id, node.Number, node.Inner<T>());

        public Node ToNode() => Node.Of(Number, extra: null, Inner);
    }

    /// <summary>Each class of <see cref="Two"/> that has no first version of its own has changed this one.</summary>
    internal sealed record Changed<T>(int Number, T Inner, Part Part, decimal Extra = 0) : IVersion<Changed<T>>
        where T : IVersion<T>
    {
        public static Changed<T> From(Node node) => new(node.Number, node.Inner<T>(), new(), node.Amount);

        public Node ToNode() => Node.Of(Number, Extra, Inner);
    }

    internal sealed record Part;
}

/// <summary>The second versions. A union stores the name of its case, so each has the name of its first version.
/// </summary>
internal static class Two
{
    internal sealed record Added<T>(int Number, T Inner, decimal Extra = 0) : IVersion<Added<T>>
        where T : IVersion<T>
    {
        public static Added<T> From(Node node) => new(node.Number, node.Inner<T>(), node.Amount);

        public Node ToNode() => Node.Of(Number, Extra, Inner);
    }

    internal sealed record AddedWithId<T>(int Id, int Number, T Inner, decimal? Extra) : IVersion<AddedWithId<T>>
        where T : IVersion<T>
    {
        public static AddedWithId<T> From(Node node) => new(node.Id, node.Number, node.Inner<T>(), node.Amount);

        public Node ToNode() => Node.Of(Number, Extra ?? 0, Inner);
    }

    internal static class KeptName
    {
        internal sealed record Changed<T>(
            int Number, T Inner, One.Part Part, [property: JsonPropertyName("extra")] decimal Cents = 0)
            : IVersion<Changed<T>>
            where T : IVersion<T>
        {
            public static Changed<T> From(Node node) => new(node.Number, node.Inner<T>(), new(), node.Amount);

            public Node ToNode() => Node.Of(Number, Cents, Inner);
        }
    }

    internal static class Removed
    {
        internal sealed record Changed<T>(int Number, T Inner, One.Part Part) : IVersion<Changed<T>>
            where T : IVersion<T>
        {
            [JsonIgnore]
            public object? Extra { get; }

            public static Changed<T> From(Node node) => new(node.Number, node.Inner<T>(), new());

            public Node ToNode() => Node.Of(Number, extra: null, Inner);
        }
    }

    internal static class Renamed
    {
        internal sealed record Changed<T>(int Number, T Inner, One.Part Part, decimal Cents = 0) : IVersion<Changed<T>>
            where T : IVersion<T>
        {
            public static Changed<T> From(Node node) => new(node.Number, node.Inner<T>(), new(), node.Amount);

            public Node ToNode() => Node.Of(Number, Cents, Inner);
        }
    }

    internal static class Moved
    {
        internal sealed record Changed<T>(int Number, T Inner, Part Part) : IVersion<Changed<T>>
            where T : IVersion<T>
        {
            public static Changed<T> From(Node node) => new(node.Number, node.Inner<T>(), new(node.Amount));

            public Node ToNode() => Node.Of(Number, Part.Cents, Inner);
        }

        internal sealed record Part(decimal Cents = 0);
    }

    internal static class Narrowed
    {
        internal sealed record Changed<T>(int Number, T Inner, One.Part Part, float Extra = 0) : IVersion<Changed<T>>
            where T : IVersion<T>
        {
            public static Changed<T> From(Node node) => new(node.Number, node.Inner<T>(), new(), (float)node.Amount);

            public Node ToNode() => Node.Of(Number, Extra, Inner);
        }
    }

    internal static class Text
    {
        internal sealed record Changed<T>(int Number, T Inner, One.Part Part, string Extra = "0") : IVersion<Changed<T>>
            where T : IVersion<T>
        {
            public static Changed<T> From(Node node) => new(node.Number, node.Inner<T>(), new(), node.Extra!);

            public Node ToNode() => Node.Of(Number, Extra, Inner);
        }
    }
}
