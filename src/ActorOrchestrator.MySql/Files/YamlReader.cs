using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ActorOrchestrator.MySql.Files;

/// <summary>Reads the YAML of source, task and feed files, and of etcd's configuration. Pure.</summary>
/// <remarks>
/// <para>It takes anchors, aliases and merge keys, which DM's files use. It refuses what YAML would drop in silence:
/// <c>!Winter</c> is a tag and <c>&amp;Winter</c> an anchor, each of an empty value. Its messages repeat neither, since
/// they may be passwords.</para>
/// <para>Aliases can make a short text endless, so the limits count what they repeat. Whoever walks the result can
/// do so by recursion, and can copy it.</para>
/// </remarks>
internal sealed partial class YamlReader
{
    /// <summary>The files have five levels.</summary>
    private const int MaxDepth = 20;

    /// <summary>A list of 50,000 tables fits.</summary>
    private const int MaxValues = 200_000;

    private const string CoreTags = "tag:yaml.org,2002:";
    private const string UseQuotes = "Put a value that begins with !, & or * in single quotes.";

    private readonly Dictionary<AnchorName, Anchor> _anchors = [];
    private readonly List<Anchor> _emptyAnchors = [];
    private readonly string _text;
    private readonly int _maxCharacters;
    private readonly bool _asEtcd;
    private readonly Parser _parser;
    private long _values;
    private long _characters;
    private int _deepest;

    private YamlReader(string text, int maxCharacters, bool asEtcd) =>
        (_text, _maxCharacters, _asEtcd, _parser) = (text, maxCharacters, asEtcd, new Parser(new StringReader(text)));

    /// <summary>Behind a key: a comment that does not look like one, since no blank follows its sign.</summary>
    [GeneratedRegex(@"\G[ \t]*:[ \t]+#(?![ \t]+\S)", RegexOptions.None, 1_000)]
    private static partial Regex TightComment { get; }

    /// <param name="text">One document, which is a mapping.</param>
    /// <param name="maxCharacters">The limit of all names and values together.</param>
    /// <param name="asEtcd">Whether the document may be empty, and the last of two equal keys counts.</param>
    /// <exception cref="YamlFormatException">It is something else.</exception>
    public static YamlMapping Read(string text, int maxCharacters, bool asEtcd = false)
    {
        var reader = new YamlReader(text, maxCharacters, asEtcd);
        try
        {
            return reader.ReadDocument();
        }
        catch (YamlException wrong)
        {
            throw reader.Invalid(PlaceOf(wrong.Start), wrong.Message);
        }
        catch (InvalidOperationException)
        {
            // The library throws this for some brackets that are never closed.
            throw reader.Invalid(PlaceOf(reader._parser.Current?.Start ?? Mark.Empty), "A bracket is not closed");
        }
    }

    private static TextPlace PlaceOf(Mark mark) => new((int)mark.Line, (int)mark.Column);

    private static bool IsKnown(TagName tag) => tag.IsEmpty
        || (tag.Value.StartsWith(CoreTags, StringComparison.Ordinal) && tag.Value[CoreTags.Length..]
            is "str" or "int" or "float" or "bool" or "null" or "timestamp" or "seq" or "map" or "merge");

    /// <summary>The mappings that <c>&lt;&lt;</c> names; null if the value is anything else.</summary>
    private static YamlMapping[]? Merged(YamlNode value) => value switch
    {
        YamlMapping one => [one],
        YamlList { Items: [_, ..] all } when all.All(one => one is YamlMapping) => [.. all.Cast<YamlMapping>()],
        _ => null,
    };

    private YamlFormatException Invalid(TextPlace place, string why)
    {
        // People cannot see these characters, and the parser names another line.
        int odd = Array.FindIndex(
            _text.Split('\n'),
            line => line.TrimStart(' ').StartsWith('\t') || line.Contains('\u00A0', StringComparison.Ordinal));
        string fix = "Check indentation, quotes and brackets there and in the line before.";
        if (odd >= 0)
        {
            fix = $"Line {odd + 1} has a tab or a no-break space; write ordinary spaces.";
        }
        else if (SecretReferences.AreIn(_text))
        {
            fix += " Inside of braces or brackets, ${…} needs quotes.";
        }

        return new YamlFormatException(place, $"is not valid YAML: {why.TrimEnd('.')}.", fix);
    }

    private YamlMapping ReadDocument()
    {
        _parser.Consume<StreamStart>();
        List<YamlNode> documents = [];
        while (_parser.TryConsume<DocumentStart>(out _))
        {
            documents.Add(ReadNode(depth: 0));
            _parser.Consume<DocumentEnd>();
        }

        if (_emptyAnchors.Find(anchor => !anchor.IsUsed) is { } lost)
        {
            throw new YamlFormatException(lost.Node.Place, "has an anchor (&) without a value.", UseQuotes);
        }

        if (_asEtcd && documents.TrueForAll(one => one is YamlScalar { Text: "" }))
        {
            return new YamlMapping(default, []);
        }

        if (documents is not [YamlMapping root, ..] || documents.Skip(1).Any(one => one is not YamlScalar { Text: "" }))
        {
            throw new YamlFormatException(
                default, "is not a single mapping of fields.",
                "Write each field as name: value, and no second document after ---.");
        }

        return root;
    }

    private YamlNode ReadNode(int depth)
    {
        ParsingEvent next = _parser.Consume<ParsingEvent>();
        TextPlace place = PlaceOf(next.Start);
        if (next is AnchorAlias alias)
        {
            return Repeat(alias, place, depth);
        }

        var start = (NodeEvent)next;
        if (!IsKnown(start.Tag))
        {
            throw new YamlFormatException(place, "has a tag (!), which is not read.", UseQuotes);
        }

        (long values, long characters, int deepest) = (_values, _characters, _deepest);
        _deepest = 0;
        Count(place, 1, (start as Scalar)?.Value.Length ?? 0, depth);
        YamlNode node = start switch
        {
            Scalar scalar => ScalarOf(scalar, place),
            SequenceStart => ReadList(place, depth),
            _ => ReadMapping(place, depth),
        };
        if (!start.Anchor.IsEmpty)
        {
            var anchor = new Anchor(node, _values - values, _characters - characters, _deepest - depth);
            _anchors[start.Anchor] = anchor;
            if (node is YamlScalar { IsPlain: true, Text: "" })
            {
                _emptyAnchors.Add(anchor);
            }
        }

        _deepest = Math.Max(_deepest, deepest);
        return node;
    }

    private static YamlScalar ScalarOf(Scalar scalar, TextPlace place)
    {
        bool isText = scalar.Value is not "" && scalar.Tag == $"{CoreTags}str";
        bool isPlain = scalar.Style is ScalarStyle.Plain && !isText;
        return new YamlScalar(place, scalar.Value, isPlain)
        {
            MayHideText = (isPlain && scalar.Value is "~")
                || scalar is { Style: ScalarStyle.Literal or ScalarStyle.Folded, Value: "" },
        };
    }

    private YamlNode Repeat(AnchorAlias alias, TextPlace place, int depth)
    {
        if (!_anchors.TryGetValue(alias.Value, out Anchor? anchor))
        {
            throw new YamlFormatException(
                place, "has an alias (*) whose anchor is not fully defined before it.",
                $"Define the anchor on an earlier value. {UseQuotes}");
        }

        anchor.IsUsed = true;
        Count(place, anchor.Values, anchor.Characters, depth + anchor.Height);
        return anchor.Node;
    }

    private YamlList ReadList(TextPlace place, int depth)
    {
        ImmutableArray<YamlNode>.Builder items = ImmutableArray.CreateBuilder<YamlNode>();
        while (!_parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(ReadNode(depth + 1));
        }

        return new YamlList(place, items.DrainToImmutable());
    }

    private YamlMapping ReadMapping(TextPlace place, int depth)
    {
        HashSet<string> names = new(StringComparer.Ordinal);
        OrderedDictionary<string, YamlField> own = new(StringComparer.Ordinal);
        List<YamlField> merged = [];
        while (!_parser.TryConsume<MappingEnd>(out _))
        {
            if (!_parser.Accept<Scalar>(out Scalar? key))
            {
                throw new YamlFormatException(
                    PlaceOf(_parser.Current!.Start), "is a field name, but not a string.",
                    "Write the name itself before the colon.");
            }

            var name = (YamlScalar)ReadNode(depth + 1);
            if (!names.Add(name.Text) && !_asEtcd)
            {
                throw new YamlFormatException(
                    name.Place, $"is not valid YAML: Duplicate key '{name.Text}'.", "Keep one of them.");
            }

            YamlNode value = ReadNode(depth + 1);
            if (value is YamlScalar { IsPlain: true, Text: "" } empty
                && TightComment.IsMatch(_text, (int)key.End.Index))
            {
                value = empty with { MayHideText = true };
            }

            if (name is { IsPlain: true, Text: "<<" } && Merged(value) is { } others)
            {
                merged.AddRange(others.SelectMany(other => other.Fields));
            }
            else
            {
                own[name.Text] = new YamlField(name.Place, name.Text, value);
            }
        }

        return new YamlMapping(
            place, [.. own.Values.Concat(merged).DistinctBy(one => one.Name, StringComparer.Ordinal)]);
    }

    private void Count(TextPlace place, long values, long characters, int depth)
    {
        (_values, _characters, _deepest) = (_values + values, _characters + characters, Math.Max(_deepest, depth));
        if (depth > MaxDepth)
        {
            throw new YamlFormatException(place, "is nested too deeply.", $"The limit is {MaxDepth} levels.");
        }

        if (_values > MaxValues || _characters > _maxCharacters)
        {
            string limit = _values > MaxValues ? $"{MaxValues} values" : $"{_maxCharacters} characters";
            throw new YamlFormatException(
                place, $"has more than {limit}, counting those that aliases repeat.",
                "Use fewer values or fewer aliases.");
        }
    }

    /// <summary>A named value, and what each alias of it adds to the document.</summary>
    private sealed record Anchor(YamlNode Node, long Values, long Characters, int Height)
    {
        public bool IsUsed { get; set; }
    }
}
