using System.Globalization;

namespace ActorOrchestrator.TestRunner;

/// <summary>Which tests were asked for. Classes say where they belong by the trait <c>Tier</c> of tests/Support.
/// </summary>
/// <param name="IsUnit"><c>--unit</c>: quick tests without a server.</param>
/// <param name="IsSlow"><c>--slow</c>: all tests that a run without options leaves out.</param>
/// <param name="Filter"><c>--filter</c>: an expression of <c>dotnet test</c>. By itself, it searches both tiers.
/// </param>
/// <param name="Rounds"><c>--repeat</c>: how often each test runs.</param>
internal sealed record Selection(bool IsUnit = false, bool IsSlow = false, string? Filter = null, int Rounds = 1)
{
    private const int RoundsMax = 10_000;

    /// <summary><c>--library</c>: only the projects of the library's solution filter.</summary>
    public bool IsLibrary { get; init; }

    /// <summary><c>--since</c>: only the projects that the changes after this commit affect.</summary>
    public string? Since { get; init; }

    /// <summary>Whether a project may have no test that was asked for.</summary>
    public bool IsFiltered => Filter is not null;

    public bool ReachesSlowTier => IsSlow || (IsFiltered && !IsUnit);

    /// <summary>The default tests keep two cores busy with two projects. The slow ones wait more.</summary>
    public int SharedLanes => IsSlow ? 3 : 2;

    /// <summary>The expression that selects the tests of a project that run alone.</summary>
    public string AloneExpression => Narrowed("Tier=Alone");

    /// <exception cref="FormatException">An option is unknown, or the options contradict each other.</exception>
    public static Selection Parse(ReadOnlySpan<string> options)
    {
        Selection selection = options switch
        {
            [] => new(),
            ["--unit", .. var rest] => Parse(rest) with { IsUnit = true },
            ["--slow", .. var rest] => Parse(rest) with { IsSlow = true },
            ["--library", .. var rest] => Parse(rest) with { IsLibrary = true },
            ["--since", var commit, .. var rest] => Parse(rest) with { Since = commit },
            ["--filter", var filter, .. var rest] => Parse(rest) with { Filter = filter },
            ["--repeat", var count, .. var rest] => Parse(rest) with { Rounds = ParseRounds(count) },
            _ => throw new FormatException($"Unknown option '{options[0]}': run ./build.sh help."),
        };
        return selection is { IsUnit: true, IsSlow: true }
            ? throw new FormatException("Give only one of --unit and --slow: they share no test.")
            : selection;
    }

    /// <summary>Whether a project is built at all.</summary>
    public bool Covers(TestProject project) => project.IsOfLibrary || !IsLibrary;

    /// <summary>Whether a project is worth starting for its tests that do not run alone.</summary>
    /// <param name="project">The project.</param>
    /// <param name="tiers">The tiers that its classes name.</param>
    public bool Includes(TestProject project, IReadOnlySet<string> tiers) => this switch
    {
        { IsSlow: true } => project.IsSlow || tiers.Contains("Slow"),
        { IsUnit: true } => !project.IsSlow && (!project.NeedsServer || tiers.Contains("Unit")),
        _ => !project.IsSlow || IsFiltered,
    };

    /// <summary>What is installed for a project before a run. That of slow tests waits for <c>--slow</c>, also if a
    /// filter might find one of them.</summary>
    public IEnumerable<Need> NeedsOf(TestProject project) => IsUnit || (project.IsSlow && !IsSlow)
        ? []
        : project.Needs.Where(need => IsSlow || !need.IsSlow);

    /// <summary>The expression that selects the tests of a project that do not run alone.</summary>
    /// <remarks>Whatever its traits say, each test matches exactly one of three expressions: that without options,
    /// that of <c>--slow</c>, and <see cref="AloneExpression"/>.</remarks>
    public string ExpressionFor(TestProject project)
    {
        const string NotAlone = "Tier!=Alone", Default = $"Tier!=Slow&{NotAlone}";
        return Narrowed(this switch
        {
            { IsUnit: true } => project.NeedsServer ? $"Tier=Unit&{Default}" : $"{Default}&Tier!=Full",
            { IsSlow: true } => project.IsSlow ? NotAlone : $"Tier=Slow&{NotAlone}",
            _ => IsFiltered ? NotAlone : Default,
        });
    }

    private string Narrowed(string tier) => Filter is null ? tier : $"({tier})&({Filter})";

    private static int ParseRounds(string text)
    {
        if (!int.TryParse(text, CultureInfo.InvariantCulture, out int rounds) || rounds is < 1 or > RoundsMax)
        {
            throw new FormatException($"--repeat needs a number from 1 to {RoundsMax}, not '{text}'.");
        }

        return rounds;
    }
}
