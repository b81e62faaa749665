using System.Text;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Puts the text of a view, routine, event or trigger into the names of the target. Pure.</summary>
/// <remarks>A schema's name is replaced where it qualifies one of the schema's objects. A table's name is never
/// replaced: without parsing the body it cannot be told from a column or a variable of that name. So a text that has
/// the name of a table that is renamed or left out is not routed, and a person decides.</remarks>
/// <param name="tables">Of one source.</param>
/// <param name="others">Its views, routines and sequences.</param>
/// <param name="schemas">Its schemas that are migrated.</param>
internal sealed class ObjectRoutes(RoutedTables tables, IEnumerable<TableName> others, IEnumerable<MovedSchema> schemas)
{
    private readonly HashSet<TableName> _tables = [.. tables.All];
    private readonly HashSet<TableName> _others = [.. others];

    private readonly Dictionary<string, string[]> _schemas = schemas
        .GroupBy(schema => schema.Name, schema => schema.Target, StringComparer.Ordinal)
        .ToDictionary(
            schema => schema.Key, schema => schema.Distinct(StringComparer.Ordinal).ToArray(), StringComparer.Ordinal);

    /// <summary>Where the objects of a schema go: where its first table goes.</summary>
    public string SchemaOf(string schema) => _schemas[schema][0];

    /// <param name="sql">As SHOW CREATE gives it.</param>
    /// <param name="schema">Of names without one.</param>
    /// <param name="modes">Of its session.</param>
    /// <param name="keepsDefiner">False leaves it to the account that creates it.</param>
    /// <returns>The text, and why it may be wrong; null if it is right.</returns>
    public (string Sql, string? Problem) Route(string sql, string schema, TextModes modes, bool keepsDefiner)
    {
        var text = new StringBuilder();
        string? problem = null;
        int copied = 0;
        bool isInHead = !keepsDefiner;
        var reader = new DdlReader(sql, modes);
        for (bool isQualified = false; !reader.IsAtEnd;)
        {
            Token token = reader.Any();
            if (isInHead && token is { Kind: TokenKind.Word, Text: "DEFINER" } && reader.Take("="))
            {
                // A role has no host.
                Token last = reader.Any();
                last = reader.Take("@") ? reader.Any() : last;
                text.Append(sql, copied, token.At - 1 - copied);
                (copied, isInHead) = (last.End + 1, false);
            }
            else if (token.Kind is TokenKind.Word or TokenKind.Name && !isQualified)
            {
                var qualified = new TableName(token.Text, reader.Peek(1).Text);
                bool isSchema = reader.Is(".") && (_tables.Contains(qualified) || _others.Contains(qualified));
                problem ??= WhyNot(isSchema ? qualified : new TableName(schema, token.Text));
                if (isSchema && _schemas.ContainsKey(token.Text) && !SchemaOf(token.Text).Is(token.Text))
                {
                    text.Append(sql, copied, token.At - 1 - copied).Append(Quoted.Write(SchemaOf(token.Text)));
                    copied = token.End;
                }
            }

            isQualified = token is { Kind: TokenKind.Symbol, Text: "." };
        }

        return (text.Append(sql, copied, sql.Length - copied).ToString(), problem);
    }

    private string? WhyNot(TableName name) => (_tables.Contains(name), tables.TargetOf(name)) switch
    {
        (false, _) => null,
        (_, null) => $"It names {name}, which is not moved.",
        (_, { } target) when target != name with { Schema = SchemaOf(name.Schema) } =>
            $"It names {name}, which is {target} in the target.",
        _ => null,
    };
}
