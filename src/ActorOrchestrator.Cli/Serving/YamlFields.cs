using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>The value of a key in YAML.</summary>
/// <param name="Line">Of its key.</param>
/// <param name="Text">A scalar, or the items of a list with commas between them. Empty for null and mappings.</param>
/// <param name="Fields">Those of a mapping; null for anything else.</param>
internal sealed record YamlField(long Line, string Text, OrderedDictionary<string, YamlField>? Fields = null);

/// <summary>Reads YAML as etcd does: with aliases and merge keys, and the last of two equal keys counts. Pure.
/// </summary>
internal sealed class YamlFields
{
    // etcd's files have sections, and nothing below them.
    private const int DepthMax = 8;

    // Aliases can make a list far longer than its file.
    private const int ListCharactersMax = 64 << 10;

    private readonly Dictionary<AnchorName, YamlField> _anchors = [];
    private readonly Parser _parser;

    private YamlFields(string text) => _parser = new Parser(new StringReader(text));

    /// <summary>The fields of the first document; none if it is empty.</summary>
    /// <exception cref="FormatException">It is no mapping; the message has the line.</exception>
    public static OrderedDictionary<string, YamlField> Parse(string text)
    {
        var reader = new YamlFields(text);
        try
        {
            reader._parser.Consume<StreamStart>();
            YamlField root = reader._parser.TryConsume<DocumentStart>(out _) ? reader.Read(depth: 0) : new(1, "");
            return root.Text is "" ? root.Fields ?? [] : throw Wrong(root.Line, "Write each setting as name: value");
        }
        catch (YamlException wrong)
        {
            throw Wrong(wrong.Start.Line, wrong.Message);
        }
        catch (InvalidOperationException)
        {
            // The library says so of a bracket that is never closed.
            throw Wrong(reader._parser.Current?.Start.Line ?? 1, "It is not YAML from here on: close each bracket");
        }
    }

    private static FormatException Wrong(long line, string why) => new($"line {line}: {why.TrimEnd('.')}.");

    private YamlField Read(int depth)
    {
        ParsingEvent start = _parser.Consume<ParsingEvent>();
        long line = start.Start.Line;
        YamlField field = start switch
        {
            _ when depth > DepthMax => throw Wrong(line, "It is nested too deeply"),
            AnchorAlias alias =>
                _anchors.GetValueOrDefault(alias.Value) ?? throw Wrong(line, $"There is no anchor {alias.Value}"),
            Scalar { Style: ScalarStyle.Plain, Value: "~" or "null" or "Null" or "NULL" } => new(line, ""),
            Scalar scalar => new(line, scalar.Value.Trim()),
            SequenceStart => new(line, ReadList(line, depth)),
            _ => new(line, "", ReadMapping(depth)),
        };
        if (start is YamlDotNet.Core.Events.NodeEvent { Anchor.IsEmpty: false } named)
        {
            _anchors[named.Anchor] = field;
        }

        return field;
    }

    private string ReadList(long line, int depth)
    {
        List<string> items = [];
        for (int characters = 0; !_parser.TryConsume<SequenceEnd>(out _);)
        {
            YamlField item = Read(depth + 1);
            characters += item.Text.Length + 1;
            if (item.Fields is not null || characters > ListCharactersMax)
            {
                throw Wrong(line, $"A list may have only plain values, and {ListCharactersMax} characters");
            }

            items.Add(item.Text);
        }

        return string.Join(',', items);
    }

    private OrderedDictionary<string, YamlField> ReadMapping(int depth)
    {
        OrderedDictionary<string, YamlField> fields = new(StringComparer.Ordinal);
        while (!_parser.TryConsume<MappingEnd>(out _))
        {
            Scalar key = _parser.Consume<Scalar>();
            YamlField value = Read(depth + 1);
            if (key.Value is "<<" && value.Fields is { } merged)
            {
                foreach ((string name, YamlField field) in merged)
                {
                    fields.TryAdd(name, field);
                }
            }
            else
            {
                fields[key.Value] = value with { Line = key.Start.Line };
            }
        }

        return fields;
    }
}
