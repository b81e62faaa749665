using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.Workers.Sync;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Waits until a task has committed what its sources have logged.</summary>
/// <remarks>The checkpoint in the target says so first. But a subtask that has only passed over events writes one
/// every 30 seconds, so its report counts too, if that says that it has committed all it has read.</remarks>
/// <param name="servers">Of the task.</param>
/// <param name="time">The clock.</param>
/// <param name="standing">What the cluster says of a subtask, by its source; null if there is nobody to ask.</param>
internal sealed class TaskProgress(
    TaskServers servers, TimeProvider time, Func<string, CancellationToken, Task<Standing>>? standing = null)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan LastPause = TimeSpan.FromMilliseconds(320);

    private readonly MetaTables _meta = new(servers.Sources[0].Config.MetaSchema);

    /// <summary>The last ends that a report has vouched for: while a source is quiet, nobody is asked again.</summary>
    private readonly Dictionary<ComparedSource, LogPlace> _reached = [];

    private bool _hasGivenUp;

    /// <summary>How long one wait lasts. After it has run out, later ones only look, until one succeeds.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Locks the checkpoints of the sources until the target's transaction ends: no batch of theirs is open
    /// then, and none can begin.</summary>
    public string FenceSql(IEnumerable<ComparedSource> sources) =>
        $"SELECT number FROM {_meta.Checkpoint} WHERE subtask IN "
        + $"({string.Join(',', sources.Select(IdOf))}) ORDER BY subtask,lane FOR UPDATE";

    /// <summary>Waits for the present end of each source's log.</summary>
    /// <returns>Why the task does not get there; null if it is there.</returns>
    public Task<string?> WaitAsync(CancellationToken stop) =>
        WaitAsync(servers.Sources.Select(source => (source, Array.Empty<TableName>())), stop);

    /// <summary>The same for one table of the target: other tables may wait for a DDL.</summary>
    public Task<string?> WaitAsync(TableName target, CancellationToken stop) => WaitAsync(
        servers.Tables[target].GroupBy(shard => shard.Source, shard => shard.Name, (one, all) => (one, all.ToArray())),
        stop);

    /// <summary>Waits for all sources with the full <see cref="Patience"/>, even if an earlier wait has run out.
    /// </summary>
    public Task<string?> WaitAgainAsync(CancellationToken stop)
    {
        _hasGivenUp = false;
        return WaitAsync(stop);
    }

    /// <summary>The target tables at the checkpoints. The sources may have dropped or renamed some since.</summary>
    public async Task<List<TableName>> TrackedTargetsAsync(CancellationToken stop)
    {
        List<TableName> targets = [];
        foreach (ComparedSource source in servers.Sources)
        {
            List<string[]> notes = await servers.Target
                .QueryAsync($"SELECT name,value FROM {_meta.Note} WHERE subtask={IdOf(source)}", stop)
                .ConfigureAwait(false);
            targets.AddRange(StateOf(notes)?.Tables.Values.Select(table => table.Target) ?? []);
        }

        return targets;
    }

    private static SyncState? StateOf(List<string[]> notes) =>
        SyncNotes.Read(notes.ToImmutableSortedDictionary(row => row[0], row => row[1], StringComparer.Ordinal));

    private static string IdOf(ComparedSource source) =>
        $"'{SqlText.Digest(source.Config.Task, source.Config.Source)}'";

    /// <summary>A log begins with events of its own, and a subtask counts only transactions.</summary>
    private static async Task<bool> HasNothingBetweenAsync(
        ComparedSource source, LogPlace read, LogPlace end, CancellationToken stop)
    {
        try
        {
            if (await source.ScanAsync(read, stop).ConfigureAwait(false) is not { } log)
            {
                return false;
            }

            await using (log.ConfigureAwait(false))
            {
                BinlogEvent? first = await log.ReadAllAsync(stop).FirstOrDefaultAsync(one => one is BeginEvent, stop)
                    .ConfigureAwait(false);
                return first is null || ((BeginEvent)first).Checkpoint.Position >= end.At.Position;
            }
        }
        catch (BinlogException)
        {
            // Then the subtask cannot continue there either, and its status says why.
            return false;
        }
    }

    private async Task<string?> WaitAsync(
        IEnumerable<(ComparedSource Source, TableName[] Tables)> sources, CancellationToken stop)
    {
        long began = time.GetTimestamp();
        List<(ComparedSource, TableName[], LogPlace)> ends = [];
        foreach ((ComparedSource source, TableName[] tables) in sources.Where(one => one.Source.FollowsLog))
        {
            ends.Add((source, tables, await source.EndAsync(stop).ConfigureAwait(false)));
        }

        // A statement of one source can have the others copy a merged table again, although they were at their ends.
        string? behind;
        while ((behind = await WaitAsync(ends, began, stop).ConfigureAwait(false)) is null
            && await FindCopyingAsync(stop).ConfigureAwait(false) is { } copying)
        {
            Standing? said = standing is null ? null : await standing(copying, stop).ConfigureAwait(false);
            if (said?.Halt is not null || time.GetElapsedTime(began) > Patience)
            {
                return $"on {copying} the task {said?.Halt ?? "has yet to copy a merged table"}";
            }

            await Task.Delay(LastPause, time, stop).ConfigureAwait(false);
        }

        return behind;
    }

    /// <summary>A source of a merge that copies or is about to, by the checkpoints of one moment.</summary>
    private async Task<string?> FindCopyingAsync(CancellationToken stop)
    {
        if (!servers.Sources[0].Config.HasMembership)
        {
            return null;
        }

        var sources = servers.Sources
            .ToDictionary(IdOf, source => source.Config.Source, StringComparer.Ordinal);
        List<string[]> rows = await servers.Target.QueryAsync(
            $"SELECT name,value,subtask FROM {_meta.Note} WHERE subtask IN ({string.Join(',', sources.Keys)}) "
            + $"AND id='{SqlText.Digest("state")}'",
            stop).ConfigureAwait(false);
        string[]? copying = rows.Find(row => StateOf([row]) is not { Unit: SyncUnit.Sync, IsAsking: false });
        return copying is null ? null : sources[$"'{copying[2]}'"];
    }

    private async Task<string?> WaitAsync(
        List<(ComparedSource, TableName[], LogPlace)> ends, long began, CancellationToken stop)
    {
        foreach ((ComparedSource source, TableName[] tables, LogPlace end) in ends)
        {
            TimeSpan pause = FirstPause;
            while (_reached.GetValueOrDefault(source)?.Covers(end) is not true
                && !await IsCommittedAsync(source, tables, end, stop).ConfigureAwait(false))
            {
                // Under load the checkpoint is there before the cluster is asked.
                Standing? said = standing is not null && (pause == LastPause || _hasGivenUp)
                    ? await standing(source.Config.Source, stop).ConfigureAwait(false)
                    : null;
                if (said?.CaughtUpAt is { } at && LogPlace.Of(at, source.Server.Profile.Flavor) is { } read
                    && (read.Covers(end)
                        || await HasNothingBetweenAsync(source, read, end, stop).ConfigureAwait(false)))
                {
                    _reached[source] = end;
                    break;
                }

                if (said?.Halt is not null || _hasGivenUp || time.GetElapsedTime(began) > Patience)
                {
                    _hasGivenUp = said?.Halt is null;
                    return $"on {source.Config.Source} the task {said?.Halt ?? "is too far behind"}";
                }

                await Task.Delay(pause, time, stop).ConfigureAwait(false);
                pause = pause < LastPause ? pause * 2 : LastPause;
            }
        }

        _hasGivenUp = false;
        return null;
    }

    // Without tables it is about all.
    private async Task<bool> IsCommittedAsync(
        ComparedSource source, TableName[] tables, LogPlace end, CancellationToken stop)
    {
        // One query, so that the checkpoint and the lanes that still owe a part of its batch are of one moment.
        string id = IdOf(source);
        string names = string.Join(',', tables.Select(table => Quoted.Text($"table/{table}")));
        List<string[]> rows = await servers.Target.QueryAsync(
            $"SELECT name,value FROM {_meta.Note} WHERE subtask={id} AND (id='{SqlText.Digest("state")}' "
            + $"OR {(tables is [] ? "name LIKE 'table/%'" : $"name IN ({names})")} "
            + "AND (value LIKE '%\"park\":%' OR value LIKE '%\"narrowings\":%')) "
            + $"AND NOT EXISTS (SELECT 1 FROM {_meta.Redo} r JOIN {_meta.Checkpoint} c USING (subtask,lane) "
            + $"WHERE subtask={id} AND r.piece=0 AND r.number>c.number)",
            stop).ConfigureAwait(false);

        // A shard that has narrowed a column has other values than the target until all shards have. A comparison of
        // its table does not wait for that, and reports the rows.
        bool AwaitsOtherShards(TableName name, SyncTable table) =>
            tables is [] && table is { Narrowings: not null, IsDropped: false }
            && !new TaskGaps(source.Config).Accepts(name, TaskGaps.ConvertedValues);

        return StateOf(rows) is { Unit: SyncUnit.Sync } state
            && state.Tables.All(table => table.Value.Park is null && !AwaitsOtherShards(table.Key, table.Value))
            && LogPlace.Of(state.Cursor, source.Server.Profile.Flavor)?.Covers(end) is true;
    }
}

/// <summary>What the cluster says of a subtask.</summary>
/// <param name="CaughtUpAt">Its position, if it has committed all that it has read, and no table waits.</param>
/// <param name="Halt">Why it does not go on by itself, such as <c>is paused</c>; null if it does.</param>
internal sealed record Standing(LogPosition? CaughtUpAt, string? Halt);
