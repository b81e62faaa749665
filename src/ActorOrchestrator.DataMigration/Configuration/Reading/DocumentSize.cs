using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Looks at a document before it is loaded: aliases can make a short text endless, and levels are read by
/// recursion, whose end is that of the process.</summary>
internal sealed class DocumentSize
{
    private readonly Dictionary<string, long> _anchors = new(StringComparer.Ordinal);
    private readonly Stack<Level> _levels = new();

    /// <summary>Looks for what cannot be loaded.</summary>
    /// <returns>Null if there is nothing.</returns>
    /// <exception cref="YamlException">It is no YAML.</exception>
    public static (Place Place, string Problem, string Fix)? WhyNot(string text)
    {
        var size = new DocumentSize();
        var parser = new Parser(new StringReader(text));
        while (parser.MoveNext())
        {
            if (parser.Current is { } current && size.Take(current) is var (problem, fix))
            {
                return (Document.PlaceOf(current.Start), problem, fix);
            }
        }

        return null;
    }

    private (string Problem, string Fix)? Take(ParsingEvent current)
    {
        if (current is MappingEnd or SequenceEnd)
        {
            Level ended = _levels.Pop();
            return Add(ended.Anchor, ended.Size);
        }

        // A key that is more than a text is compared with all others, level by level.
        if (current is AnchorAlias or SequenceStart or MappingStart && _levels.TryPeek(out Level? above)
            && above.IsKeyNext)
        {
            return ("is a field name, but not a string.", "Write the name itself before the colon.");
        }

        if (current is AnchorAlias alias)
        {
            string name = alias.Value.Value;
            return _anchors.TryGetValue(name, out long repeated)
                ? Add("", repeated)
                : ($"refers to *{name} before it is fully defined.", $"Define &{name} on an earlier value.");
        }

        if (current is not NodeEvent node)
        {
            return null;
        }

        string anchor = node.Anchor.IsEmpty ? "" : node.Anchor.Value;
        if (node is Scalar)
        {
            return Add(anchor, 1);
        }

        _levels.Push(new Level(anchor, node is MappingStart));
        return _levels.Count > Limits.ConfigDepth
            ? ("is nested too deeply.", $"The limit is {Limits.ConfigDepth} levels.")
            : null;
    }

    private (string Problem, string Fix)? Add(string anchor, long size)
    {
        if (anchor is not "")
        {
            _anchors[anchor] = size;
        }

        Level? above = _levels.Count > 0 ? _levels.Peek() : null;
        above?.Add(size);

        return size > Limits.ConfigSize || above?.Size > Limits.ConfigSize
            ? ($"has more than {Limits.ConfigSize} values, counting those that aliases repeat.",
                "Use fewer values or fewer aliases.")
            : null;
    }

    /// <summary>An object or a list that has begun.</summary>
    private sealed class Level(string anchor, bool isObject)
    {
        private long _items;

        public string Anchor => anchor;

        public long Size { get; private set; } = 1;

        public bool IsKeyNext => isObject && _items % 2 == 0;

        public void Add(long size) => (_items, Size) = (_items + 1, Size + size);
    }
}
