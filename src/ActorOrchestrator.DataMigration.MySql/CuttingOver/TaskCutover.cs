using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Completes a migration, as <c>ao task cutover</c> does: proves that the target equals its read-only sources,
/// creates the objects that it lacks, and removes the task.</summary>
/// <remarks>It runs in the calling process, which must reach etcd and all database servers of the task. After a failure
/// it can be run again or abandoned, but it must not run twice at the same time.</remarks>
public sealed class TaskCutover
{
    private readonly MigrationClient _client;
    private readonly string _task;

    /// <param name="client">The cluster. Its secret key decrypts the passwords of the task.</param>
    /// <param name="task">The name of the task.</param>
    public TaskCutover(MigrationClient client, string task)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(task);
        (_client, _task) = (client, task);
    }

    /// <summary>Sets <c>super_read_only</c>, or <c>read_only</c> on MariaDB, on the sources, their primaries and their
    /// Galera nodes, for all of their databases. By default the cutover waits for you to set it.</summary>
    public bool SetReadOnly { get; init; }

    /// <summary>States that you have stopped all writes in another way, such as by locking accounts, and that they have
    /// reached the sources. The cutover then needs neither <c>read_only</c>, nor <c>PROCESS</c>, nor access to the
    /// sources' primaries.</summary>
    public bool SourcesClosed { get; init; }

    /// <summary>Continues even if some data cannot be compared. A difference still refuses the cutover.</summary>
    public bool AllowIncomplete { get; init; }

    /// <summary>Creates no constraints, views, routines, events or triggers, and lists them in
    /// <see cref="CutoverReport.ManualSteps"/>. Counters are still raised.</summary>
    public bool SkipObjects { get; init; }

    /// <summary>Omits <c>DEFINER</c>, so that the objects belong to the task's account.</summary>
    public bool OwnDefiner { get; init; }

    /// <inheritdoc cref="TaskVerifier.RowsOnly"/>
    public bool RowsOnly { get; init; }

    /// <summary>The duty cycle of the comparisons before the outage, in percent.</summary>
    /// <value>The default is 50; 1 to 100.</value>
    public int MaxLoad { get; init => field = TaskVerifier.CheckedLoad(value); } = TaskVerifier.DefaultMaxLoad;

    /// <summary>The limit of each wait: for the task, for <c>read_only</c>, for a replica and for a transaction.
    /// </summary>
    /// <value>The default is 5 minutes. It can be infinite.</value>
    public TimeSpan Timeout { get; init => field = TaskWaiter.Checked(value); } = TaskWaiter.DefaultTimeout;

    /// <summary>The folder to write <see cref="CutoverReport.RollbackFiles"/> to, before the task is removed; null for
    /// none. It is created if necessary.</summary>
    public string? RollbackFolder { get; init; }

    /// <summary>Also starts the rollback task, which replicates the target to the former sources, and drops their
    /// triggers and events for that. The cutover is refused if that task fails its check.</summary>
    /// <remarks>The servers that it writes to get <c>read_only</c>, but not <c>super_read_only</c>. A worker needs free
    /// capacity for one more source.</remarks>
    public bool StartRollback { get; init; }

    /// <summary>Receives progress reports; null for none.</summary>
    public IProgress<MigrationProgress>? Progress { get; init; }

    /// <summary>Whether a run has made a source read-only, or found all of them so. Check it after any exception from
    /// <see cref="RunAsync"/>: if it is true, the applications cannot write until you run the cutover again, or call
    /// <see cref="AbandonAsync"/>.</summary>
    public bool HasClosedSources { get; internal set; }

    /// <summary>Whether a run has marked the target, or found it marked.</summary>
    internal bool IsMarked { get; set; }

    internal bool WantsRollback => StartRollback || RollbackFolder is not null;

    /// <summary>What an operator must know after a failure with <see cref="HasClosedSources"/>.</summary>
    internal string ClosedSourcesAdvice => "The sources are still closed. " + (IsMarked, StartRollback) switch
    {
        (false, _) => "Run the command again. Or, to keep using them, run it with --abandon.",
        (_, false) => "Run the command again to complete the cutover.",
        _ => "Run the command again to complete the cutover, if necessary without --start-rollback.",
    };

    /// <summary>How long to wait for the leader to execute a command; null for the client's default.</summary>
    internal TimeSpan? CommandTimeout { get; init; }

    /// <summary>A dry run: checks what can be checked without comparing rows, including the rollback task, and
    /// changes nothing.</summary>
    /// <param name="cancellationToken">Cancels the checks.</param>
    /// <returns>What the cutover would do, for people.</returns>
    /// <exception cref="MigrationException">AO-CHK-4841: the cutover would be refused, for the reasons in the details.
    /// AO-CHK-4840: a server does not answer. AO-SCH-4016: there is no such task.</exception>
    /// <exception cref="Etcd.EtcdException">etcd could not be reached.</exception>
    public Task<ImmutableArray<string>> PlanAsync(CancellationToken cancellationToken = default) =>
        UseAsync(runner => runner.DescribeAsync(cancellationToken), cancellationToken);

    /// <summary>Runs the checks of <see cref="PlanAsync"/>, and then the cutover.</summary>
    /// <param name="cancellationToken">Interrupts the cutover, without undoing its steps.</param>
    /// <exception cref="MigrationException">As for <see cref="PlanAsync"/> and <see cref="MigrationClient.WaitAsync"/>,
    /// or the leader's refusal to remove the task.</exception>
    /// <exception cref="Etcd.EtcdException">etcd could not be reached.</exception>
    /// <exception cref="IOException"><see cref="RollbackFolder"/> cannot be written.</exception>
    public Task<CutoverReport> RunAsync(CancellationToken cancellationToken = default) =>
        UseAsync(runner => runner.RunAsync(cancellationToken), cancellationToken);

    /// <summary>Undoes a cutover that was refused or interrupted: drops its triggers and events in the target, and
    /// reopens the servers that it has made read-only. The task continues.</summary>
    /// <param name="cancellationToken">Interrupts it. It can be called again.</param>
    /// <returns>What was done, and what is left to do, for people.</returns>
    /// <exception cref="MigrationException">AO-CHK-4841: the cutover has marked the target, and can only be completed.
    /// AO-CHK-4840: a server does not answer. AO-SCH-4016: there is no such task.</exception>
    /// <exception cref="Etcd.EtcdException">etcd could not be reached.</exception>
    public Task<ImmutableArray<string>> AbandonAsync(CancellationToken cancellationToken = default) =>
        UseAsync(runner => runner.AbandonAsync(cancellationToken), cancellationToken);

    internal void Report(string message) => Progress?.Report(new MigrationProgress(message));

    /// <exception cref="MigrationException">The leader has refused the command.</exception>
    internal async Task SendAsync(MigrationCommand command, CancellationToken stop)
    {
        MigrationReply reply = await _client.AskAsync(command, CommandTimeout, stop).ConfigureAwait(false);
        if (reply is MigrationReply.Refused refused)
        {
            throw new MigrationException(refused.Code, refused.Message, refused.Details);
        }
    }

    private Task<T> UseAsync<T>(Func<CutoverRunner, Task<T>> action, CancellationToken stop) => ConnectedTask.UseAsync(
        _client,
        _task,
        async task =>
        {
            SourceTopology topology = await SourceTopology.OpenAsync(task.Servers, stop).ConfigureAwait(false);
            await using (topology.ConfigureAwait(false))
            {
                return await action(new CutoverRunner(_client, task, topology, this)).ConfigureAwait(false);
            }
        },
        stop);
}
