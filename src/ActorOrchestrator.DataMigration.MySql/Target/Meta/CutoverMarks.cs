using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>Records in the target that a subtask was cut over, where no restore of etcd can undo it.</summary>
/// <remarks>A mark has the revision at which its subtask was started. A backup of etcd has that start or an earlier
/// one, while a new start has a later revision and passes.</remarks>
internal static class CutoverMarks
{
    /// <summary>The first cutover into a target creates the table.</summary>
    public static string[] WriteStatements(SubtaskConfig subtask, long startRevision) =>
    [
        $"CREATE TABLE IF NOT EXISTS {TableOf(subtask)} (subtask CHAR(32) CHARACTER SET ascii PRIMARY KEY, "
        + "task TEXT NOT NULL, source TEXT NOT NULL, start_revision BIGINT NOT NULL, cut_over_at DATETIME NOT NULL) "
        + "ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin",
        $"REPLACE INTO {TableOf(subtask)} VALUES ({IdOf(subtask)},{Quoted.Text(subtask.Task)},"
        + $"{Quoted.Text(subtask.Source)},{startRevision},UTC_TIMESTAMP())",
        "COMMIT",
    ];

    /// <summary>Selects the time of the mark, if this start of the subtask has one.</summary>
    public static string ReadStatement(SubtaskConfig subtask, long startRevision) =>
        $"SELECT cut_over_at FROM {RowOf(subtask)} AND start_revision>={startRevision}";

    /// <summary>Selects a row if the subtask was cut over, and has not been started with --remove-meta since.</summary>
    public static string FinishedStatement(SubtaskConfig subtask) =>
        $"SELECT 1 FROM {RowOf(subtask)} AND start_revision>="
        + $"(SELECT life FROM {new MetaTables(subtask.MetaSchema).Owner} WHERE subtask={IdOf(subtask)})";

    public static string DeleteStatement(SubtaskConfig subtask) => $"DELETE FROM {RowOf(subtask)}";

    /// <exception cref="RunnerException">AO-TGT-4709: this start of the subtask was cut over.</exception>
    public static async Task CheckAsync(TargetSession session, ConnectorContext context, CancellationToken stop)
    {
        SubtaskConfig subtask = context.Config;
        List<string[]> marks;
        try
        {
            marks = await session.QueryAsync(ReadStatement(subtask, context.StartRevision), stop).ConfigureAwait(false);
        }
        catch (BinlogException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
        {
            return;
        }

        if (marks is [[var time]])
        {
            throw new RunnerException(
                "AO-TGT-4709",
                $"Task {subtask.Task} was cut over at {time} UTC, so its target may be in production, and nothing was "
                + $"written. Run `ao task stop {ShellWord.Of(subtask.Task)}`. Only if the task must write to this "
                + $"target again, run `{DeleteStatement(subtask)}` there, and resume it.");
        }
    }

    private static string RowOf(SubtaskConfig subtask) => $"{TableOf(subtask)} WHERE subtask={IdOf(subtask)}";

    private static string TableOf(SubtaskConfig subtask) => $"{Quoted.Write(subtask.MetaSchema)}.ao_cutover";

    private static string IdOf(SubtaskConfig subtask) => $"'{SqlText.Digest(subtask.Task, subtask.Source)}'";
}
