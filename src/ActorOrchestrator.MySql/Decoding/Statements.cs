using System.Text;
using ActorOrchestrator.MySql.Events;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>Tells logged statements apart by their keywords.</summary>
internal static class Statements
{
    /// <summary>Savepoints and XA. The servers write these themselves, in one spelling and in UTF-8.</summary>
    public static BinlogEvent? Control(QueryEvent query)
    {
        string? After(ReadOnlySpan<byte> prefix) => query.SqlBytes.Span.StartsWith(prefix)
            ? Encoding.UTF8.GetString(query.SqlBytes.Span[prefix.Length..])
            : null;

        return After("SAVEPOINT "u8) is { } set ? new SavepointEvent(Unquote(set), IsRollback: false)
            : After("ROLLBACK TO "u8) is { } back ? new SavepointEvent(Unquote(back), IsRollback: true)
            : After("XA "u8)?.Split(' ') is [string word, string xid, ..] && Enum.TryParse(word, true, out XaStep step)
                ? new XaEvent(step, xid)
            : null;
    }

    public static bool ChangesRows(QueryEvent query)
    {
        IEnumerable<string> words = Words(query);
        if (words.FirstOrDefault() is "SET")
        {
            // MariaDB's SET STATEMENT ... FOR stands before the statement proper.
            words = words.ElementAtOrDefault(1) is "STATEMENT" ? words.SkipWhile(one => one is not "FOR").Skip(1) : [];
        }

        return words.Take(4).ToArray() switch
        {
            ["INSERT" or "UPDATE" or "DELETE" or "REPLACE" or "LOAD" or "WITH", ..] => true,

            // Logged only if they call a function that writes.
            ["SELECT" or "DO" or "CALL", ..] => true,
            ["ANALYZE", "INSERT" or "UPDATE" or "DELETE" or "REPLACE" or "FORMAT", ..] => true,
            ["CREATE", "TABLE", ..] or ["CREATE", "OR", "REPLACE", "TABLE"] => HasQuery(words),
            _ => false,
        };
    }

    // A query begins with SELECT, with a second TABLE, or with VALUES that are not those of a partition.
    private static bool HasQuery(IEnumerable<string> words) => words.Where(word => word is "TABLE").Skip(1).Any()
        || words.Zip(words.Skip(1).Append("")).Any(pair => pair is ("SELECT", _) or ("VALUES", not ("LESS" or "IN")));

    /// <summary>The bare words in upper case, without strings, comments, and names after a dot.</summary>
    private static IEnumerable<string> Words(QueryEvent query)
    {
        string sql = query.Sql;
        for (int at = 0; at < sql.Length;)
        {
            int start = at;
            while (at < sql.Length && (char.IsAsciiLetterOrDigit(sql[at]) || sql[at] is '_' or '$' or > '\x7f'))
            {
                at++;
            }

            if (at == start)
            {
                at += Skipped(sql.AsSpan(at), query);
            }
            else if (start == 0 || sql[start - 1] != '.')
            {
                yield return sql[start..at].ToUpperInvariant();
            }
        }
    }

    private static int Skipped(ReadOnlySpan<char> rest, QueryEvent query) => rest switch
    {
        // The server executes what a versioned comment holds.
        ['/', '*', '!', ..] or ['/', '*', 'M', '!', ..] =>
            rest.Length - rest[Past(rest, "!")..].TrimStart("0123456789").Length,
        ['/', '*', ..] => 2 + Past(rest[2..], "*/"),
        ['#', ..] or ['-', '-', <= ' ', ..] => Past(rest, "\n"),
        ['`', ..] => Quoted(rest, hasEscapes: false),
        ['\'', ..] => Quoted(rest, !query.NoBackslashEscapes),
        ['"', ..] => Quoted(rest, !query.NoBackslashEscapes && !query.AnsiQuotes),
        _ => 1,
    };

    private static int Past(ReadOnlySpan<char> rest, string end) =>
        rest.IndexOf(end, StringComparison.Ordinal) is >= 0 and int at ? at + end.Length : rest.Length;

    private static int Quoted(ReadOnlySpan<char> rest, bool hasEscapes)
    {
        int at = 1;
        while (at < rest.Length && rest[at] != rest[0])
        {
            at += hasEscapes && rest[at] == '\\' ? 2 : 1;
        }

        return at + 1;
    }

    private static string Unquote(string name) => name is ['`' or '"', .. string inner, _]
        ? inner.Replace(name[..1] + name[..1], name[..1], StringComparison.Ordinal)
        : name;
}
