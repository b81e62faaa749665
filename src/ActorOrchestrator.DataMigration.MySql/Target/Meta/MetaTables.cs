using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The tables that all subtasks share in the meta schema, as SQL. Their names differ from those of DM.
/// </summary>
internal sealed class MetaTables(string schema)
{
    public const string CheckpointName = "ao_checkpoint";

    private const int Format = 1;
    private const string Id = "CHAR(32) CHARACTER SET ascii NOT NULL";

    public string Owner { get; } = $"{Quoted.Write(schema)}.ao_owner";

    public string Checkpoint { get; } = $"{Quoted.Write(schema)}.{CheckpointName}";

    public string Note { get; } = $"{Quoted.Write(schema)}.ao_note";

    public string Redo { get; } = $"{Quoted.Write(schema)}.ao_redo";

    public string Ddl { get; } = $"{Quoted.Write(schema)}.ao_ddl";

    private string Version { get; } = $"{Quoted.Write(schema)}.ao_format";

    /// <summary>Whether they are there.</summary>
    /// <exception cref="RunnerException">AO-TGT-4708: in another format.</exception>
    public async Task<bool> ExistAsync(TargetSession session, CancellationToken stop)
    {
        try
        {
            long found = await session.NumberAsync($"SELECT MAX(version) FROM {Version}", stop).ConfigureAwait(false);
            return found is 0 or Format ? found is Format : throw new RunnerException(
                "AO-TGT-4708",
                $"The meta tables in {Quoted.Write(schema)} have format {found}, but this version knows format "
                + $"{Format}. Upgrade it, {ServerErrors.Resume}");
        }
        catch (BinlogException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
        {
            return false;
        }
    }

    /// <summary>Creates what is missing. The version comes last, so an interrupted creation is repeated.</summary>
    public Task CreateAsync(TargetSession session, CancellationToken stop) => session.ExecuteAsync(
        [
            $"CREATE DATABASE IF NOT EXISTS {Quoted.Write(schema)}",
            Create(Owner, $"subtask {Id} PRIMARY KEY, task TEXT NOT NULL, source TEXT NOT NULL, "
                + "epoch BIGINT NOT NULL, life BIGINT NOT NULL"),
            Create(Checkpoint, $"subtask {Id}, lane INT NOT NULL, epoch BIGINT NOT NULL, number BIGINT NOT NULL, "
                + "PRIMARY KEY (subtask, lane)"),
            Create(Note, $"subtask {Id}, id {Id}, name TEXT NOT NULL, value LONGTEXT NOT NULL, "
                + "PRIMARY KEY (subtask, id)"),
            Create(Redo, $"subtask {Id}, lane INT NOT NULL, piece INT NOT NULL, number BIGINT NOT NULL, "
                + "life BIGINT NOT NULL, changes MEDIUMBLOB NOT NULL, PRIMARY KEY (subtask, lane, piece)"),
            Create(Ddl, $"id BIGINT AUTO_INCREMENT PRIMARY KEY, subtask {Id}, step {Id}, "
                + "table_schema VARCHAR(64) NOT NULL, table_name VARCHAR(64) NOT NULL, position MEDIUMTEXT NOT NULL, "
                + $"statement LONGTEXT NOT NULL, fingerprint {Id}, state VARCHAR(16) NOT NULL, "
                + "is_open BOOL NOT NULL DEFAULT 1, noted_at DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP, "
                + "KEY (step), KEY (state)"),
            Create(Version, "version INT PRIMARY KEY"),
            $"INSERT INTO {Version} VALUES ({Format}) ON DUPLICATE KEY UPDATE version=version",
        ],
        stop);

    private static string Create(string table, string columns) =>
        $"CREATE TABLE IF NOT EXISTS {table} ({columns}) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin";
}
