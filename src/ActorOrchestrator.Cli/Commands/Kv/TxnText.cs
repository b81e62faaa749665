using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Kv;

/// <summary>Reads a transaction as <c>etcdctl txn</c> does. Pure.</summary>
/// <remarks>
/// Three parts with an empty line after each: compares such as <c>mod("/a") = "5"</c>, operations for when all hold,
/// and operations for when one does not. An operation is written like its verb: <c>put /a 1</c>. Parts at the end may
/// be left out.
/// </remarks>
internal static partial class TxnText
{
    /// <summary>Reads the lines.</summary>
    /// <exception cref="CliException">A line cannot be read; the message says which.</exception>
    public static TxnRequest Parse(IEnumerable<string> lines)
    {
        var txn = new TxnRequest();
        var verbs = new RootCommand { new KvGet(), new KvPut(), new KvDel() };
        int part = 0;
        foreach ((int number, string line) in lines.Index())
        {
            if (string.IsNullOrWhiteSpace(line))
            {
                part++;
                continue;
            }

            try
            {
                Add(txn, part, line, verbs);
            }
            catch (Exception wrong) when (wrong is FormatException or CliException)
            {
                throw CliException.Usage("AO-CLI-9020", $"Line {number + 1} cannot be read: {wrong.Message}");
            }
        }

        return txn;
    }

    private static void Add(TxnRequest txn, int part, string line, Command verbs)
    {
        switch (part)
        {
            case 0:
                txn.Compare.Add(ParseCompare(line));
                break;
            case 1:
                txn.Success.Add(ParseOperation(line, verbs));
                break;
            case 2:
                txn.Failure.Add(ParseOperation(line, verbs));
                break;
            default:
                throw new FormatException("A transaction has only three parts.");
        }
    }

    private static Compare ParseCompare(string line)
    {
        if (CompareLine.Match(line) is not { Success: true } match)
        {
            throw new FormatException($"'{line.Trim()}' is not a compare such as mod(\"/a\") = \"5\".");
        }

        var key = KeyRange.Single(Escapes.Parse(match.Groups["key"].Value));
        string value = match.Groups["value"].Value;
        string target = match.Groups["target"].Value;
        if (target is "val" or "value")
        {
            ValueGuard guard = Guard.Value(key);
            Google.Protobuf.ByteString bytes = Escapes.Parse(value);
            return match.Groups["operator"].Value switch
            {
                "=" => guard.EqualTo(bytes),
                "!=" => guard.NotEqualTo(bytes),
                ">" => guard.GreaterThan(bytes),
                _ => guard.LessThan(bytes),
            };
        }

        NumberGuard numbers = target switch
        {
            "c" or "create" => Guard.CreateRevision(key),
            "m" or "mod" => Guard.ModRevision(key),
            "ver" or "version" => Guard.Version(key),
            "lease" => Guard.Lease(key),
            _ => throw new FormatException($"'{target}' is not one of create, mod, value, version, lease."),
        };
        NumberStyles style = target is "lease" ? NumberStyles.AllowHexSpecifier : NumberStyles.None;
        long number = long.TryParse(value, style, CultureInfo.InvariantCulture, out long parsed)
            ? parsed
            : throw new FormatException($"'{value}' is not a number.");
        return match.Groups["operator"].Value switch
        {
            "=" => numbers.EqualTo(number),
            "!=" => numbers.NotEqualTo(number),
            ">" => numbers.GreaterThan(number),
            _ => numbers.LessThan(number),
        };
    }

    private static RequestOp ParseOperation(string line, Command verbs)
    {
        ParseResult parsed = Ao.Parse(verbs, Words.Complete(verbs, Words.Split(line)));
        return parsed switch
        {
            { CommandResult.Command: IOperation verb, Errors: [] } => verb.ToOperation(parsed),
            _ when UsageErrors.First(parsed) is { } error => throw new FormatException(error),
            _ => throw new FormatException($"'{line.Trim()}' is not one of get, put, del."),
        };
    }

    [GeneratedRegex(
        """^\s*(?<target>\w+)\s*\(\s*"(?<key>([^"\\]|\\.)+)"\s*\)\s*"""
        + """(?<operator>!?=|<|>)\s*("(?<value>([^"\\]|\\.)*)"|(?<value>\d+))\s*$""",
        RegexOptions.ExplicitCapture,
        1000)]
    private static partial Regex CompareLine { get; }
}
