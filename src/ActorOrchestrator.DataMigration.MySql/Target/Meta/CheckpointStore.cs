using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The checkpoint of one subtask, and its fence.</summary>
/// <remarks>Each lane, which is a connection, has a row with an epoch and the number of its last batch. That of lane 0
/// is the checkpoint. Every transaction begins by updating its lane's row, and a takeover updates all of them: so it
/// waits for what is under way, and nothing of an older epoch can begin after it.</remarks>
internal sealed class CheckpointStore(ConnectorContext context)
{
    public MetaTables Tables { get; } = new(context.MetaSchema);

    /// <summary>The subtask's key in the meta tables, as SQL.</summary>
    public string Id => field ??= IdOf(context.Source);

    /// <summary>Grows whenever the task starts afresh. Known after the claim.</summary>
    public long Life { get; private set; }

    public string IdOf(string source) => $"'{SqlText.Digest(context.Task, source)}'";

    /// <summary>Announces this epoch in a row that no transaction holds, so that a frozen worker cannot delay it.
    /// </summary>
    /// <exception cref="RunnerException">AO-TGT-4709: the subtask was cut over.</exception>
    public async Task ClaimAsync(TargetSession session, CancellationToken stop)
    {
        await CutoverMarks.CheckAsync(session, context, stop).ConfigureAwait(false);
        Life = await session.NumberAsync(
            $"INSERT INTO {Tables.Owner} VALUES ({Id},{Quoted.Text(context.Task)},{Quoted.Text(context.Source)},"
            + $"{context.Epoch},{context.Config.Life}) ON DUPLICATE KEY UPDATE epoch=GREATEST(epoch,{context.Epoch}),"
            + $"life=GREATEST(life,{context.Config.Life});SELECT life FROM {Tables.Owner} WHERE subtask={Id}",
            stop).ConfigureAwait(false);
    }

    /// <exception cref="RunnerException">AO-WRK-4231: a higher epoch has announced itself.</exception>
    public async Task CheckClaimAsync(TargetSession session, CancellationToken stop)
    {
        long epoch = await session.NumberAsync($"SELECT epoch FROM {Tables.Owner} WHERE subtask={Id}", stop)
            .ConfigureAwait(false);
        new Checkpoint(epoch, 0).Admit(new DownstreamBatch(context.Task, context.Source, context.Epoch, 0));
    }

    /// <summary>Gives all lanes this epoch.</summary>
    public async Task FenceAsync(TargetSession session, CancellationToken stop)
    {
        IEnumerable<string> lanes =
            Enumerable.Range(0, TargetLimits.ConnectionsMost).Select(lane => $"({Id},{lane},{context.Epoch},0)");
        await session.ExecuteAsync(
            $"BEGIN;INSERT INTO {Tables.Checkpoint} VALUES {string.Join(',', lanes)} "
            + $"ON DUPLICATE KEY UPDATE epoch={context.Epoch}",
            stop).ConfigureAwait(false);
        await CheckClaimAsync(session, stop).ConfigureAwait(false);
        await session.ExecuteAsync("COMMIT", stop).ConfigureAwait(false);
    }

    public async Task<Checkpoint> ReadAsync(TargetSession session, CancellationToken stop)
    {
        List<string[]> rows = await session.QueryAsync(
            $"SELECT c.epoch,c.number,n.id,n.name,n.value FROM {Tables.Checkpoint} c LEFT JOIN {Tables.Note} n "
            + $"ON n.subtask=c.subtask WHERE c.subtask={Id} AND c.lane=0 AND c.number>0",
            stop).ConfigureAwait(false);
        return rows is not [var first, ..] ? Checkpoint.None
            : new Checkpoint(TargetSession.Number(first[0]), TargetSession.Number(first[1]))
            {
                Notes = rows.Where(row => row[2] is not "")
                    .ToImmutableSortedDictionary(row => row[3], row => row[4], StringComparer.Ordinal),
            };
    }

    /// <summary>The statements that begin a lane's part of the batch after a checkpoint. The last one has to find a
    /// row.</summary>
    /// <remarks>Without autocommit, what is already under way when a deadlock ends the transaction is not committed.
    /// </remarks>
    public string[] FenceStatements(int lane, long follows, int lockSeconds) =>
        Begin(lane, follows, follows + 1, $"autocommit=0,{ServerTraits.LockWaits(lockSeconds)}");

    /// <exception cref="RunnerException">AO-WRK-4231 or 4232: the fence has found no row.</exception>
    public async Task CheckFenceAsync(TargetSession session, long found, long follows, CancellationToken stop)
    {
        if (found is not 1)
        {
            await CheckClaimAsync(session, stop).ConfigureAwait(false);
            throw Outdated(follows);
        }
    }

    public RunnerException Outdated(long follows) => new(
        Checkpoint.OutdatedCode,
        $"The batch follows checkpoint {follows} of task {context.Task} on source {context.Source}, which is "
        + "not the latest. Nothing was written; rereading the checkpoint and retrying.",
        isPassing: true);

    /// <summary>Begins a fenced transaction that leaves the checkpoint where it is.</summary>
    public Task HoldAsync(TargetSession session, long follows, CancellationToken stop) =>
        HoldAsync(session, follows, [], stop);

    /// <summary>Commits a row behind the fence in one round trip, and leaves the checkpoint where it is.</summary>
    /// <remarks>The server continues after a fence that finds no row. So the row is selected from the checkpoint on the
    /// fence's condition, and a former worker commits nothing.</remarks>
    /// <param name="insert">An INSERT that ends with a SELECT of constants.</param>
    /// <returns>The AUTO_INCREMENT value of the row.</returns>
    public async Task<long> InsertAsync(TargetSession session, long follows, string insert, CancellationToken stop)
    {
        string[] statements =
            [$"{insert} FROM {Tables.Checkpoint} WHERE {FenceOf(0, follows)}", "COMMIT", "SELECT LAST_INSERT_ID()"];
        List<Answer> answers = await HoldAsync(session, follows, statements, stop).ConfigureAwait(false);
        return TargetSession.Number(answers[^1].Rows[0][0]);
    }

    public IEnumerable<string> NoteStatements(DownstreamBatch batch) =>
        from note in batch.Notes
        let id = SqlText.Digest(note.Key)
        select note.Value is null
            ? $"DELETE FROM {Tables.Note} WHERE subtask={Id} AND id='{id}'"
            : $"REPLACE INTO {Tables.Note} VALUES ({Id},'{id}',{Quoted.Text(note.Key)},{Quoted.Text(note.Value)})";

    private async Task<List<Answer>> HoldAsync(
        TargetSession session, long follows, string[] statements, CancellationToken stop)
    {
        string[] begin = Begin(0, follows, follows, ServerTraits.LockWaits(TargetLimits.LockSeconds));
        List<Answer> answers = await session.ExecuteAsync([.. begin, .. statements], stop).ConfigureAwait(false);
        await CheckFenceAsync(session, answers[begin.Length - 1].Found, follows, stop).ConfigureAwait(false);
        return answers;
    }

    // A failed statement may have left the session lenient, and the last batch may have checked foreign keys.
    private string[] Begin(int lane, long follows, long next, string settings) =>
    [
        $"SET {ServerTraits.RowSettings},{settings}",
        "BEGIN",
        $"UPDATE {Tables.Checkpoint} SET number={next} WHERE {FenceOf(lane, follows)}",
    ];

    private string FenceOf(int lane, long follows) =>
        $"subtask={Id} AND lane={lane} AND epoch={context.Epoch} AND number{(lane is 0 ? "=" : "<=")}{follows}";
}
