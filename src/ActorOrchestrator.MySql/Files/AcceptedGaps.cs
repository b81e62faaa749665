using ActorOrchestrator.MySql.Patterns;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.MySql.Files;

/// <summary>The field <c>accept</c> of a task or a feed: for which tables the user accepts which kinds of gaps, as in
/// <c>accept: { shop.items: [cascades, truncates] }</c>. Any other known gap stops the work. Pure.</summary>
internal sealed class AcceptedGaps
{
    public const string Field = "accept";

    private readonly ImmutableArray<(TablePattern Tables, ImmutableArray<string> Kinds)> _rules;

    /// <param name="entries">The kinds for each <c>schema.table</c>, as in <see cref="Entries"/>.</param>
    /// <param name="hasAnyCase">Whether the case of letters in names does not matter.</param>
    /// <exception cref="FormatException">A table is invalid.</exception>
    public AcceptedGaps(IEnumerable<KeyValuePair<string, ImmutableArray<string>>> entries, bool hasAnyCase = true)
    {
        Entries = entries.GroupBy(entry => entry.Key, StringComparer.Ordinal).ToImmutableSortedDictionary(
            same => same.Key,
            same => same.SelectMany(entry => entry.Value).Distinct(StringComparer.Ordinal).ToImmutableArray(),
            StringComparer.Ordinal);
        _rules = [.. Entries.Select(entry => (TablePattern.Parse(entry.Key, hasAnyCase), entry.Value))];
    }

    public static AcceptedGaps None { get; } = new([]);

    /// <summary>The kinds for each table as it was written. This is the form to store.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<string>> Entries { get; }

    /// <summary>Reads the value of the field. Invalid entries are reported and left out.</summary>
    /// <param name="node">The value.</param>
    /// <param name="allowed">The kinds that the caller knows.</param>
    /// <param name="refuse">Gets the place of each mistake, and whole sentences about it.</param>
    public static AcceptedGaps Read(YamlNode node, IReadOnlyList<string> allowed, Action<TextPlace, string> refuse)
    {
        if (node is not YamlMapping mapping)
        {
            refuse(node.Place, $"It must list tables. Write {Field}: {{ shop.items: [{allowed[0]}] }}");
            return None;
        }

        List<KeyValuePair<string, ImmutableArray<string>>> entries = [];
        foreach (YamlField field in mapping.Fields)
        {
            ImmutableArray<YamlNode> items = field.Value is YamlList list ? list.Items : [field.Value];
            ImmutableArray<string> kinds = [.. items.Select(item => (item as YamlScalar)?.Text ?? "")];
            if (Objection(field.Name, kinds, allowed) is { } objection)
            {
                refuse(field.Place, objection);
            }
            else
            {
                entries.Add(new(field.Name, kinds));
            }
        }

        return new AcceptedGaps(entries);
    }

    /// <summary>What is wrong with one entry; null for nothing.</summary>
    public static string? Objection(string table, IReadOnlyList<string> kinds, IReadOnlyList<string> allowed)
    {
        try
        {
            _ = TablePattern.Parse(table, hasAnyCase: true);
        }
        catch (FormatException invalid)
        {
            return invalid.Message;
        }

        string choices = $"Allowed: {string.Join(", ", allowed)}.";
        if (kinds.Count is 0 || kinds.Contains("", StringComparer.Ordinal))
        {
            return $"It must list kinds of gaps, such as [{allowed[0]}]. {choices}";
        }

        string? unknown = kinds.FirstOrDefault(kind => !allowed.Contains(kind, StringComparer.Ordinal));
        return unknown is null ? null : $"'{unknown}' is not a kind of gap. {choices}";
    }

    /// <param name="table">Without the name of a table, it asks for all tables of the schema.</param>
    /// <param name="kind">Of the gap.</param>
    public bool Accepts(QualifiedName table, string kind) =>
        _rules.Any(rule => rule.Kinds.Contains(kind, StringComparer.Ordinal) && rule.Tables.Matches(table));

    /// <inheritdoc cref="LineWith(IEnumerable{ValueTuple{QualifiedName, string}})"/>
    public string LineWith(QualifiedName table, string kind) => LineWith([(table, kind)]);

    /// <summary>The line to paste into the file. A file can have the field only once, so the line repeats what is
    /// accepted already.</summary>
    public string LineWith(IEnumerable<(QualifiedName Table, string Kind)> gaps)
    {
        IEnumerable<KeyValuePair<string, ImmutableArray<string>>> added =
            gaps.Select(gap => KeyValuePair.Create(RuleOf(gap.Table), ImmutableArray.Create(gap.Kind)));
        IEnumerable<string> entries = new AcceptedGaps(Entries.Concat(added)).Entries
            .Select(entry => $"{YamlKey(entry.Key)}: [{string.Join(", ", entry.Value)}]");
        return $"{Field}: {{ {string.Join(", ", entries)} }}";
    }

    /// <summary>The text that matches this table, or all tables of a schema.</summary>
    public static string RuleOf(QualifiedName table) =>
        $"{NameText(table.Schema)}.{(table.Table is "" ? "*" : NameText(table.Table))}";

    private static bool IsPlain(char letter) => char.IsLetterOrDigit(letter) || letter is '_';

    private static string NameText(string name) => name.All(IsPlain) ? name : Quoted.Write(name);

    private static string YamlKey(string rule) =>
        IsPlain(rule[0]) && rule.All(letter => IsPlain(letter) || letter is '.' or '*')
            ? rule
            : $"'{rule.Replace("'", "''", StringComparison.Ordinal)}'";

    private sealed record TablePattern(Func<string, bool> Schema, Func<string, bool> Table, bool IsWholeSchema)
    {
        public static TablePattern Parse(string text, bool hasAnyCase)
        {
            int at = 0;
            Func<string, bool>? schema = ReadName(text, ref at, hasAnyCase);
            bool hasDot = at < text.Length && text[at] is '.';
            at++;
            bool isWholeSchema = hasDot && text[at..] is "*";
            Func<string, bool>? table = hasDot ? ReadName(text, ref at, hasAnyCase) : null;
            if (schema is null || table is null || at != text.Length || text[0] is '!' or '~' or '/')
            {
                throw new FormatException($"'{text}' is not of the form schema.table, such as shop.items or shop.*.");
            }

            return new TablePattern(schema, table, isWholeSchema);
        }

        public bool Matches(QualifiedName name) =>
            Schema(name.Schema) && (name.Table is "" ? IsWholeSchema : Table(name.Table));

        private static Func<string, bool>? ReadName(string text, ref int at, bool hasAnyCase)
        {
            bool isQuoted = at < text.Length && text[at] is '`';
            string name = Quoted.Read(text, ref at);
            if (name is "")
            {
                return null;
            }

            StringComparison comparison = hasAnyCase ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
            return isQuoted ? other => name.Equals(other, comparison) : new NameGlob(name, hasAnyCase).Matches;
        }
    }
}
