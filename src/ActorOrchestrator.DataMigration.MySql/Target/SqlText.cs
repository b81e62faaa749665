using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Small operations on SQL text.</summary>
internal static class SqlText
{
    /// <summary>Cuts SQL into quoted names, quoted texts, words, and single other characters. Nothing is lost.
    /// </summary>
    public static IEnumerable<string> Pieces(string sql)
    {
        for (int at = 0; at < sql.Length;)
        {
            int end = sql[at] is '`' or '\'' ? QuoteEnd(sql, at) : at + 1;
            while (IsWord(sql[at]) && end < sql.Length && IsWord(sql[end]))
            {
                end++;
            }

            yield return sql[at..end];
            at = end;
        }
    }

    /// <summary>32 hexadecimal digits that stand for some texts, in keys and in names of locks.</summary>
    public static string Digest(params IEnumerable<string> parts) => Convert.ToHexStringLower(
        SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(parts.Select(Quoted.Text)))).AsSpan(0, 16));

    private static bool IsWord(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '_';

    private static int QuoteEnd(string sql, int start)
    {
        char quote = sql[start];
        for (int at = start + 1; at < sql.Length - 1; at++)
        {
            if ((sql[at] is '\\' && quote is '\'') || (sql[at] == quote && sql[at + 1] == quote))
            {
                at++;
            }
            else if (sql[at] == quote)
            {
                return at + 1;
            }
        }

        return sql.Length;
    }
}
