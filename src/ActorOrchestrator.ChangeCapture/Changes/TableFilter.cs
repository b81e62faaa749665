using ActorOrchestrator.MySql.Patterns;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Rules such as <c>shop.*</c> and <c>!shop.*_tmp</c>: the last one that matches decides, whatever the letter
/// case. Pure.</summary>
internal sealed class TableFilter
{
    /// <exception cref="FormatException">A rule is invalid.</exception>
    public TableFilter(IEnumerable<string> rules) => Rules = [.. rules.Select(TableRule.Parse)];

    public ImmutableArray<TableRule> Rules { get; }

    /// <param name="name">Without a table, it asks whether a table of the schema could pass.</param>
    public bool Passes(QualifiedName name)
    {
        if (NameRules.SystemSchemas.Contains(name.Schema))
        {
            return false;
        }

        if (name.Table is "")
        {
            return Rules.Any(rule => !rule.IsNot && rule.Schema.Matches(name.Schema));
        }

        bool isShadow = NameRules.IsOfOnlineDdl(name.Table);
        return Rules.LastOrDefault(rule => rule.Matches(name)) is { IsNot: false } last
            && (!isShadow || last.Table.Text is ['_', ..]);
    }
}

/// <summary>One rule of a filter.</summary>
internal sealed record TableRule(bool IsNot, NamePart Schema, NamePart Table)
{
    /// <exception cref="FormatException">It is invalid.</exception>
    public static TableRule Parse(string text)
    {
        bool isNot = text is ['!', ..];
        int at = isNot ? 1 : 0;
        var schema = NamePart.Read(text, ref at);
        NamePart? table = at < text.Length && text[at++] is '.' ? NamePart.Read(text, ref at) : null;
        return table is not null && at == text.Length && schema.Text is not "" && table.Text is not ""
            ? new TableRule(isNot, schema, table)
            : throw new FormatException($"'{text}' is not of the form schema.table, such as shop.* or !shop.tmp_*.");
    }

    public bool Matches(QualifiedName name) => Schema.Matches(name.Schema) && Table.Matches(name.Table);
}

/// <summary>A name, or a pattern of names.</summary>
/// <param name="Text">Without quotes.</param>
/// <param name="Glob">Null if the text means itself.</param>
internal sealed record NamePart(string Text, NameGlob? Glob)
{
    public static NamePart Read(string text, ref int at)
    {
        bool isQuoted = at < text.Length && text[at] is '`';
        string name = Quoted.Read(text, ref at);
        if (!isQuoted && name.Any(one => one is '/' or '\\' or '"' or ',' or ' '))
        {
            throw new FormatException(
                $"'{text}' has an unexpected character. Write one rule for each item, with *, ? and [a-z] as "
                + "wildcards, and put other names in back quotes.");
        }

        return new NamePart(
            name, !isQuoted && name.AsSpan().ContainsAny('*', '?', '[') ? new NameGlob(name, hasAnyCase: true) : null);
    }

    public bool Matches(string name) => Glob?.Matches(name) ?? Text.Equals(name, StringComparison.OrdinalIgnoreCase);
}
