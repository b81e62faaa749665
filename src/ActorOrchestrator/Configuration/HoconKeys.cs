namespace ActorOrchestrator.Configuration;

/// <summary>Reads a HOCON text before the parser of Akka.NET does. That one keeps no lines, and never returns from some
/// mistakes in lists. Many levels, or a substitution that leads to itself, fill its stack and end the process. Pure.
/// </summary>
internal sealed class HoconKeys
{
    /// <summary>Of sections, lists and substitutions; more than people write.</summary>
    public const int LevelsMax = 100;

    private readonly HoconText _text;
    private readonly Dictionary<string, int> _lines = new(StringComparer.Ordinal);
    private readonly HoconSubstitutions _substitutions = new();

    /// <param name="text">Ends with a line break.</param>
    /// <exception cref="FormatException">The parser must not see the text. The message names the line.</exception>
    public HoconKeys(string text)
    {
        _text = new HoconText(text);
        _text.SkipSpace();
        _ = _text.Take('{');
        Section([]);
        _text.SkipSpace();
        if (!_text.IsAtEnd)
        {
            throw Misplaced();
        }

        _substitutions.Check();
    }

    /// <summary>The line of a key, of the last of several; of its section if a substitution brings it there.</summary>
    public int LineOf(ImmutableArray<string> path)
    {
        int line = 0;
        while (!path.IsEmpty && !_lines.TryGetValue(Join(path), out line))
        {
            path = path[..^1];
        }

        return line;
    }

    /// <summary>A path as one text.</summary>
    public static string Join(IEnumerable<string> path) => string.Join('\n', path);

    private void Section(ImmutableArray<string> path)
    {
        _text.SkipSpace();
        while (!_text.IsAtEnd && !_text.Take('}'))
        {
            Key(path);
            _text.SkipSpace();
        }
    }

    private void Key(ImmutableArray<string> path)
    {
        int line = _text.Line;
        do
        {
            _text.SkipSpace();
            string key = _text.Key();
            if (key.Length == 0)
            {
                throw Misplaced();
            }

            path = Below(path, key, line);
            _text.SkipSpace();
        }
        while (_text.Take('.'));

        if (_text.Take('{'))
        {
            Section(path);
        }
        else if (_text.Take('=') || _text.Take(':'))
        {
            Value(path);
        }
        else
        {
            throw path[^1] is "include"
                ? new FormatException($"Line {line} has an include, which is not read. Pass both files to WithHocon.")
                : Misplaced();
        }
    }

    /// <summary>Reads the texts, lists and sections that stand one after the other.</summary>
    private void Value(ImmutableArray<string> path)
    {
        _text.SkipSpace();
        while (Part(path))
        {
            while (_text.Take(' ') || _text.Take('\t'))
            {
            }
        }

        _ = _text.Take(',');
    }

    private bool Part(ImmutableArray<string> path)
    {
        int line = _text.Line;
        if (_text.Take('{'))
        {
            Section(path);
        }
        else if (_text.Take('['))
        {
            List(Below(path, "[]", line), line);
        }
        else if (_text.Now == '"')
        {
            _text.SkipQuoted();
        }
        else if (_text.Take("${"))
        {
            _substitutions.Add(path, _text.Word().Split('.'), line);
            return _text.Take('}') ? true : throw Misplaced();
        }
        else
        {
            return _text.Word().Length > 0;
        }

        return true;
    }

    private void List(ImmutableArray<string> path, int line)
    {
        while (!_text.Take(']'))
        {
            int before = _text.At;
            Value(path);
            _text.SkipSpace();
            if (_text.At == before)
            {
                throw new FormatException(
                    $"The list that begins in line {line} is not closed before {_text}. Add \"]\" where it ends, "
                    + "and values with such characters in quotes.");
            }
        }
    }

    private ImmutableArray<string> Below(ImmutableArray<string> path, string key, int line)
    {
        if (path.Length == LevelsMax)
        {
            throw new FormatException($"Line {line} is nested deeper than {LevelsMax} levels. Reduce the nesting.");
        }

        path = path.Add(key);
        _lines[Join(path)] = line;
        return path;
    }

    private FormatException Misplaced() =>
        new($"{_text} belongs to no key and no value. Put values with such characters in quotes.");
}
