using ActorOrchestrator.MySql.Events;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>What the source itself has to know of a statement. The subtask parses it in full.</summary>
internal sealed class LoggedStatement
{
    private readonly List<Token> _tokens = [];

    public LoggedStatement(QueryEvent query)
        : this(query.Sql, query.Schema, query.SqlMode ?? 0)
    {
    }

    public LoggedStatement(string sql, string schema, ulong sqlMode = 0)
    {
        var modes = (TextModes)sqlMode;
        var head = StatementHead.Read(sql, schema, modes);
        Kind = head.Kind;
        if (Kind is not null)
        {
            Tokenize(new DdlReader(sql, modes));
        }

        Tables = [.. head.Tables.Select(table => (TableName)table), .. Destinations(schema)];
    }

    /// <summary>Null unless it is a DDL of tables or schemas.</summary>
    public DdlKind? Kind { get; }

    /// <summary>All that it may change, new names included; the table is empty for a schema.</summary>
    public ImmutableArray<TableName> Tables { get; }

    /// <summary>Whether a table that exists afterwards may have had another definition or other rows before.</summary>
    public bool ChangesTables => Kind is not (null or DdlKind.CreateSchema or DdlKind.AlterSchema)
        && !(Kind is DdlKind.CreateTable && Has("TABLE", "IF", "NOT"));

    /// <summary>Whether it may define a foreign key.</summary>
    public bool HasReferences => Enumerable.Range(0, _tokens.Count).Any(at => Is(at, "REFERENCES"));

    /// <summary>Letter case is ignored, as servers with lower_case_table_names do.</summary>
    public bool Touches(TableName table) => Tables.Any(named =>
        named.Schema.Equals(table.Schema, StringComparison.OrdinalIgnoreCase)
        && (named.Table is "" || named.Table.Equals(table.Table, StringComparison.OrdinalIgnoreCase)));

    private void Tokenize(DdlReader reader)
    {
        try
        {
            while (!reader.IsAtEnd)
            {
                _tokens.Add(reader.Any());
            }
        }
        catch (DdlException)
        {
            // The subtask's parser refuses the statement for the same reason, if its table is moved.
        }
    }

    private IEnumerable<TableName> Destinations(string schema) =>
        from at in Enumerable.Range(0, Math.Max(_tokens.Count - 1, 0))
        where Kind is DdlKind.RenameTable ? Is(at, "TO")
            : Is(at, "RENAME") ? !Is(at + 1, "TO") && !Is(at + 1, "AS") && !Is(at + 1, "COLUMN")
            : (Is(at - 1, "RENAME") && !Is(at, "COLUMN")) || (Is(at - 1, "WITH") && Is(at, "TABLE"))
        select at + 3 < _tokens.Count && _tokens[at + 2] is { Kind: TokenKind.Symbol, Text: "." }
            ? new TableName(_tokens[at + 1].Text, _tokens[at + 3].Text)
            : new TableName(schema, _tokens[at + 1].Text);

    private bool Has(string first, string second, string third) =>
        Enumerable.Range(0, _tokens.Count).Any(at => Is(at, first) && Is(at + 1, second) && Is(at + 2, third));

    private bool Is(int at, string word) => at >= 0 && at < _tokens.Count && _tokens[at].Kind is TokenKind.Word
        && _tokens[at].Text.Equals(word, StringComparison.OrdinalIgnoreCase);
}
