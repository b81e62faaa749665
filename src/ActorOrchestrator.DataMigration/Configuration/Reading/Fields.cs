using System.Globalization;
using System.Numerics;
using System.Text.Json;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>The fields of one object. Each is taken once; what is left at the end is an error.</summary>
internal sealed class Fields
{
    private readonly Findings _findings;
    private readonly Dictionary<string, YamlNode> _left = new(StringComparer.Ordinal);
    private readonly List<string> _known = [];

    public Fields(YamlMapping node, string path, Findings findings)
    {
        (Path, _findings) = (path, findings);
        foreach (YamlField one in node.Fields)
        {
            _left[one.Name] = one.Value;
            findings.Note(PathOf(one.Name), one.Place);
        }
    }

    /// <summary>Where the object is; empty for the whole document.</summary>
    public string Path { get; }

    public string PathOf(string name) => Path is "" ? name : $"{Path}.{name}";

    /// <summary>Whether a field is there, and not taken yet.</summary>
    public bool Has(string name) => _left.ContainsKey(name);

    /// <summary>Whether a field that is not taken yet has nothing after its colon.</summary>
    public bool IsBlank(string name) => _left.GetValueOrDefault(name) is YamlScalar { IsPlain: true, Text: "" };

    /// <summary>Whether a field that is not taken yet is this word, in any case of letters.</summary>
    public bool Is(string name, string word) => _left.GetValueOrDefault(name) is YamlScalar scalar
        && word.Equals(scalar.Text, StringComparison.OrdinalIgnoreCase);

    /// <inheritdoc cref="YamlScalar.MayHideText"/>
    public bool MayHideText(string name) => _left.GetValueOrDefault(name) is YamlScalar { MayHideText: true };

    public bool IsRefused(string name) => _findings.Has(PathOf(name));

    /// <summary>Reports an error in one of its fields.</summary>
    public void Refuse(string name, string code, string problem, string fix) =>
        _findings.Add(PathOf(name), code, problem, fix);

    public string Text(string name, string fallback = "") =>
        Take(name) is { } node ? TextOf(node, PathOf(name)) ?? fallback : fallback;

    public bool Flag(string name, bool fallback = false)
    {
        string text = Text(name);
        if (text is "" || YamlWords.LooseFlag(text) is not null)
        {
            return YamlWords.LooseFlag(text) ?? fallback;
        }

        _findings.Add(PathOf(name), "AO-CFG-4110", $"is \"{text}\".", "Allowed: true, false.");
        return fallback;
    }

    public T Number<T>(string name, T fallback)
        where T : struct, IBinaryInteger<T>
    {
        string text = Text(name);
        if (text is "" || T.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out fallback))
        {
            return fallback;
        }

        _findings.Add(PathOf(name), "AO-CFG-4110", $"is \"{text}\", which is not an integer.", "Use digits only.");
        return fallback;
    }

    /// <summary>One of some words, in any case of letters.</summary>
    /// <returns>As it is allowed; empty if the field is missing, or wrong.</returns>
    public string Word(string name, string code, params ReadOnlySpan<string> allowed)
    {
        string text = Text(name);
        foreach (string word in allowed)
        {
            if (word.Equals(text, StringComparison.OrdinalIgnoreCase))
            {
                return word;
            }
        }

        if (text is "")
        {
            return "";
        }

        string help = Spelling.Nearest(text, [.. allowed]) is { } near ? $" Did you mean {near}?" : "";
        _findings.Add(PathOf(name), code, $"is \"{text}\".", $"Allowed: {string.Join(", ", allowed)}.{help}");
        return "";
    }

    public ImmutableArray<string> Texts(string name) =>
        [.. Items(name).Select(item => TextOf(item.Node, item.Path)).OfType<string>()];

    /// <summary>A list of objects.</summary>
    public ImmutableArray<Fields> Objects(string name) =>
        [.. Items(name).Select(item => ObjectOf(item.Node, item.Path)).OfType<Fields>()];

    public Fields? Object(string name) => Take(name) is { } node ? ObjectOf(node, PathOf(name)) : null;

    /// <summary>An object whose fields the user names.</summary>
    public ImmutableSortedDictionary<string, T> Named<T>(string name, Func<Fields, string, T> read)
    {
        ImmutableSortedDictionary<string, T>.Builder all =
            ImmutableSortedDictionary.CreateBuilder<string, T>(StringComparer.Ordinal);
        if (Object(name) is { } inner)
        {
            foreach (string key in inner._left.Keys.ToArray())
            {
                all[key] = read(inner, key);
            }
        }

        return all.ToImmutable();
    }

    /// <summary>Fields that are known but mean nothing here: they are kept as they are.</summary>
    public Dictionary<string, JsonElement>? Keep(params ReadOnlySpan<string> names)
    {
        var kept = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        foreach (string name in names)
        {
            if (Take(name) is not { } node)
            {
                continue;
            }

            if (YamlJson.Of(node) is { } json)
            {
                kept[name] = json;
                NotePlaces(node, PathOf(name));
            }
            else
            {
                _findings.Add(PathOf(name), "AO-CFG-4110", "is too large.", "Use fewer values or fewer aliases.");
            }
        }

        return kept.Count > 0 ? kept : null;
    }

    /// <summary>Reports what nobody has taken.</summary>
    public void End()
    {
        foreach (string name in _left.Keys)
        {
            _findings.AddQuoting(
                PathOf(name), "AO-CFG-4109", "is not a known field.",
                Spelling.Nearest(name, [.. _known]) is { } near
                    ? $"Did you mean {near}?"
                    : $"Allowed: {string.Join(", ", _known.Distinct(StringComparer.Ordinal))}.");
        }
    }

    private void NotePlaces(YamlNode node, string path)
    {
        foreach (YamlField one in (node as YamlMapping)?.Fields ?? [])
        {
            _findings.Note($"{path}.{one.Name}", one.Place);
            NotePlaces(one.Value, $"{path}.{one.Name}");
        }
    }

    private IEnumerable<(YamlNode Node, string Path)> Items(string name)
    {
        YamlNode? node = Take(name);
        if (node is YamlList list)
        {
            return list.Items.Select((item, index) =>
            {
                string path = string.Create(CultureInfo.InvariantCulture, $"{PathOf(name)}[{index}]");
                _findings.Note(path, item.Place);
                return (item, path);
            });
        }

        if (node is not null)
        {
            _findings.Add(
                PathOf(name), "AO-CFG-4110", "is not a list.", $"Write {name}: [one, two], or a line with - for each.");
        }

        return [];
    }

    private Fields? ObjectOf(YamlNode node, string path)
    {
        if (node is YamlMapping fields)
        {
            return new Fields(fields, path, _findings);
        }

        _findings.Add(path, "AO-CFG-4110", "has no fields.", "Write them as name: value, each on its own line.");
        return null;
    }

    private string? TextOf(YamlNode node, string path)
    {
        if (node is YamlScalar scalar)
        {
            return scalar.Text;
        }

        _findings.Add(path, "AO-CFG-4110", "is not a string.", "Write one value after the colon.");
        return null;
    }

    private YamlNode? Take(string name)
    {
        _known.Add(name);
        return _left.Remove(name, out YamlNode? node)
            && !(node is YamlScalar { IsPlain: true, Text: var word } && YamlWords.IsNull(word))
            ? node
            : null;
    }
}
