using System.Collections.Frozen;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Finds the tables whose rows change in other ways than the log tells.</summary>
internal static class SourceTables
{
    private static readonly FrozenSet<string> RelevantWords = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase, "RENAME", "VERSIONING", "REFERENCES", "FOREIGN", "CONSTRAINT");

    /// <param name="session">The source.</param>
    /// <param name="reads">Which tables matter.</param>
    /// <param name="only">Some tables, or one schema; null for all.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<ImmutableDictionary<QualifiedName, SourceTable>> ReadAsync(
        SqlSession session, Func<QualifiedName, bool> reads, QualifiedName[]? only, CancellationToken stop)
    {
        var tables = (await session.TablesAsync(reads, stop, only).ConfigureAwait(false))
            .ToDictionary(table => table.Name, table => new SourceTable(table.IsVersioned));
        IEnumerable<QualifiedName[]> scopes = only is null or [{ Table: "" }]
            ? tables.Keys.Select(name => name with { Table = "" }).Distinct().Chunk(1)
            : tables.Keys.Chunk(only.Length);
        foreach (QualifiedName[] scope in scopes.ToArray())
        {
            // MariaDB shows the actions of a key in information_schema only to accounts that may write.
            const string Children = "SELECT DISTINCT TABLE_SCHEMA, TABLE_NAME FROM information_schema.KEY_COLUMN_USAGE "
                + "WHERE REFERENCED_TABLE_NAME IS NOT NULL";
            List<string[]> children =
                await session.TextsAsync(SqlSession.Restricted(Children, scope), stop).ConfigureAwait(false);
            foreach (QualifiedName child in children.Select(row => new QualifiedName(row[0], row[1])))
            {
                if (tables.TryGetValue(child, out SourceTable table))
                {
                    bool hasCascade = await HasCascadeAsync(session, child, stop).ConfigureAwait(false);
                    tables[child] = table with { HasCascade = hasCascade };
                }
            }
        }

        return [.. tables];
    }

    /// <summary>Waits briefly for the end of a DDL on a table or schema. The log has a statement before the server
    /// commits it, with semi-synchronous replication long before; MySQL's information_schema does not wait for that.
    /// </summary>
    /// <returns>False if it is still locked.</returns>
    public static async Task<bool> IsCommittedAsync(SqlSession session, QualifiedName name, CancellationToken stop)
    {
        try
        {
            string what = name.Table is "" ? $"DATABASE {Quoted.Write(name.Schema)}" : $"TABLE {name}";
            await session.TextsAsync($"SHOW CREATE {what}", stop).ConfigureAwait(false);
            return true;
        }
        catch (BinlogException answer) when (answer.ServerError is not 0)
        {
            // Only the lock matters here: a table that is gone or cannot be shown is not waited for.
            return !SqlSession.IsLocked(answer);
        }
    }

    /// <summary>The tables of a DDL, with the new names that it gives.</summary>
    public static IEnumerable<QualifiedName> NamedBy(QueryEvent query, StatementHead head)
    {
        List<Token> tokens = head.Kind is DdlKind.RenameTable or DdlKind.AlterTable ? Tokens(query) : [];
        IEnumerable<QualifiedName> renamed =
            from at in Enumerable.Range(0, Math.Max(tokens.Count - 1, 0))
            where Is(tokens[at], "RENAME") || Is(tokens[at], "TO") || Is(tokens[at], "AS")
            select at + 3 < tokens.Count && tokens[at + 2] is { Kind: TokenKind.Symbol, Text: "." }
                ? new QualifiedName(tokens[at + 1].Text, tokens[at + 3].Text)
                : new QualifiedName(query.Schema, tokens[at + 1].Text);
        return head.Tables.Concat(renamed).Distinct();
    }

    /// <summary>Whether a statement certainly leaves the names of tables, their versioning and their foreign keys as
    /// they are.</summary>
    public static bool IsPlainAlter(QueryEvent query, StatementHead head) =>
        head is { Kind: DdlKind.AlterTable, Tables.Length: 1 }
        && !Tokens(query).Exists(token => token.Kind is TokenKind.Word && RelevantWords.Contains(token.Text));

    /// <summary>Whether history rows of the statement's table follow it in the log.</summary>
    public static bool AddsVersioning(QueryEvent query)
    {
        List<Token> tokens = query.Sql.Contains("VERSIONING", StringComparison.OrdinalIgnoreCase) ? Tokens(query) : [];
        return Enumerable.Range(0, Math.Max(tokens.Count - 2, 0)).Any(at =>
            (Is(tokens[at], "ADD") || Is(tokens[at], "WITH"))
            && Is(tokens[at + 1], "SYSTEM") && Is(tokens[at + 2], "VERSIONING"));
    }

    /// <summary>Whether a CREATE TABLE or an ALTER TABLE has a foreign key that changes rows.</summary>
    public static bool AddsCascade(QueryEvent query) =>
        query.Sql.Contains("REFERENCES", StringComparison.OrdinalIgnoreCase) && HasCascade(Tokens(query));

    private static bool HasCascade(List<Token> tokens) =>
        Enumerable.Range(0, Math.Max(tokens.Count - 2, 0)).Any(at => Is(tokens[at], "ON")
            && (Is(tokens[at + 1], "DELETE") || Is(tokens[at + 1], "UPDATE"))
            && (Is(tokens[at + 2], "CASCADE") || Is(tokens[at + 2], "SET")));

    private static async Task<bool> HasCascadeAsync(SqlSession session, QualifiedName table, CancellationToken stop)
    {
        try
        {
            List<string[]> shown = await session.TextsAsync($"SHOW CREATE TABLE {table}", stop).ConfigureAwait(false);

            // Words are enough, so that a feed can also read a table whose definition the parser refuses.
            return HasCascade(Tokens(shown[0][1], default));
        }
        catch (BinlogException away) when (
            SqlSession.IsNoSuchTable(away) || SqlSession.IsLocked(away) || SqlSession.IsDenied(away))
        {
            // A DDL has it, and will be in the log; or the account may read only some of its columns.
            return false;
        }
    }

    private static bool Is(Token token, string word) =>
        token.Kind is TokenKind.Word && token.Text.Equals(word, StringComparison.OrdinalIgnoreCase);

    private static List<Token> Tokens(QueryEvent query) => Tokens(query.Sql, (TextModes)(query.SqlMode ?? 0));

    private static List<Token> Tokens(string sql, TextModes modes)
    {
        var tokenizer = new Tokenizer(sql, modes);
        List<Token> tokens = [];
        try
        {
            while (tokenizer.Read() is { Kind: not TokenKind.End } token)
            {
                tokens.Add(token);
            }
        }
        catch (DdlException)
        {
            // The server has executed it, so a quote that does not end is one that was decoded wrongly.
        }

        return tokens;
    }
}
