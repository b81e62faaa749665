using System.Globalization;

namespace ActorOrchestrator.TestRunner;

/// <summary>Which tests were asked for. Classes say where they belong by the trait <c>Tier</c> of tests/Support.
/// </summary>
/// <param name="IsUnit"><c>--unit</c>: quick tests without a server.</param>
/// <param name="IsSlow"><c>--slow</c>: what CI runs after the default tests.</param>
/// <param name="Filter"><c>--filter</c>: an expression of <c>dotnet test</c>. Alone, it searches all tiers.</param>
/// <param name="Rounds"><c>--repeat</c>: how often each test runs.</param>
internal sealed record Selection(bool IsUnit = false, bool IsSlow = false, string? Filter = null, int Rounds = 1)
{
    private const int RoundsMax = 10_000;

    /// <summary><c>--library</c>: only the projects of the library's solution filter.</summary>
    public bool IsLibrary { get; init; }

    /// <summary><c>--extended</c>: what neither a run without options nor <c>--slow</c> includes.</summary>
    public bool IsExtended { get; init; }

    /// <summary>Whether slow projects, and the programs that only slow tests need, are part of the run.</summary>
    public bool IsBeyondDefault => IsSlow || IsExtended;

    /// <exception cref="FormatException">An option is unknown, or the options contradict each other.</exception>
    public static Selection Parse(ReadOnlySpan<string> options)
    {
        Selection selection = options switch
        {
            [] => new(),
            ["--unit", .. var rest] => Parse(rest) with { IsUnit = true },
            ["--slow", .. var rest] => Parse(rest) with { IsSlow = true },
            ["--extended", .. var rest] => Parse(rest) with { IsExtended = true },
            ["--library", .. var rest] => Parse(rest) with { IsLibrary = true },
            ["--filter", var filter, .. var rest] => Parse(rest) with { Filter = filter },
            ["--repeat", var count, .. var rest] => Parse(rest) with { Rounds = ParseRounds(count) },
            _ => throw new FormatException($"Unknown option '{options[0]}': run ./build.sh help."),
        };
        return selection is { IsUnit: true, IsBeyondDefault: true } or { IsSlow: true, IsExtended: true }
            ? throw new FormatException("Give only one of --unit, --slow and --extended: they share no test.")
            : selection;
    }

    /// <summary>Whether a project is built at all.</summary>
    public bool Covers(TestProject project) => project.IsOfLibrary || !IsLibrary;

    /// <summary>Whether a project is worth starting.</summary>
    /// <param name="project">The project.</param>
    /// <param name="tiers">The tiers that its classes name.</param>
    public bool Includes(TestProject project, IReadOnlySet<string> tiers) => this switch
    {
        { IsExtended: true } => tiers.Contains("Extended"),
        { IsSlow: true } => project.IsSlow || tiers.Contains("Slow"),
        { IsUnit: true } => !project.IsSlow && (!project.NeedsServer || tiers.Contains("Unit")),
        _ => !project.IsSlow || Filter is not null,
    };

    /// <summary>What is installed for a project before a run. That of slow tests waits for <c>--slow</c>, also if a
    /// filter might find one of them.</summary>
    public IEnumerable<Need> NeedsOf(TestProject project) => IsUnit || (project.IsSlow && !IsBeyondDefault)
        ? []
        : project.Needs.Where(need => IsBeyondDefault || !need.IsSlow);

    /// <summary>The expression that selects in a project; null selects all.</summary>
    /// <remarks>Each test matches exactly one of the expressions for no option, <c>--slow</c> and <c>--extended</c>,
    /// whatever its traits say.</remarks>
    public string? ExpressionFor(TestProject project)
    {
        const string Default = "Tier!=Slow&Tier!=Extended";
        string? tier = this switch
        {
            { IsUnit: true } => project.NeedsServer ? $"Tier=Unit&{Default}" : $"{Default}&Tier!=Full",
            { IsSlow: true } => project.IsSlow ? "Tier!=Extended" : "Tier=Slow&Tier!=Extended",
            { IsExtended: true } => "Tier=Extended",
            _ => Filter is null ? Default : null,
        };
        return tier is not null && Filter is not null ? $"({tier})&({Filter})" : tier ?? Filter;
    }

    private static int ParseRounds(string text)
    {
        if (!int.TryParse(text, CultureInfo.InvariantCulture, out int rounds) || rounds is < 1 or > RoundsMax)
        {
            throw new FormatException($"--repeat needs a number from 1 to {RoundsMax}, not '{text}'.");
        }

        return rounds;
    }
}
