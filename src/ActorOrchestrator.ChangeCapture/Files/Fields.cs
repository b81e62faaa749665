using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>One reading of a feed, which collects all mistakes.</summary>
internal sealed class Reading
{
    public List<string> Mistakes { get; } = [];

    /// <summary>The same, each by the path of its field.</summary>
    public List<(string Field, string What)> Faults { get; } = [];

    /// <summary>Of a file; null for what is stored.</summary>
    public FeedJson? File { get; init; }

    /// <summary>Paths are rewritten to begin here; null leaves them.</summary>
    public string? Folder { get; init; }

    /// <summary>Resolves references; null leaves them, and does not check the values that have one.</summary>
    public ReferenceResolver? References { get; init; }
}

/// <summary>The fields of one mapping. Each getter notes a mistake and returns a fallback, so reading continues.
/// </summary>
internal sealed class Fields(JsonObject node, string path, Reading reading)
{
    private readonly List<string> _asked = [];

    /// <summary>The names that no getter has asked for.</summary>
    public string[] Others => [.. node.Select(one => one.Key).Except(_asked, StringComparer.Ordinal)];

    /// <summary>Whether it is read from a file. What is stored was accepted by the release that stored it.</summary>
    public bool IsOfFile => reading.File is not null;

    /// <inheritdoc cref="Reading.References"/>
    public ReferenceResolver? References => reading.References;

    public bool Has(string name) => node[name] is not null;

    /// <summary>A value as it is written, without asking for it.</summary>
    public string Peek(string name) => $"{node[name]}";

    /// <summary>A single value, or a mapping as its JSON.</summary>
    public string WordOrJson(string name) => Find(name) is JsonObject mapping ? mapping.ToJsonString() : Word(name);

    public void Wrong(string name, string what)
    {
        long line = reading.File?.LineOf(node[name] ?? node) ?? 0;
        reading.Mistakes.Add($"{(line > 0 ? $"line {line}: " : "")}{path}{name}: {what}");
        reading.Faults.Add(($"{path}{name}", what));
    }

    /// <summary>Notes a missing field, with an example of its value.</summary>
    public Fields Require(string name, string example)
    {
        if (node[name] is null or JsonArray { Count: 0 } || (node[name] is JsonValue value && $"{value}" is ""))
        {
            Wrong(name, $"It is missing. Write {name}: {example}");
        }

        return this;
    }

    /// <summary>Notes a value that would be stored in etcd although it is a secret, or that YAML has swallowed.
    /// </summary>
    public Fields Secret(string name)
    {
        if (node[name] is JsonValue value
            && (($"{value}" is not "" and var text && !SecretReferences.AreIn(text))
                || reading.File?.MayHideText(value) is true))
        {
            Wrong(name, $"Secrets are not stored. Write {name}: ${{env:NAME}} or ${{file:PATH}}.");
        }

        return this;
    }

    /// <summary>Rewrites <c>name-env</c> and <c>name-file</c> to the reference that they mean, which is the form that
    /// captures of every release read.</summary>
    public Fields TakeNamedSecret(string name)
    {
        SecretField? found = SecretReferences.Find(
            name, one => one.Equals(name, StringComparison.Ordinal) ? Peek(one) : Word(one));
        if (found is null)
        {
            Wrong(name, $"It is given more than once. Keep one of {name}, {name}-env and {name}-file.");
        }
        else if (found.Kind is not SecretKind.Text)
        {
            // A password that was written in place of its variable's name must not be stored either.
            bool isName = found.Kind is SecretKind.File
                ? !found.Value.Contains('}', StringComparison.Ordinal)
                : SecretReferences.IsShellVariable($"${{{found.Value}}}");
            if (isName)
            {
                node[name] = $"${{{(found.Kind is SecretKind.File ? "file" : "env")}:{found.Value}}}";
            }
            else
            {
                Wrong(found.Name, "It must be the name of a variable, or a path, and nothing else.");
            }
        }

        foreach (string other in (string[])[$"{name}-env", $"{name}-file"])
        {
            if (found is { Value: "" } && Has(other))
            {
                Wrong(other, "It is empty. Name the secret, or remove the field.");
            }

            node.Remove(other);
        }

        return this;
    }

    /// <summary>A value that says what the feed is, and so cannot differ between captures.</summary>
    public string Word(string name) => Find(name) switch
    {
        null => "",
        JsonValue value => $"{value}",
        _ => Fail(name, "It must be a single value.", ""),
    };

    /// <param name="name">Of the field.</param>
    /// <param name="words">The first is the default.</param>
    public string Choice(string name, params string[] words) => Word(name) is not "" and var typed
        ? Array.Find(words, word => word.Equals(typed, StringComparison.OrdinalIgnoreCase))
            ?? Fail(name, $"'{typed}' is not one of {string.Join(", ", words)}.", words[0])
        : words[0];

    public bool Flag(string name, bool fallback = false) => Word(name) is ""
        ? fallback
        : Choice(name, "false", "true", "no", "yes", "off", "on") is "true" or "yes" or "on";

    /// <summary>For a field that withholds data. If its value was commented out or not filled in, it would be taken
    /// for a field that is not set, and the data would be sent.</summary>
    public void RefuseIfEmpty(string name)
    {
        bool isEmpty = node[name] switch
        {
            null => node.ContainsKey(name),
            JsonArray items => items.Count == 0,
            var value => $"{value}".Trim() is "",
        };
        if (isEmpty)
        {
            Wrong(name, "It is empty, so it would withhold nothing. Give it a value, or remove the field.");
        }
    }

    /// <summary>Notes a field that must not be there.</summary>
    public void Refuse(string name, string why)
    {
        _asked.Add(name);
        Wrong(name, why);
    }

    /// <summary>Lets the fields that begin so pass: they belong to one that is refused.</summary>
    public void Pass(string start) =>
        _asked.AddRange(Others.Where(name => name.StartsWith(start, StringComparison.Ordinal)));

    /// <summary>Takes a field out of what is stored.</summary>
    public void Discard(string name) => node.Remove(name);

    /// <summary>The same as <see cref="Word(string)"/>, with a parser that throws <see cref="FormatException"/>.
    /// </summary>
    public T Word<T>(string name, T fallback, Func<string, T> parse)
    {
        try
        {
            return Word(name) is not "" and var text ? parse(text) : fallback;
        }
        catch (FormatException wrong)
        {
            return Fail(name, wrong.Message, fallback);
        }
    }

    /// <summary>Of all that were asked for, the one that a name may be a slip of; null for none.</summary>
    public string? Nearest(string name) => Spelling.Nearest(name.ToLowerInvariant(), _asked);

    public long Number(string name, long fallback, long least, long most) => Parsed(name, fallback, text =>
        long.TryParse(text, CultureInfo.InvariantCulture, out long number) && number >= least && number <= most
            ? number
            : throw new FormatException($"It must be a whole number from {least} to {most}."));

    public string Text(string name) => Parsed(name, "", text => text);

    /// <summary>The path of a file whose content is sent to a server, as that of a reference is.</summary>
    public string SentFilePath(string name) => Parsed(name, "", file =>
    {
        reading.References?.RequireAllowed(file);
        return file;
    });

    public string? FilePath(string name)
    {
        if (node[name] is JsonValue value && $"{value}" is not ("" or ['$', ..]))
        {
            if (reading.Folder is { } folder)
            {
                node[name] = Path.GetFullPath($"{value}".Replace('\0', '_'), folder);
            }
            else if (reading.File is not null && !Path.IsPathRooted($"{value}"))
            {
                Wrong(name, "It is relative, and this file has no folder. Write the full path on the captures.");
            }
        }

        return Text(name) is not "" and var found ? found : null;
    }

    /// <summary>A value that may hold references. The parser's message must not quote a secret.</summary>
    public T Parsed<T>(string name, T fallback, Func<string, T> parse) =>
        Parsed(name, Word(name), fallback, parse);

    /// <summary>The same for a list, or a text with commas.</summary>
    public T ParsedList<T>(string name, T fallback, Func<string, T> parse) =>
        Parsed(name, string.Join(',', Words(name)), fallback, parse);

    /// <summary>A list; a single value counts as a list of one.</summary>
    public ImmutableArray<string> Words(string name) => Find(name) switch
    {
        null => [],
        JsonValue one => $"{one}" is "" ? [] : [$"{one}"],
        JsonArray items when items.All(item => item is JsonValue) => [.. items.Select(item => $"{item}")],
        _ => Fail(name, "It must be a list of values, such as [a, b].", ImmutableArray<string>.Empty),
    };

    public Fields? Child(string name) => Find(name) switch
    {
        null => null,
        JsonObject fields => new Fields(fields, $"{path}{name}.", reading),
        JsonValue empty when $"{empty}" is "" => null,
        _ => Fail<Fields?>(name, "It must have fields, on indented lines.", null),
    };

    public Fields[] Children(string name) => Find(name) switch
    {
        null => [],
        JsonArray items when items.All(item => item is JsonObject) =>
            [.. items.Select((item, at) => new Fields((JsonObject)item!, $"{path}{name}[{at}].", reading))],
        _ => Fail<Fields[]>(name, "It must be a list whose items have fields.", []),
    };

    /// <summary>Notes the fields that no getter has asked for.</summary>
    public void End()
    {
        foreach (string name in Others)
        {
            Wrong(name, Nearest(name) is { } meant
                ? $"Unknown field. Did you mean {meant}?"
                : $"Unknown field. Allowed: {string.Join(", ", _asked.Distinct(StringComparer.Ordinal))}.");
        }
    }

    private T Parsed<T>(string name, string text, T fallback, Func<string, T> parse)
    {
        try
        {
            if (SecretReferences.AreMisspelledIn(text))
            {
                throw new FormatException(SecretReferences.HowToWrite);
            }

            if (reading.Folder is { } folder && SecretReferences.AreIn(text))
            {
                node[name] = text = SecretReferences.Anchor(text, folder);
            }

            return text is "" ? fallback
                : reading.References is { } references ? parse(SecretReferences.Resolve(text, references.ValueOf))
                : SecretReferences.AreIn(text) ? fallback
                : parse(text);
        }
        catch (Exception wrong) when (wrong is FormatException or ArgumentException)
        {
            return Fail(name, wrong.Message, fallback);
        }
    }

    private JsonNode? Find(string name)
    {
        _asked.Add(name);
        return node[name];
    }

    private T Fail<T>(string name, string what, T fallback)
    {
        Wrong(name, what);
        return fallback;
    }
}
