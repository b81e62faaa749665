using System.Text;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Tries features on a target. Each probe returns what went wrong, or null if it found no fault.</summary>
/// <remarks>The probes that need a table share one name in the meta schema, under a named lock. So concurrent checks
/// take turns, and a table left by a killed check is dropped by the next one. The schema itself is never dropped,
/// because another task may be storing its first checkpoint there.</remarks>
internal sealed class TargetProbe(CheckedServer server, string metaSchema)
{
    private const int LockSeconds = 30;

    private string Table => $"{Quoted.Write(metaSchema)}.ao_probe";

    public Task<string?> NamedLockAsync(CancellationToken stop)
    {
        const string Name = "CONCAT('ao:check:',CONNECTION_ID())";
        return ExpectAsync($"SELECT GET_LOCK({Name},0),RELEASE_LOCK({Name})", answer => answer is "1", stop);
    }

    public Task<string?> Latin1Async(CancellationToken stop) =>
        ExpectAsync("SELECT HEX(CONVERT(_latin1 x'E9' USING utf8mb4))", answer => answer is "C3A9", stop);

    public Task<string?> JsonAsync(CancellationToken stop)
    {
        // The number does not fit a DOUBLE.
        const string Document = """{"b":9007199254740993,"aa":["é",null]}""";
        static ulong Hash(string json) => DocumentForm.Hash(Encoding.UTF8.GetBytes(json));
        return ExpectAsync($"SELECT CAST('{Document}' AS JSON)", answer => Hash(answer) == Hash(Document), stop);
    }

    /// <summary>The variable that demands primary keys. The task's session variables can turn it off.</summary>
    public async Task<string?> KeyRequirementAsync(CancellationToken stop)
    {
        List<string[]> variables = await server.QueryAsync(
            "SHOW VARIABLES WHERE Variable_name IN ('sql_require_primary_key','innodb_force_primary_key')", stop)
            .ConfigureAwait(false);
        return variables.Find(row => row[1] is "ON")?[0];
    }

    public Task<string?> CascadeAsync(CancellationToken stop) => WithTableAsync(
        $"id INT PRIMARY KEY, parent INT, FOREIGN KEY (parent) REFERENCES {Table} (id) ON DELETE CASCADE",
        async () =>
        {
            await RunAsync($"INSERT INTO {Table} VALUES (1,NULL)").ConfigureAwait(false);
            await RunAsync($"INSERT INTO {Table} VALUES (2,1)").ConfigureAwait(false);
            await RunAsync($"DELETE FROM {Table} WHERE id=1").ConfigureAwait(false);
            List<string[]> left = await RunAsync($"SELECT id FROM {Table}").ConfigureAwait(false);
            return left is [] ? null : "a child row outlived its parent";
        },
        stop);

    public Task<string?> CheckConstraintAsync(CancellationToken stop) => WithTableAsync(
        "id INT PRIMARY KEY, CHECK (id > 0)",
        async () =>
        {
            const int MySqlViolation = 3819, MariaDbViolation = 4025;
            try
            {
                await RunAsync($"INSERT INTO {Table} VALUES (0)").ConfigureAwait(false);
                return "it stored a row that violates one";
            }
            catch (MySqlException refusal) when (refusal.Number is MySqlViolation or MariaDbViolation)
            {
                return null;
            }
        },
        stop);

    // A cluster refuses any write to such a table. This one finds no row, so readers of the binlog get none.
    public Task<string?> KeylessTableAsync(CancellationToken stop) => WithTableAsync(
        "id INT",
        async () =>
        {
            await RunAsync($"DELETE FROM {Table}").ConfigureAwait(false);
            return null;
        },
        stop);

    private async Task<string?> ExpectAsync(string sql, Func<string, bool> isRight, CancellationToken stop)
    {
        try
        {
            string answer = (await server.QueryAsync(sql, stop).ConfigureAwait(false))[0][0];
            return isRight(answer) ? null : $"{sql} returns '{ServerErrors.Quote(answer)}'";
        }
        catch (MySqlException refusal) when (ServerErrors.IsRefusal(refusal))
        {
            return ServerErrors.Quote(refusal.Message);
        }
    }

    private async Task<string?> WithTableAsync(string columns, Func<Task<string?>> probe, CancellationToken stop)
    {
        string name = $"'ao:probe:{SqlText.Digest(metaSchema)}'";
        if (await server.QueryAsync($"SELECT GET_LOCK({name},{LockSeconds})", stop).ConfigureAwait(false)
            is not [["1"]])
        {
            throw new TimeoutException($"another check has been using {Table} for {LockSeconds} seconds");
        }

        await RunAsync($"SET autocommit=1,foreign_key_checks=1,sql_safe_updates=0,lock_wait_timeout={LockSeconds}")
            .ConfigureAwait(false);
        await RunAsync($"CREATE DATABASE IF NOT EXISTS {Quoted.Write(metaSchema)}").ConfigureAwait(false);
        await RunAsync($"DROP TABLE IF EXISTS {Table}").ConfigureAwait(false);
        try
        {
            await RunAsync($"CREATE TABLE {Table} ({columns}) ENGINE=InnoDB").ConfigureAwait(false);
            return await probe().ConfigureAwait(false);
        }
        catch (MySqlException refusal) when (ServerErrors.IsRefusal(refusal))
        {
            return ServerErrors.Quote(refusal.Message);
        }
        catch (MySqlException denied) when (ServerErrors.Classify(denied) is Target.Trouble.Denied)
        {
            // A task does not need REFERENCES in its meta schema. Without it, the server's traits decide alone.
            return null;
        }
        finally
        {
            if (server.IsOpen)
            {
                await RunAsync($"DROP TABLE IF EXISTS {Table}").ConfigureAwait(false);
                await RunAsync($"DO RELEASE_LOCK({name})").ConfigureAwait(false);
            }
        }
    }

    // Not cancellable, so that the table is dropped. The connection limits the time of each statement.
    private Task<List<string[]>> RunAsync(string sql) => server.QueryAsync(sql, CancellationToken.None);
}
