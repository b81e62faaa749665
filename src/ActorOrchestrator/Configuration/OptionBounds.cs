using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>Compares options with what they may be. Pure.</summary>
internal static class OptionBounds
{
    /// <param name="options">An object with options.</param>
    /// <param name="sources">Where its values came from.</param>
    /// <param name="all">The options of its class.</param>
    /// <param name="path">What stands before the keys in messages, such as <c>reactors.Teller.</c>.</param>
    public static IEnumerable<OptionFault> FaultsOf(
        object options, OptionSources sources, ImmutableArray<Option> all, string path = "")
    {
        foreach (Option option in all)
        {
            if (option is { Allowed: { } allowed } && option.Get(options) is { } value
                && Violation(option, value, allowed, options, all) is { } violation)
            {
                OptionSource? source = sources.Of(option.Name);
                yield return new OptionFault(
                    "AO-CFG-0001",
                    $"{path}{option.Key} = {option.Write(value)} ({source?.ToString() ?? "default"}) {violation}. "
                        + $"Allowed: {Describe(option)}"
                        + (option.Default is { } usual ? $"; {option.Write(usual)} is the default." : "."),
                    source);
            }
        }
    }

    /// <summary>What an option may be, such as <c>2 s to 1 h</c>.</summary>
    public static string Describe(Option option)
    {
        AllowedAttribute allowed = option.Allowed!;
        string from = (allowed.IsAbove ? "above " : "") + Shown(option, allowed.From);
        return (allowed.To.Length == 0 ? $"{from} at least" : $"{from} to {Shown(option, allowed.To)}")
            + (allowed.InSeconds ? ", in whole seconds" : "")
            + (allowed.OrInfinite ? ", or infinite" : "");
    }

    private static string? Violation(
        Option option, object value, AllowedAttribute allowed, object options, ImmutableArray<Option> all)
    {
        if (value is TimeSpan infinite && infinite == Timeout.InfiniteTimeSpan)
        {
            return allowed.OrInfinite ? null : "has no end";
        }

        double measure = Option.Measure(value);
        double from = option.Resolve(allowed.From, options, all);
        return measure < from ? $"is below {Shown(option, allowed.From)}"
            : allowed.IsAbove && measure <= from ? $"is not above {Shown(option, allowed.From)}"
            : allowed.To.Length > 0 && measure > option.Resolve(allowed.To, options, all)
                ? $"is above {Shown(option, allowed.To)}"
            : allowed.InSeconds && measure % TimeSpan.TicksPerSecond != 0 ? "is not in whole seconds"
            : null;
    }

    // A value is shown as all values are; another option by its key.
    private static string Shown(Option option, string bound) =>
        option.Read(bound, out object value) is null ? option.Write(value) : bound;
}
