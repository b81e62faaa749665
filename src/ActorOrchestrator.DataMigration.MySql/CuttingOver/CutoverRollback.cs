using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>The steps of a cutover that concern its rollback, and their results.</summary>
internal sealed class CutoverRollback(
    MigrationClient client, ConnectedTask task, SourceTopology topology, TaskCutover cutover)
{
    private readonly RollbackCheck _check = new(task, topology);
    private RollbackFiles? _files;

    public RollbackFacts Facts { get; private set; } = new();

    public ImmutableArray<(string Name, string Text)> Files => [.. _files?.Files ?? []];

    public ImmutableArray<string> StartedTasks { get; private set; } = [];

    /// <summary>Checks a rollback from the present end of the target's binlog.</summary>
    public async Task<RollbackFacts> CheckAsync(SchemaObjects objects, CancellationToken stop)
    {
        if (await _check.WhyImpossibleAsync(stop).ConfigureAwait(false) is { } reason)
        {
            return Facts = new RollbackFacts { WhyImpossible = reason };
        }

        BinlogCheckpoint end = await task.Servers.Target.LogEndAsync(stop).ConfigureAwait(false);
        RollbackFiles files = await FilesAsync(end, objects, stop).ConfigureAwait(false);
        Facts = await _check.RunAsync(files, stop).ConfigureAwait(false);
        if (cutover.StartRollback)
        {
            ImmutableArray<string> obstacles = await new RollbackStarter(client, task, topology, cutover, files)
                .FindObstaclesAsync(objects, stop).ConfigureAwait(false);
            Facts = Facts with { Errors = Facts.Errors.AddRange(obstacles) };
        }

        return Facts;
    }

    /// <summary>Makes the files, and writes them if a folder is given.</summary>
    /// <param name="position">The recorded end of the target's binlog; null if it was not known.</param>
    /// <param name="objects">Of the task.</param>
    /// <param name="stop">Cancels it.</param>
    public async Task PrepareAsync(BinlogCheckpoint? position, SchemaObjects objects, CancellationToken stop)
    {
        string? reason = await _check.WhyImpossibleAsync(stop).ConfigureAwait(false);
        if (reason is not null || position is null)
        {
            reason ??= "the position of the target's binlog was not known at the cutover";
            Facts = new RollbackFacts { WhyImpossible = reason };
            return;
        }

        Facts = Facts with { WhyImpossible = null };
        _files = await FilesAsync(position, objects, stop).ConfigureAwait(false);
        if (cutover.RollbackFolder is { } folder)
        {
            foreach ((string name, string text) in _files.Files)
            {
                await File.WriteAllTextAsync(Path.Combine(folder, name), text, stop).ConfigureAwait(false);
            }
        }
    }

    public async Task StartAsync(SchemaObjects objects, TaskWaiter waiter, CancellationToken stop)
    {
        RollbackFiles files = _files ?? throw new MigrationException(
            CutoverRunner.RefusedCode, $"No rollback is possible: {Facts.WhyImpossible}.");
        StartedTasks = await new RollbackStarter(client, task, topology, cutover, files)
            .StartAsync(objects, waiter, stop).ConfigureAwait(false);
    }

    private async Task<RollbackFiles> FilesAsync(
        BinlogCheckpoint start, SchemaObjects objects, CancellationToken stop) =>
        new(task.Servers, start.Position!.Value, source => topology.PrimaryOf(source).Login)
        {
            OtherTables = await ExtraTables.ListAsync(task.Servers, objects, stop).ConfigureAwait(false),
            Programs = objects.Programs,
        };
}
