using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>Which keys a verb is about, said as etcdctl does: KEY [RANGE_END], --prefix, --from-key.</summary>
internal sealed class KeyArguments
{
    private readonly Argument<string> _key = new("KEY") { Description = "The key, or the start of a range." };

    private readonly Argument<string?> _end = new("RANGE_END")
    {
        Description = "The end of the range (exclusive).",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<bool> _prefix = new("--prefix") { Description = "Selects all keys that start with KEY." };

    private readonly Option<bool> _fromKey = new("--from-key") { Description = "Selects all keys >= KEY." };

    /// <summary>Adds them to a verb.</summary>
    public KeyArguments(Command verb)
    {
        verb.Add(_key);
        verb.Add(_end);
        verb.Add(_prefix);
        verb.Add(_fromKey);
    }

    /// <summary>The keys.</summary>
    /// <exception cref="CliException">Together they make no sense.</exception>
    public KeyRange Read(ParseResult arguments)
    {
        string key = arguments.GetRequiredValue(_key);
        string? end = arguments.GetValue(_end);
        bool prefix = arguments.GetValue(_prefix);
        bool fromKey = arguments.GetValue(_fromKey);
        if ((prefix ? 1 : 0) + (fromKey ? 1 : 0) + (end is null ? 0 : 1) > 1)
        {
            throw CliException.Usage(
                "AO-CLI-9003", "RANGE_END, --prefix and --from-key are mutually exclusive.", "Use only one of them.");
        }

        return (key, end) switch
        {
            ("", _) when prefix || fromKey => KeyRange.EntireStore,
            ("", _) => throw CliException.Usage(
                "AO-CLI-9003", "The key must not be empty.", "For all keys, use \"\" --prefix."),
            (_, { Length: > 0 }) => KeyRange.Between(key, end),
            _ when prefix => KeyRange.Prefix(key),
            _ when fromKey => KeyRange.From(key),
            _ => KeyRange.Single(key),
        };
    }

    /// <summary>How people read a range.</summary>
    public static string Text(KeyRange range)
    {
        string first = UserText.Escape(Escapes.Of(range.Key));
        return range switch
        {
            _ when range == KeyRange.EntireStore => "all keys",
            { End.IsEmpty: true } => first,
            _ when range.End == KeyRange.EntireStore.End => $"the keys from {first} on",
            _ when range == KeyRange.Prefix(range.Key) => $"the keys under {first}",
            _ => $"the keys from {first} to {UserText.Escape(Escapes.Of(range.End))}",
        };
    }

    /// <summary>The columns of a pair.</summary>
    public static ImmutableArray<Column> PairColumns { get; } =
        [new("key", IsLong: true), new("value", IsLong: true), "revision", "version", "lease"];

    /// <summary>Pairs as a table.</summary>
    public static Report Pairs(IReadOnlyList<KeyValue> pairs) => new(PairColumns, new LazyRows<KeyValue>(pairs, Pair));

    /// <summary>A pair as a row.</summary>
    public static Row Pair(KeyValue pair) => new(
        Escapes.Of(pair.Key), Escapes.Of(pair.Value), pair.ModRevision, pair.Version, LeaseIds.Text(pair.Lease));
}
