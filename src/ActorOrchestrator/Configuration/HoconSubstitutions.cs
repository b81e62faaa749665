namespace ActorOrchestrator.Configuration;

/// <summary>Where the substitutions of a HOCON text lead, such as <c>a = ${b}</c>. The parser of Akka.NET follows each
/// of them to its end, wherever that is. Pure.</summary>
internal sealed class HoconSubstitutions
{
    /// <summary>Of which one text can be put together; more than people write. Twenty lines that each name the last one
    /// twice make a million.</summary>
    private const long PartsMax = 100_000;

    private readonly List<(string[] To, int Line)> _all = [];
    private readonly Dictionary<string, List<string[]>> _byKey = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (int Levels, long Parts)> _known = new(StringComparer.Ordinal);

    /// <param name="key">Whose value it is a part of.</param>
    /// <param name="to">The key that it names.</param>
    /// <param name="line">Where it stands.</param>
    public void Add(IEnumerable<string> key, string[] to, int line)
    {
        _all.Add((to, line));
        string from = HoconKeys.Join(key);
        if (!_byKey.TryGetValue(from, out List<string[]>? others))
        {
            _byKey.Add(from, others = []);
        }

        others.Add(to);
    }

    /// <exception cref="FormatException">One leads back to itself, or to too much. The message names the line.
    /// </exception>
    public void Check()
    {
        foreach ((string[] to, int line) in _all)
        {
            (int levels, long parts) = Follow(to, level: 1);
            if (levels > HoconKeys.LevelsMax || parts > PartsMax)
            {
                string fault = parts > PartsMax ? $"expands to more than {PartsMax} parts" : "refers to itself";
                throw new FormatException($"${{{string.Join('.', to)}}} in line {line} {fault}. Use the value.");
            }
        }
    }

    private (int Levels, long Parts) Follow(string[] path, int level)
    {
        if (level > HoconKeys.LevelsMax)
        {
            return (level, 0);
        }

        string key = HoconKeys.Join(path);
        if (_known.TryGetValue(key, out (int, long) known))
        {
            return known;
        }

        (int levels, long parts) = (0, 1);
        for (int length = 1; length <= path.Length; length++)
        {
            // A part of the way may itself be a substitution.
            foreach (string[] to in _byKey.GetValueOrDefault(HoconKeys.Join(path.Take(length))) ?? [])
            {
                (int below, long more) = Follow([.. to, .. path[length..]], level + 1);
                (levels, parts) = (Math.Max(levels, below + 1), parts + more);
                if (levels > HoconKeys.LevelsMax || parts > PartsMax)
                {
                    return (levels, parts);
                }
            }
        }

        _known[key] = (levels, parts);
        return (levels, parts);
    }
}
