namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>Sources and targets beside the built-in <c>event-log</c>, <c>files</c> and <c>memory</c>. Immutable.
/// </summary>
/// <remarks>Workers call the functions whenever a subtask starts or retries, several at once. They should not connect:
/// the first call of the source or target does.</remarks>
public sealed record ConnectorSet
{
    private ConnectorSet()
    {
    }

    /// <summary>Only the built-in ones.</summary>
    public static ConnectorSet Default { get; } = new();

    internal ImmutableDictionary<string, Func<ConnectorContext, ISourceTracker, ISource>> Sources { get; private init; }
        = [];

    internal ImmutableDictionary<string, Func<ConnectorContext, ITarget>> Targets { get; private init; } = [];

    /// <summary>Adds or replaces a flavor of sources.</summary>
    /// <param name="flavor"><c>flavor</c> in a source's file.</param>
    /// <param name="create">Makes the source of one subtask.</param>
    /// <exception cref="ArgumentException">The flavor is empty.</exception>
    public ConnectorSet WithSource(string flavor, Func<ConnectorContext, ISourceTracker, ISource> create)
    {
        ArgumentException.ThrowIfNullOrEmpty(flavor);
        ArgumentNullException.ThrowIfNull(create);
        return this with { Sources = Sources.SetItem(flavor, create) };
    }

    /// <summary>Adds or replaces a kind of targets.</summary>
    /// <param name="kind"><c>target-database.kind</c> in a task's file.</param>
    /// <param name="create">Makes the target of one subtask.</param>
    /// <exception cref="ArgumentException">The kind is empty.</exception>
    public ConnectorSet WithTarget(string kind, Func<ConnectorContext, ITarget> create)
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ArgumentNullException.ThrowIfNull(create);
        return this with { Targets = Targets.SetItem(kind, create) };
    }
}
