using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Compares the target of a task with its sources, also while they take writes, as <c>ao task verify</c>
/// does.</summary>
/// <remarks>It runs in the calling process, which must reach etcd and all database servers of the task. Progress and
/// result are stored in etcd: an interrupted run is continued, and a cutover builds on a complete one.</remarks>
public sealed class TaskVerifier
{
    internal const int DefaultMaxLoad = 50;

    private readonly MigrationClient _client;
    private readonly string _task;

    /// <param name="client">The cluster. Its secret key decrypts the passwords of the task.</param>
    /// <param name="task">The name of the task.</param>
    public TaskVerifier(MigrationClient client, string task)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(task);
        (_client, _task) = (client, task);
    }

    /// <summary>The duty cycle of the comparison on the servers, in percent.</summary>
    /// <value>The default is 50; 1 to 100.</value>
    public int MaxLoad { get; init => field = CheckedLoad(value); } = DefaultMaxLoad;

    /// <summary>Accepts tables that are defined differently, as long as their rows are equal.</summary>
    public bool RowsOnly { get; init; }

    /// <summary>Overwrites the target rows that differ, and deletes those that no source has. If such rows have
    /// stopped the task, it is resumed first, and paused if they cannot be repaired.</summary>
    public bool Repair { get; init; }

    /// <summary>Includes the differing values in <see cref="VerifyReport.Details"/>, and not only their keys.
    /// </summary>
    public bool ShowValues { get; init; }

    /// <summary>Starts from the beginning, instead of continuing an interrupted run.</summary>
    public bool Restart { get; init; }

    /// <summary>Receives progress reports; null for none.</summary>
    public IProgress<MigrationProgress>? Progress { get; init; }

    /// <summary>Compares the tables of the task.</summary>
    /// <param name="tables">The tables to compare, by their names in a source or in the target; null or empty for
    /// all.</param>
    /// <param name="cancellationToken">Interrupts the run.</param>
    /// <exception cref="MigrationException">AO-SCH-4016: there is no such task. AO-CHK-4840: a server does not answer,
    /// the full copy is not loaded, or the task does not migrate one of the tables.</exception>
    /// <exception cref="Etcd.EtcdException">etcd could not be reached.</exception>
    public Task<VerifyReport> RunAsync(
        IEnumerable<TableName>? tables = null, CancellationToken cancellationToken = default) =>
        ConnectedTask.UseAsync(
            _client, _task, task => CompareAsync(task, [.. (tables ?? []).Select(task.Find)], cancellationToken),
            cancellationToken);

    /// <summary>Waits until the target has everything that the sources have written to their binlogs by now, as
    /// <c>ao task wait --caught-up</c> does. Unlike <see cref="TaskGoal.CaughtUp"/>, this asks the servers.</summary>
    /// <param name="timeout">How long to wait; null for 5 minutes. It can be infinite.</param>
    /// <param name="cancellationToken">Stops waiting.</param>
    /// <exception cref="MigrationException">As for <see cref="MigrationClient.WaitAsync"/>, or AO-CHK-4840: a server
    /// does not answer.</exception>
    /// <exception cref="Etcd.EtcdException">etcd could not be reached.</exception>
    public Task WaitUntilCaughtUpAsync(TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        var waiter = new TaskWaiter(_client.Time, TaskWaiter.Checked(timeout ?? TaskWaiter.DefaultTimeout), Progress);
        return ConnectedTask.UseAsync(
            _client,
            _task,
            async task =>
            {
                await task.CatchUpAsync(waiter, cancellationToken).ConfigureAwait(false);
                return true;
            },
            cancellationToken);
    }

    internal static int CheckedLoad(int maxLoad)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(maxLoad, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(maxLoad, 100);
        return maxLoad;
    }

    /// <summary>For <c>ao</c>, which resolves the tables before it asks to confirm a repair.</summary>
    internal async Task<VerifyReport> CompareAsync(
        ConnectedTask task, IReadOnlyList<TableName> targetTables, CancellationToken stop)
    {
        var repair = new StoppedTaskRepair(_client, task, Progress);
        if (Repair)
        {
            await repair.BeginAsync(targetTables, stop).ConfigureAwait(false);
        }
        else if (task.View.Subtasks.Any(StoppedTaskRepair.IsStoppedByDamage))
        {
            Progress?.Report(new MigrationProgress(
                "The task is stopped, so rows that differ stay undecided. A repair resumes it and decides them."));
        }

        var options = new VerifyOptions
        {
            MaxLoad = MaxLoad,
            ComparesOnlyRows = RowsOnly,
            Repairs = Repair,
            SkipsConflicts = repair.SkipsConflicts,
            ShowsValues = ShowValues,
        };
        var job = new VerifyJob(task, options, Progress);
        if (targetTables.Count > 0)
        {
            VerifyResult partial = await job.SomeAsync([.. targetTables.Distinct()], stop).ConfigureAwait(false);
            partial = await repair.EndAsync(job, partial, stop).ConfigureAwait(false);
            return new VerifyReport(partial, job.Tables, SchemaObjects.None);
        }

        VerifyResult? interrupted = Restart ? null : job.Interrupted;
        if (interrupted is not null)
        {
            Progress?.Report(new MigrationProgress(
                $"Continuing an interrupted run at {interrupted.Current?.Table}; --restart starts over."));
        }

        VerifyResult result = await job.AllAsync(interrupted, stop).ConfigureAwait(false);
        result = await repair.EndAsync(job, result, stop).ConfigureAwait(false);
        SchemaObjects objects =
            await SchemaObjects.FindAsync(task.Servers, keepsDefiners: true, stop, task.Record).ConfigureAwait(false);
        objects = RowsOnly ? objects.WithDifferencesAsNotes() : objects;
        if (objects.HasDifferences)
        {
            result = objects.Differences.Aggregate(result, (all, difference) => all.AddMismatches(difference));
            await task.StoreAsync(task.Record with { Last = result }, stop).ConfigureAwait(false);
        }

        ImmutableArray<TableResult> extra = await ExtraTables.FindAsync(task, objects, stop).ConfigureAwait(false);
        return new VerifyReport(result, job.Tables, objects with { Differences = [.. extra, .. objects.Differences] });
    }
}
