using System.Globalization;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target.Ddl;

/// <summary>Executes each DDL once, although a DDL commits by itself (decision 0013).</summary>
/// <remarks>A DDL takes three round trips: the lock with all reads, the fenced intent, and the statement with its mark.
/// After a failure the session has to be closed: it may hold a table's lock and a DDL's settings.</remarks>
internal sealed class DdlExecutor(ConnectorContext context, CheckpointStore store)
{
    private const int TableAccessDenied = 1142;
    private const string RefusedCode = "AO-TGT-4720";

    private readonly IntentLog _log = new(store);
    private Collations? _collations;

    /// <summary>About the last correction of keys that the target has refused; null for none.</summary>
    public string? Warning { get; private set; }

    /// <returns>Null if there is no such table.</returns>
    public static async Task<string?> ShowCreateAsync(TargetSession session, TableName table, CancellationToken stop)
    {
        try
        {
            return table.Table is "" ? null
                : (await session.QueryAsync($"SHOW CREATE TABLE {table}", stop).ConfigureAwait(false))[0][1];
        }
        catch (BinlogException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
        {
            return null;
        }
    }

    /// <returns>Statements for the transaction of the batch's checkpoint.</returns>
    public async Task<List<string>> ExecuteAsync(TargetSession session, DownstreamBatch batch, CancellationToken stop)
    {
        List<string> closing =
        [
            .. from ddl in batch.Ddls
               where ddl.IsSkipped
               select _log.AddSql("", ddl.Target, $"{ddl.Position}", ddl.Sql, IntentLog.Skipped),
        ];
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (DdlStep step in DdlStep.Of(batch.Ddls))
        {
            string id = IdOf(step);
            while (!ids.Add(id))
            {
                id = SqlText.Digest(id);
            }

            ProtectMeta(step);
            string[] keys = context.Config.ShardMode is ShardMode.None ? [] : [.. step.ForeignKeyNames()];

            // Another source must not take a name between its release here and its use.
            string keysLock = $"'ao:{SqlText.Digest("foreign keys", step.Target.Schema.ToUpperInvariant())}'";
            if (keys is not [])
            {
                await LockAsync(session, step.Target, keysLock, stop).ConfigureAwait(false);
                await TakeKeyNamesAsync(session, step.Target, keys, batch.Follows, stop).ConfigureAwait(false);
            }

            string unlock = $"DO RELEASE_LOCK({LockNameOf(step.Target)}),RELEASE_LOCK({keysLock})";
            bool isUnlocked = false;
            try
            {
                LockedTable table = await LockAndReadAsync(session, step.Target, id, stop).ConfigureAwait(false);

                // After a failed start an operator may well drop the tables that it has left.
                if (!table.IsStepDone || (table.Shown is null && step.Kind is DdlKind.CreateTable))
                {
                    isUnlocked = await ExecuteAsync(session, step, id, table, batch.Follows, unlock, stop)
                        .ConfigureAwait(false);
                }
            }
            catch (RunnerException refused)
                when (step.Origin is { IsCorrection: true } && refused.Code is RefusedCode or DdlStep.MisfitCode)
            {
                // There is no statement that an operator could skip.
                Warning = $"The keys of {step.Target} differ from the source's, and the target has refused to correct "
                    + $"them: {ServerErrors.Quote(ServerErrors.TextOf(refused.InnerException ?? refused))}. Run ao "
                    + $"task verify {ShellWord.Of(context.Config.Task)}, and alter the table in the target.";
                if (step.Origin.StopIfRefused is { } stopFor)
                {
                    throw stopFor(Warning);
                }
            }

            if (!isUnlocked)
            {
                await session.ExecuteAsync(unlock, stop).ConfigureAwait(false);
            }

            closing.Add(_log.CloseSql(id));
        }

        await _log.PruneAsync(session, closing.Count, stop).ConfigureAwait(false);
        return closing;
    }

    private static string LockNameOf(TableName table) => $"'ao:{SqlText.Digest($"{table}".ToUpperInvariant())}'";

    /// <summary>Queries that each select 1 if the lock is taken.</summary>
    private static string[] LockQueries(TargetSession session, TableName table, string name)
    {
        // A DDL of TiDB outlives its session, and with it the lock.
        string idle = $"SELECT COUNT(*)=0 FROM information_schema.DDL_JOBS WHERE DB_NAME={Quoted.Text(table.Schema)} "
            + $"AND TABLE_NAME={Quoted.Text(table.Table)} AND STATE NOT IN ('synced','cancelled','rollback done')";
        string take = $"SELECT GET_LOCK({name},{TargetLimits.LockSeconds})";
        return session.Server.IsTiDb ? [take, idle] : [take];
    }

    private static bool IsTrue(Answer answer) => answer.Rows is [["1"]];

    private static async Task LockAsync(TargetSession session, TableName table, string name, CancellationToken stop) =>
        RequireLock(table, await session.ExecuteAsync(LockQueries(session, table, name), stop).ConfigureAwait(false));

    private static void RequireLock(TableName table, IEnumerable<Answer> answers)
    {
        if (!answers.All(IsTrue))
        {
            throw new RunnerException(
                "AO-TGT-4706",
                $"Waiting for another worker's DDL on {table}. SHOW PROCESSLIST on the target shows its progress; the "
                + "task then continues by itself.",
                isPassing: true);
        }
    }

    /// <summary>The session that the statement had upstream, so that rows get the same values here.</summary>
    private static string SettingsOf(DdlStep step, ServerTraits server)
    {
        long micros = step.Session is { UnixMicroseconds: > 0 } exact ? exact.UnixMicroseconds : step.Time * 1000;
        string zone = step.Session is { TimeZone.Length: > 0 } local ? local.TimeZone : "+00:00";
        TextModes modes = step is { Kind: DdlKind.AlterTable, Session: { } own }
            ? (TextModes)own.SqlMode
            : TextModes.Strict | TextModes.NoAutoValueOnZero;

        // Servers read the time as a DOUBLE and may cut it off, so it gets a little more than its microseconds.
        string time = micros < 1_000_000 ? "DEFAULT" : ((micros + 0.3m) / 1e6m).ToString(CultureInfo.InvariantCulture);
        return $"SET timestamp={time},time_zone={Quoted.Text(zone)},lock_wait_timeout={TargetLimits.DdlLockSeconds},"
            + $"sql_mode={server.ModeOf(modes, step.Session?.TruncatesFractions)}";
    }

    private static RunnerException Refused(string code, DdlStep step, string sql, string why, Exception? cause)
    {
        string place = step.Statement is "" ? "" : $" at {step.Position}";
        string fact = $"The target cannot execute {ServerErrors.Quote(sql)}{place}: {ServerErrors.Quote(why)}.";
        string advice = step.Statement is ""
            ? "Create or alter the table there by hand"
            : "Replace the statement with ao dm statement replace <task> -s <source>, or make the change on the target "
                + "by hand";
        return new RunnerException(code, $"{fact} {advice}, {ServerErrors.Resume}", cause: cause)
        {
            Statement = step.Statement,
            Fact = fact,
        };
    }

    /// <summary>The same whenever the statement is read, also from another server after a failover.</summary>
    private string IdOf(DdlStep step)
    {
        var at = LogPosition.Parse(step.Position);
        string place = at.Transaction > 0 ? $"{at.Transaction}.{at.Step}" : step.Position;
        return SqlText.Digest([store.Id, $"{store.Life}", place, $"{step.Target}", .. step.Sql]);
    }

    private async Task TakeKeyNamesAsync(
        TargetSession session, TableName target, string[] names, long follows, CancellationToken stop)
    {
        ILookup<TableName, string> taken =
            await ForeignKeyNames.FindTakenAsync(session, store.Tables, target, names, stop).ConfigureAwait(false);
        foreach (IGrouping<TableName, string> other in taken)
        {
            await RenameAsync(other.Key, other.Select(name => (name, ForeignKeyNames.SubstituteOf(other.Key, name))))
                .ConfigureAwait(false);
        }

        await RenameAsync(target, names.Select(name => (ForeignKeyNames.SubstituteOf(target, name), name)))
            .ConfigureAwait(false);

        async Task RenameAsync(TableName table, IEnumerable<(string From, string To)> changes)
        {
            await LockAsync(session, table, LockNameOf(table), stop).ConfigureAwait(false);
            string? shown = await ShowCreateAsync(session, table, stop).ConfigureAwait(false);
            if (shown is not null && ForeignKeyNames.RenameSql(table, shown, changes) is { } sql)
            {
                // The new names must not be taken for the effect of an interrupted DDL.
                List<string[]> interrupted =
                    await session.QueryAsync(_log.InterruptedSql(table), stop).ConfigureAwait(false);
                await _log.SettleAsync(session, interrupted, shown, stop).ConfigureAwait(false);
                await store.HoldAsync(session, follows, stop).ConfigureAwait(false);
                await session.QueryWithoutLimitAsync($"COMMIT;{sql}", stop).ConfigureAwait(false);
            }

            await session.ExecuteAsync($"DO RELEASE_LOCK({LockNameOf(table)})", stop).ConfigureAwait(false);
        }
    }

    private void ProtectMeta(DdlStep step)
    {
        bool isOurs = step.Target.Table.StartsWith("ao_", StringComparison.OrdinalIgnoreCase);
        if (step.Target.Schema.Equals(context.MetaSchema, StringComparison.OrdinalIgnoreCase)
            && (step.Kind is DdlKind.DropSchema || isOurs))
        {
            throw new RunnerException(
                "AO-TGT-4720",
                $"The statement at {step.Position} would change the checkpoints in {Quoted.Write(context.MetaSchema)}. "
                + "Leave that schema out with a block-allow-list, or give the task another meta-schema.")
            {
                Statement = step.Position,
            };
        }
    }

    /// <summary>Takes the lock of a table, reads what a step depends on, and decides interrupted DDLs.</summary>
    private async Task<LockedTable> LockAndReadAsync(
        TargetSession session, TableName table, string id, CancellationToken stop)
    {
        // These come last, because the server skips the rest of the request if the table does not exist.
        string[] ofTable = table.Table is "" ? [] : [$"SHOW CREATE TABLE {table}", $"SELECT 1 FROM {table} LIMIT 1"];
        string[] locking = LockQueries(session, table, LockNameOf(table));
        string[] queries = [.. locking, _log.InterruptedSql(table), _log.IsDoneSql(id), .. ofTable];
        int shownAt = queries.Length - ofTable.Length;
        List<Answer> answers = [];
        try
        {
            await session.ExecuteAsync(string.Join(';', queries), answers, stop).ConfigureAwait(false);
        }
        catch (BinlogException failure) when (!answers.Take(locking.Length).All(IsTrue)
            || (answers.Count == shownAt && ServerErrors.Classify(failure) is Trouble.NoTable))
        {
            // Either the table does not exist, or a read has waited for the DDL of the lock's holder.
        }

        RequireLock(table, answers.Take(locking.Length));
        bool exists = answers.Count > shownAt;
        string? shown = exists ? answers[shownAt].Rows[0][1] : null;
        List<string[]> interrupted = answers[locking.Length].Rows;
        bool isDone = IsTrue(answers[locking.Length + 1]);
        if (interrupted is not [])
        {
            await _log.SettleAsync(session, interrupted, shown, stop).ConfigureAwait(false);
            isDone = await session.NumberAsync(_log.IsDoneSql(id), stop).ConfigureAwait(false) is 1;
        }

        return new LockedTable(shown, HasRows: exists && IsTrue(answers[shownAt + 1]), isDone);
    }

    /// <returns>Whether a statement was needed, and <paramref name="unlock"/> was sent with it.</returns>
    private async Task<bool> ExecuteAsync(
        TargetSession session, DdlStep step, string id, LockedTable locked, long follows, string unlock,
        CancellationToken stop)
    {
        string? table = locked.Shown;
        ServerDialect dialect = session.Server.Dialect;
        string? sql = step.Plan(table, dialect, locked.HasRows);
        if (sql is not null)
        {
            bool shortensAlike = session.Server.CanShortenTimes(step.Session?.TruncatesFractions);
            foreach (ConversionCheck conversion in step.Conversions(table, dialect, shortensAlike))
            {
                if (await session.QueryWithoutLimitAsync(conversion.Query, stop).ConfigureAwait(false) is not [])
                {
                    throw conversion.Refusal;
                }
            }

            _collations ??=
                Collations.Of(await session.QueryAsync(Collations.Query, stop).ConfigureAwait(false), session.Server);
            sql = _collations.Translate(sql, out string? missing);
            if (missing is not null)
            {
                throw Refused("AO-TGT-4721", step, sql, $"it lacks the collation {missing}", null);
            }
        }

        string add = sql is null
            ? _log.AddSql(id, step.Target, step.Position, string.Join("; ", step.Sql), IntentLog.AlreadyApplied)
            : _log.AddSql(id, step.Target, step.Position, sql, IntentLog.Intended, TableFingerprint.Of(table, sql));
        long intent = await store.InsertAsync(session, follows, add, stop).ConfigureAwait(false);
        if (sql is null)
        {
            return false;
        }

        try
        {
            await RunAsync(session, step, sql, intent, unlock, stop).ConfigureAwait(false);
            return true;
        }
        catch (BinlogException denied) when (!step.DefersKeys && denied.ServerError is TableAccessDenied
            && sql.Contains(" REFERENCES ", StringComparison.Ordinal))
        {
            // MySQL wants the privilege REFERENCES, which a task needs only for cascades.
            await session.ExecuteAsync(_log.ForgetSql(intent), stop).ConfigureAwait(false);
            return await ExecuteAsync(session, step with { DefersKeys = true }, id, locked, follows, unlock, stop)
                .ConfigureAwait(false);
        }
    }

    private async Task RunAsync(
        TargetSession session, DdlStep step, string sql, long intent, string unlock, CancellationToken stop)
    {
        string[] executing = [SettingsOf(step, session.Server), sql];
        string[] marking = ["SET timestamp=DEFAULT,time_zone='+00:00'", _log.DoneSql(intent), unlock];
        List<Answer> answers = [];
        try
        {
            // CREATE DATABASE waits for every running DDL in it, even if it has nothing to do.
            if (step.Database is { } database && await session.NumberAsync(
                $"SELECT COUNT(*) FROM information_schema.SCHEMATA WHERE SCHEMA_NAME={Quoted.Text(database)}", stop)
                .ConfigureAwait(false) is 0)
            {
                await session.ExecuteAsync($"CREATE DATABASE IF NOT EXISTS {Quoted.Write(database)}", stop)
                    .ConfigureAwait(false);
            }

            // If only the mark fails, the DDL has been executed, and its intent has to stay.
            await session.ExecuteWithoutLimitAsync(string.Join(';', [.. executing, .. marking]), answers, stop)
                .ConfigureAwait(false);
        }
        catch (BinlogException failure)
            when (answers.Count < executing.Length && session.IsOpen && ServerErrors.IsRefusal(failure))
        {
            // What the operator does to the table next must not be taken for the effect of this statement.
            await session.ExecuteAsync(_log.ForgetSql(intent), stop).ConfigureAwait(false);
            throw Refused(RefusedCode, step, sql, ServerErrors.TextOf(failure), failure);
        }
    }

    /// <param name="Shown">Its SHOW CREATE TABLE; null if it does not exist, and for a database.</param>
    private readonly record struct LockedTable(string? Shown, bool HasRows, bool IsStepDone);
}
