using System.CommandLine;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Words that are typed in their order, or each behind its option: <c>orders east shop.t</c> and
/// <c>orders -s east -t shop.t</c> are the same.</summary>
internal sealed class Places
{
    private readonly Verb _verb;
    private readonly ImmutableArray<Place> _places;

    /// <summary>Adds them to a verb, behind the arguments that it has.</summary>
    public Places(Verb verb, params ImmutableArray<Place> places)
    {
        (_verb, _places) = (verb, places);
        foreach (Place place in places)
        {
            verb.Add(place.Word);
            if (place.Option is { } option)
            {
                verb.Add(option);
            }
        }
    }

    /// <summary>What was said for each.</summary>
    /// <returns>Null for an optional one that was not.</returns>
    /// <exception cref="CliException">One is missing, or there is a word too many.</exception>
    public ImmutableArray<string?> Read(ParseResult arguments)
    {
        string?[] said =
            [.. _places.Select(place => place.Option is { } option ? arguments.GetValue(option) : null)];
        var words = new Queue<string>(_places.Select(place => arguments.GetValue(place.Word)).OfType<string>());
        int needed = _places.Zip(said).Count(one => one is { First.IsOptional: false, Second: null });
        foreach ((int i, Place place) in _places.Index().Where(place => said[place.Index] is null))
        {
            // What may be left out gets a word only if there are enough for the others.
            if (!place.IsOptional)
            {
                needed--;
                said[i] = words.TryDequeue(out string? word) ? word : throw Wrong($"{place.Word.Name} is missing.");
            }
            else if (words.Count > needed)
            {
                said[i] = words.Dequeue();
            }
        }

        return words.TryPeek(out string? extra) ? throw Wrong($"Unexpected argument '{extra}'.") : [.. said];
    }

    private CliException Wrong(string text) =>
        CliException.Usage("AO-CLI-9003", text, $"For example `{_verb.Example}`.");
}

/// <summary>A place for a word.</summary>
/// <param name="Name">Such as <c>SOURCE</c>.</param>
/// <param name="What">What it is, a sentence.</param>
/// <param name="IsOptional">Whether it may be left out.</param>
internal sealed record Place(string Name, string What, bool IsOptional = false)
{
    /// <summary>A source: also <c>-s</c>.</summary>
    public static Place Source => new("SOURCE", "The source.") { Option = OptionOf("--source", "-s", "SOURCE") };

    /// <summary>A table of a source: also <c>-t</c>.</summary>
    public static Place Table(string what, bool isOptional = false) =>
        new("TABLE", what, isOptional) { Option = OptionOf("--table", "-t", "TABLE") };

    /// <summary>The word.</summary>
    public Argument<string?> Word { get; } = new(Name) { Description = What, Arity = ArgumentArity.ZeroOrOne };

    /// <summary>The option; null for none.</summary>
    public Option<string?>? Option { get; private init; }

    private static Option<string?> OptionOf(string name, string alias, string value) =>
        new(name, alias) { Description = $"The same as {value}.", HelpName = value };
}
