using System.Text.RegularExpressions;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>All that is wrong with one document, each with its place. Of several errors about one field, or something
/// in it, the first one counts: the others follow from it.</summary>
/// <param name="file">For messages; empty if there is none.</param>
/// <param name="text">The document; empty if there is none.</param>
internal sealed partial class Findings(string file, string text = "")
{
    private readonly string[] _lines = text.ReplaceLineEndings("\n").Split('\n');
    private readonly Dictionary<string, TextPlace> _places = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfigError> _errors = new(StringComparer.Ordinal);

    /// <summary>In the order of lines.</summary>
    public ImmutableArray<ConfigError> All =>
        [.. _errors.Values.OrderBy(error => error.Line).ThenBy(error => error.Column)];

    [GeneratedRegex("""(?<=password["']?)[ :=](?!\s*["'][^"']*["']\s*[,}])""", RegexOptions.IgnoreCase, 1_000)]
    private static partial Regex Password { get; }

    public bool Has(string path) => _errors.ContainsKey(path);

    /// <summary>Whether a field, or something in it, has an error.</summary>
    public bool HasWithin(string path) => _errors.Keys.SelectMany(Ancestry).Contains(path, StringComparer.Ordinal);

    /// <summary>Remembers where a field is.</summary>
    public void Note(string path, TextPlace place) => _places[path] = place;

    /// <param name="path">Such as <c>routes.r1.target-schema</c>; empty for the whole document.</param>
    /// <param name="code">Such as AO-CFG-4109.</param>
    /// <param name="problem">What is wrong: the end of a sentence that begins with the field.</param>
    /// <param name="fix">What is allowed, and what to type: a sentence.</param>
    public void Add(string path, string code, string problem, string fix)
    {
        if (Ancestry(path).Any(_errors.ContainsKey))
        {
            return;
        }

        // What is missing has no place: it belongs to what it is missing in.
        TextPlace place = _places.GetValueOrDefault(Ancestry(path).FirstOrDefault(_places.ContainsKey) ?? "");
        string field = path is "" ? "The document" : path;
        string where = file is "" ? "" : place.Line is 0 ? $" ({file})" : $" ({file}:{place.Line})";
        _errors[path] = new ConfigError(path, place.Line, place.Column, code, $"{field}{where} {problem}", fix);
    }

    /// <summary>Adds an error that repeats words of the document which were not understood. Behind an unquoted password
    /// they may be a piece of it, and only the place is told.</summary>
    public void AddQuoting(string path, string code, string problem, string fix)
    {
        TextPlace place = _places.GetValueOrDefault(path);
        if (Password.Match(_lines.ElementAtOrDefault(place.Line - 1) ?? "") is { Success: true } password
            && place.Column > password.Index - "password".Length
            && !path.EndsWith("password", StringComparison.OrdinalIgnoreCase))
        {
            Note("", place);
            Add(
                "", code, "has an unknown field or invalid YAML in or after a password.",
                "Write password: 'text' on its own line, in single quotes.");
            return;
        }

        Add(path, code, problem, fix);
    }

    /// <summary>A field, what it is in, and so on up to the document.</summary>
    private static IEnumerable<string> Ancestry(string path)
    {
        for (; path.Length > 0; path = path[..Math.Max(0, path.LastIndexOfAny(['.', '[']))])
        {
            yield return path;
        }

        yield return "";
    }
}
