using System.CommandLine;
using System.CommandLine.Parsing;

namespace ActorOrchestrator.Cli.Grammar;

/// <summary>What is wrong with the arguments of a verb, in our words. Pure.</summary>
internal static class UsageErrors
{
    /// <summary>The first thing that is wrong; null if nothing is.</summary>
    public static string? First(ParseResult parsed)
    {
        if (parsed.Errors is not [var error, ..])
        {
            return null;
        }

        Argument? missing = parsed.CommandResult.Command.Arguments.FirstOrDefault(argument =>
            argument.Arity.MinimumNumberOfValues > 0 && parsed.GetResult(argument) is null or { Tokens: [] });
        return ValueMissing(parsed)
            ?? (missing is not null ? $"{missing.Name} is missing."
            : parsed.UnmatchedTokens is [var extra, ..] ? $"Unexpected argument '{extra}'."
            : error.Message);
    }

    /// <summary>That an option has no value; null if each has one.</summary>
    public static string? ValueMissing(ParseResult parsed) => parsed.Errors
        .Select(one => one.SymbolResult as OptionResult)
        .Where(option => option is { IdentifierToken: not null, Tokens: [] })
        .Select(option => $"{option!.IdentifierToken!.Value} needs a value.")
        .FirstOrDefault();
}
