using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using ActorOrchestrator.Cli.Grammar;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>One thing that ao does. To add one, write a class like its neighbours and name it in
/// <see cref="CommandTree"/>.</summary>
/// <remarks>Its constructor adds its arguments and options. It is asked once in a process.</remarks>
internal abstract class Verb : Command
{
    /// <param name="name">As it is typed.</param>
    /// <param name="what">What it does, a sentence.</param>
    /// <param name="example">Shown at the end of its help; it runs against <c>ao dev</c>.</param>
    protected Verb(string name, string what, string example)
        : base(name, what) => Example = example;

    /// <summary>What somebody could type.</summary>
    public string Example { get; }

    /// <summary>False if it works while the file of the cluster secret is missing.</summary>
    public bool UsesSecret { get; init; } = true;

    /// <summary>Does it.</summary>
    /// <returns>One of <see cref="ExitCodes"/>.</returns>
    /// <exception cref="CliException">It cannot be done.</exception>
    /// <exception cref="EtcdException">etcd refused, or was not reached.</exception>
    public abstract Task<int> RunAsync(Call call, CancellationToken stop);

    /// <summary>An option without a value.</summary>
    protected static Option<bool> Flag(string name, string what, params string[] aliases) =>
        new(name, aliases) { Description = what };

    /// <summary>An option with a value.</summary>
    /// <param name="name">As it is typed.</param>
    /// <param name="what">What it does, a sentence.</param>
    /// <param name="value">The value's name in the help.</param>
    protected static Option<T> Value<T>(string name, string what, string value) =>
        new(name) { Description = what, HelpName = value };

    /// <summary>An option with a number, such as a revision.</summary>
    protected static Option<long> Number(string name, string what) =>
        new(name) { Description = what, HelpName = "N", CustomParser = ParseNumber };

    /// <summary>An argument that must be a number.</summary>
    protected static Argument<long> RequiredNumber(string name, string what) =>
        new(name) { Description = what, CustomParser = ParseNumber };

    /// <summary>An argument that must be there.</summary>
    protected static Argument<T> Required<T>(string name, string what) => new(name) { Description = what };

    /// <summary>An argument that may be left out.</summary>
    protected static Argument<T> Optional<T>(string name, string what) =>
        new(name) { Description = what, Arity = ArgumentArity.ZeroOrOne };

    /// <summary>Reads a duration that was typed.</summary>
    /// <exception cref="CliException">It is none.</exception>
    protected TimeSpan ReadDuration(string text)
    {
        try
        {
            return Durations.Parse(text);
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", wrong.Message, $"For example `{Example}`.");
        }
    }

    private static long ParseNumber(ArgumentResult result)
    {
        string text = result.Tokens[0].Value;
        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number))
        {
            string name = (result.Parent as OptionResult)?.Option.Name ?? result.Argument.Name;
            result.AddError($"{name} is '{text}', which is not a number.");
        }

        return number;
    }
}
