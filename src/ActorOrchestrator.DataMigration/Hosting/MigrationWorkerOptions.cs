namespace ActorOrchestrator.DataMigration;

/// <summary>A process that serves sources.</summary>
/// <param name="Name">Unique in the cluster; 1 to 64 characters. It is also the name of the member.</param>
/// <param name="Folder">For files of its own, such as dumps that are not loaded yet. It should outlive the
/// process.</param>
public sealed record MigrationWorkerOptions(string Name, string Folder)
{
    /// <summary>Where others reach it.</summary>
    /// <value>The default is empty.</value>
    public string Address { get; init; } = "";

    /// <summary>How many sources it serves; more precisely, the maximum sum of their weights.</summary>
    /// <value>The default is 1; 1 to 1,000.</value>
    public int Capacity { get; init; } = 1;

    /// <summary>Labels that sources can require of their worker, such as <c>zone=a</c>.</summary>
    /// <value>The default is none.</value>
    public ImmutableSortedDictionary<string, string> Labels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>The flavors of sources and kinds of targets that it can serve.</summary>
    /// <value>The default is the built-in ones.</value>
    public ConnectorSet Connectors { get; init; } = ConnectorSet.Default;
}
