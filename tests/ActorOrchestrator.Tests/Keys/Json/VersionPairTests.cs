using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;
using Xunit.Abstractions;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>
/// Goal: two versions of a type change one state in turns. Each value is kept, or the step is refused, and the changes
/// that the manual recommends are refused only where a handler's change is ambiguous.
/// Method: the types of <see cref="One"/> and <see cref="Two"/>, nested at random, beside a tree of <see cref="Node"/>.
/// </summary>
public sealed class VersionPairTests(ITestOutputHelper output)
{
    private static readonly string[] Amounts = ["300", "2.5", "0"];

    private static readonly Layer[] Containers =
    [
        new(typeof(One.InList<>)), new(typeof(One.InList<>)), new(typeof(One.InDictionary<>)),
        new(typeof(One.InUnion<>)), new(typeof(One.InHierarchy<>)),
    ];

    private static readonly Layer[] Additions =
    [
        new(typeof(One.Added<>), typeof(Two.Added<>), [], Amounts),
        new(typeof(One.AddedWithId<>), typeof(Two.AddedWithId<>), [], Amounts),
    ];

    private static readonly Layer KeptName = Changed(typeof(Two.KeptName.Changed<>), Amounts);
    private static readonly Layer Removal = Changed(typeof(Two.Removed.Changed<>), []);

    private static readonly Layer[] Careless =
    [
        Changed(typeof(Two.Renamed.Changed<>), Amounts), Changed(typeof(Two.Moved.Changed<>), Amounts),
        Changed(typeof(Two.Narrowed.Changed<>), Amounts), Changed(typeof(Two.Text.Changed<>), ["01234", "7"]),
    ];

    private int _done;
    private int _refused;
    private int _ambiguous;

    [Fact]
    public void Every_value_is_kept_or_the_step_is_refused_and_recommended_changes_are_not_refused_needlessly()
    {
        Seeds.ForEach(300, seed => TakeTurns(new Random(seed)));

        string counts = $"{_done} steps done, {_refused} refused, {_ambiguous} of them ambiguous recommended changes";
        output.WriteLine(counts);
        Assert.True(Seeds.AreChosen || (_done > 5_000 && _refused > 500 && _ambiguous > 50), counts);
    }

    private static Layer Changed(Type second, string[] amounts) =>
        new(typeof(One.Changed<>), second, ["300", "1234567.89"], amounts);

    private static Version VersionOf(Layer[] layers, int number)
    {
        Type type = Enumerable.Reverse(layers).Aggregate(
            typeof(One.Leaf), (inner, layer) => (number == 0 ? layer.First : layer.Second).MakeGenericType(inner));
        return (Version)Activator.CreateInstance(typeof(Version<>).MakeGenericType(type))!;
    }

    private static void AssertSame(Node model, Node read)
    {
        Assert.Equal(
            (model.Number, read.Extra is null ? null : model.Extra, model.IsSecondCase, model.Children.Count),
            (read.Number, read.Extra, read.IsSecondCase, read.Children.Count));
        foreach ((Node expected, Node actual) in model.Children.Zip(read.Children))
        {
            AssertSame(expected, actual);
        }
    }

    private void TakeTurns(Random random)
    {
        // The manual does not recommend to add and to remove in one deploy, which the old version takes for a rename.
        Layer[][] deploys =
            [[.. Additions, KeptName], Additions, [Removal, KeptName], [.. Additions, Removal, .. Careless]];
        int deploy = random.Next(deploys.Length);
        bool isRecommended = deploy < deploys.Length - 1;
        Layer[] layers =
        [
            .. Enumerable.Range(0, random.Next(1, 5))
                .Select(_ => random.GetItems(random.Next(2) == 0 ? Containers : deploys[deploy], 1)[0]),
        ];
        Version[] versions = [VersionOf(layers, 0), VersionOf(layers, 1)];
        var handler = new Handler(random, layers, hasLookalikes: random.Next(3) == 0);
        Node model = handler.Create(depth: 0, version: 0);
        ByteString stored = versions[0].Write(model, stored: null);
        for (int turn = 0; turn < 30; turn++)
        {
            int version = random.Next(2);
            try
            {
                AssertSame(model, versions[version].Read(stored));
                Node changed = handler.Change(model.Copy(), version);
                stored = versions[version].Write(changed, stored);
                model = changed;
                _done++;
            }
            catch (FormatException refusal)
            {
                bool isAmbiguous = refusal is UnknownMemberException && version == 0 && handler.WasAmbiguous;
                Assert.False(isRecommended && !isAmbiguous, $"{refusal.Message} {stored.ToStringUtf8()}");
                _ambiguous += isRecommended ? 1 : 0;
                _refused++;
            }
        }
    }

    /// <param name="FirstValues">What the first version may assign to <see cref="Node.Extra"/>.</param>
    private sealed record Layer(Type First, Type Second, string[] FirstValues, string[] SecondValues)
    {
        public Layer(Type both)
            : this(both, both, [], [])
        {
        }

        public bool IsList => First == typeof(One.InList<>);

        public bool HasMany => IsList || First == typeof(One.InDictionary<>);

        public bool HasCases => First == typeof(One.InUnion<>) || First == typeof(One.InHierarchy<>);
    }

    /// <summary>Changes the model as the code of one version could.</summary>
    /// <param name="hasLookalikes">Whether objects often differ only in what the first version lacks.</param>
    private sealed class Handler(Random random, Layer[] layers, bool hasLookalikes)
    {
        private int _last;

        /// <summary>Whether the JSON of the last change could also be that of another one.</summary>
        public bool WasAmbiguous { get; private set; }

        public Node Create(int depth, int version)
        {
            Layer? layer = layers.ElementAtOrDefault(depth);
            int children = layer is null ? 0 : 1;
            return new Node
            {
                Id = ++_last,
                Number = NextNumber(),
                Extra = NextExtra(layer, version) ?? "0",
                Children =
                [
                    .. Enumerable.Range(0, layer is { HasMany: true } ? 2 : children)
                        .Select(_ => Create(depth + 1, version)),
                ],
            };
        }

        public Node Change(Node root, int version)
        {
            int changes = hasLookalikes ? 1 : random.Next(1, 3);
            WasAmbiguous = hasLookalikes || changes > 1;
            for (int change = 0; change < changes; change++)
            {
                ChangeWithin(root, depth: 0, version);
            }

            if (version == 1)
            {
                DropRemoved(root, depth: 0);
            }

            return root;
        }

        private void ChangeWithin(Node node, int depth, int version)
        {
            Layer? layer = layers.ElementAtOrDefault(depth);
            if (node.Children.Count > 0 && random.Next(3) > 0)
            {
                bool hasIds = layers.ElementAtOrDefault(depth + 1)?.First == typeof(One.AddedWithId<>);
                WasAmbiguous |= layer!.IsList && !hasIds;
                ChangeWithin(node.Children[random.Next(node.Children.Count)], depth + 1, version);
            }
            else if (layer is { HasMany: true } && random.Next(4) > 0)
            {
                ChangeElements(node.Children, depth + 1, version);
            }
            else if (layer is { HasCases: true } && random.Next(2) == 0)
            {
                node.IsSecondCase = !node.IsSecondCase;
            }
            else
            {
                node.Number = NextNumber();
                node.Extra = NextExtra(layer, version) ?? node.Extra;
            }
        }

        private void ChangeElements(List<Node> elements, int depth, int version)
        {
            switch (elements.Count == 0 ? 0 : random.Next(3))
            {
                case 0:
                    elements.Insert(random.Next(elements.Count + 1), Create(depth, version));
                    break;
                case 1:
                    elements.RemoveAt(random.Next(elements.Count));
                    break;

                // No codec can notice that two elements which look the same have changed places.
                case 2 when elements[0].Number != elements[^1].Number:
                    elements.Reverse();
                    break;
            }
        }

        private void DropRemoved(Node node, int depth)
        {
            if (layers.ElementAtOrDefault(depth) == Removal)
            {
                node.Extra = "0";
            }

            node.Children.ForEach(child => DropRemoved(child, depth + 1));
        }

        private int NextNumber() => hasLookalikes ? random.Next(2) : ++_last;

        private string? NextExtra(Layer? layer, int version) =>
            (version == 0 ? layer?.FirstValues : layer?.SecondValues) is [_, ..] values
                ? random.GetItems(values, 1)[0]
                : null;
    }

    private abstract class Version
    {
        public abstract Node Read(ByteString stored);

        public abstract ByteString Write(Node model, ByteString? stored);
    }

    private sealed class Version<T> : Version
        where T : IVersion<T>
    {
        private readonly ICodec<T> _codec = new EntityOptions<T>().Codec;

        public override Node Read(ByteString stored)
        {
            try
            {
                return _codec.Read(stored.Span).ToNode();
            }
            catch (System.Text.Json.JsonException fault)
            {
                throw new FormatException(fault.Message, fault);
            }
        }

        public override ByteString Write(Node model, ByteString? stored) =>
            StoredValues.Merge(_codec, stored, _codec.Encode(T.From(model)));
    }
}
