using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>The servers of a task, and its tables on them.</summary>
internal sealed class TaskServers : IAsyncDisposable
{
    /// <summary>Not empty, because a stored result needs the name of a table.</summary>
    public const string AllTables = "*";

    private readonly List<ComparedServer> _servers = [];
    private readonly List<ComparedSource> _sources = [];
    private readonly Dictionary<TableName, ComparedTable> _described = [];

    private TaskServers()
    {
    }

    public ComparedServer Target => _servers[0];

    public IReadOnlyList<ComparedSource> Sources => _sources;

    /// <summary>Those of the target.</summary>
    public Collations Collations { get; private set; } = null!;

    /// <summary>The upstream tables of each table of the target, in the order of its name.</summary>
    public ILookup<TableName, (ComparedSource Source, TableName Name)> Tables { get; private set; } = null!;

    /// <summary>A result with gaps for each database of the sources that the accounts cannot read completely. Its table
    /// is <see cref="AllTables"/>.</summary>
    public ImmutableArray<TableResult> Unreadable =>
    [
        .. _sources.SelectMany(source => source.Unreadable)
            .GroupBy(scope => scope.Schema, scope => scope.Advice, StringComparer.Ordinal)
            .Select(schema => new TableResult(new TableName(schema.Key, AllTables)) { Gaps = [.. schema] }),
    ];

    /// <param name="subtasks">Of one task, with their secrets in clear.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="RunnerException">AO-CHK-4840.</exception>
    public static async Task<TaskServers> OpenAsync(IReadOnlyList<SubtaskConfig> subtasks, CancellationToken stop)
    {
        if (subtasks is not [{ To.Server: { } target, Mode: not TaskMode.Dump }, ..]
            || subtasks.Any(one => one.From.Server is null))
        {
            throw new RunnerException(
                ComparedServer.FailureCode, "Only a task from database servers to another one can be compared.");
        }

        var servers = new TaskServers();
        try
        {
            servers._servers.Add(await ComparedServer.OpenAsync("target", target, stop).ConfigureAwait(false));
            servers.Collations = await ReadCollationsAsync(servers.Target, stop).ConfigureAwait(false);
            foreach (SubtaskConfig one in subtasks)
            {
                servers._servers.Add(await ComparedServer
                    .OpenAsync($"source {one.Source}", one.From.Server!, stop).ConfigureAwait(false));
                servers._sources.Add(new ComparedSource(one, servers._servers[^1]));
            }

            await servers.ListAsync(stop).ConfigureAwait(false);
            return servers;
        }
        catch
        {
            await servers.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public static async Task<Collations> ReadCollationsAsync(ComparedServer server, CancellationToken stop) =>
        Collations.Of(await server.QueryAsync(Collations.Query, stop).ConfigureAwait(false), server.Traits);

    /// <summary>Lists the tables again, and forgets their definitions.</summary>
    /// <param name="stop">Gives up.</param>
    /// <param name="isOutdated">Which definitions to forget; null for all.</param>
    public async Task ListAsync(CancellationToken stop, Func<ComparedTable, bool>? isOutdated = null)
    {
        foreach (TableName name in _described.Where(one => isOutdated?.Invoke(one.Value) ?? true)
            .Select(one => one.Key).ToArray())
        {
            _described.Remove(name);
        }

        try
        {
            await Task.WhenAll(_sources.Select(source => source.ListAsync(stop))).ConfigureAwait(false);
            Tables = _sources
                .SelectMany(source => source.Tables.Moved, (source, name) => (Source: source, Name: name))
                .Select(shard => (Target: shard.Source.Tables.TargetOf(shard.Name)!.Value, Shard: shard))
                .OrderBy(one => one.Target).ToLookup(one => one.Target, one => one.Shard);
        }
        catch (RouteException twice)
        {
            throw new RunnerException(RouteException.Code, twice.Reason, cause: twice);
        }
    }

    /// <summary>Why a table of the target may have a shard that <see cref="Tables"/> lacks; null if it has none.
    /// </summary>
    public string? WhyShardIsHidden(TableName target) => _sources
        .Where(source => source.Unreadable.Any(scope => scope.MayFeed(target, source.Tables)))
        .Select(source => $"the {source.Server.Name} may have a shard of it that the account cannot read")
        .FirstOrDefault();

    /// <summary>The sources' estimate for a table of the target.</summary>
    public long RowsOf(TableName target) => Tables[target].Sum(shard => shard.Source.Rows[shard.Name]);

    /// <summary>A table as it was last described, or else as it is now.</summary>
    public async Task<ComparedTable?> FindAsync(TableName target, CancellationToken stop) =>
        _described.GetValueOrDefault(target) ?? await DescribeAsync(target, stop).ConfigureAwait(false);

    /// <returns>Null if the target lacks the table, or no source has it any more.</returns>
    public async Task<ComparedTable?> DescribeAsync(TableName target, CancellationToken stop)
    {
        _described.Remove(target);
        List<Shard> shards = [];
        foreach ((ComparedSource source, TableName name) in Tables[target])
        {
            if (await ShownTable.ReadAsync(source.Server, name, stop).ConfigureAwait(false) is { } shown)
            {
                shards.Add(new Shard(source, shown));
            }
        }

        return shards is not [] && await ShownTable.ReadAsync(Target, target, stop).ConfigureAwait(false) is { } there
            ? _described[target] = new ComparedTable([.. shards], there)
            : null;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ComparedServer server in _servers)
        {
            await server.DisposeAsync().ConfigureAwait(false);
        }
    }
}
