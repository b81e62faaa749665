using System.Text.RegularExpressions;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>What an account may do, by the lines of SHOW GRANTS, which include its active roles.</summary>
internal sealed partial class Grants(IEnumerable<string> lines)
{
    private readonly ImmutableArray<Grant> _all =
        [.. lines.Select(line => Line.Match(line)).Where(match => match.Success).Select(match => new Grant(match))];

    /// <summary>TiDB before 7.4 does not quote the names.</summary>
    [GeneratedRegex(
        @"^(GRANT|(?<revoke>REVOKE)) (?<what>.+?) ON (\*|`(?<schema>([^`]|``)+)`|(?<schema>[^`]+?))"
            + @"\.(\*|`(?<table>([^`]|``)+)`|(?<table>[^`.]+?)) (TO|FROM) ",
        RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Line { get; }

    [GeneratedRegex(@"\\?.", RegexOptions.Singleline, 10_000)]
    private static partial Regex PatternLetter { get; }

    /// <summary>The schemas that MySQL's partial revokes take out of a global grant.</summary>
    public IEnumerable<string> RevokedSchemas => _all.Where(grant => grant.IsRevoked).Select(grant => grant.Schema);

    /// <summary>CURRENT_USER() as GRANT takes it.</summary>
    public static string AccountOf(string user)
    {
        int at = user.LastIndexOf('@');
        return $"{Quoted.Text(user[..Math.Max(0, at)])}@{Quoted.Text(user[(at + 1)..])}";
    }

    /// <summary>The regular expression for a pattern of LIKE.</summary>
    public static string LikeAsRegex(string pattern)
    {
        return $"^{PatternLetter.Replace(pattern, letter => Translate(letter.Value))}$";

        static string Translate(string letter) => letter switch
        {
            "%" => ".*",
            "_" => ".",
            _ => Regex.Escape(letter[^1..]),
        };
    }

    /// <param name="privilege">Such as <c>LOCK TABLES</c>.</param>
    /// <param name="schema">Empty for the whole server.</param>
    /// <param name="table">Empty for the whole schema.</param>
    public bool Has(string privilege, string schema = "", string table = "")
    {
        Grant[] found = [.. _all.Where(grant => grant.Covers(privilege, schema, table))];

        // MySQL's partial revokes take a schema out of a global grant.
        return found.Any(grant => !grant.IsRevoked && (!grant.IsGlobal || !found.Any(other => other.IsRevoked)));
    }

    private sealed class Grant(Match line)
    {
        private readonly string[] _privileges = line.Groups["what"].Value.Split(',', StringSplitOptions.TrimEntries);
        private readonly string _schema = line.Groups["schema"].Value.Replace("``", "`", StringComparison.Ordinal);
        private readonly string _table = line.Groups["table"].Value.Replace("``", "`", StringComparison.Ordinal);

        public bool IsRevoked { get; } = line.Groups["revoke"].Success;

        public string Schema => _schema;

        public bool IsGlobal => _schema is "";

        private Regex Schemas => field ??= new Regex(LikeAsRegex(_schema), RegexOptions.NonBacktracking);

        public bool Covers(string privilege, string schema, string table) =>
            _privileges.Any(one => one is "ALL PRIVILEGES" || one.Equals(privilege, StringComparison.Ordinal))
            && (IsGlobal
                || (_table is "" ? schema is not "" && Schemas.IsMatch(schema) : (_schema, _table) == (schema, table)));
    }
}
