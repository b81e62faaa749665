using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Connecting;

/// <summary>Keeps a task from writing to the tables that it reads, when its target is its source or a primary of it.
/// </summary>
/// <remarks>Addresses do not identify a server: it has aliases, and a name can move while a task runs. Nor do its
/// variables, which the clones of a container share. But only the sessions of one server share their named locks.
/// A replica names only its own primary, so <see cref="Source.Following.EchoGuard"/> finds the longer chains.
/// </remarks>
internal static class OwnWrites
{
    public const string Code = "AO-CHK-4820";

    /// <summary>Which writes to the target arrive on the source.</summary>
    /// <returns>Null if none are known to.</returns>
    public static async Task<ReplicationFilter?> FindReturnAsync(
        SqlQuery target, MySqlConnection source, CancellationToken stop) =>
        await IsOneServerAsync(target, source.RunAsync, stop).ConfigureAwait(false)
            ? ReplicationFilter.None
            : await FindReplicationAsync(target, source, stop).ConfigureAwait(false);

    /// <summary>Only the target takes a lock, since workers need locks there anyway, and a source may refuse them.
    /// </summary>
    private static async Task<bool> IsOneServerAsync(SqlQuery target, SqlQuery source, CancellationToken stop)
    {
        string name = $"'ao:{RandomNumberGenerator.GetHexString(32, lowercase: true)}'";
        await target($"SELECT GET_LOCK({name},0)", stop).ConfigureAwait(false);
        bool isShared = await IsHeldAsync(source, name, stop).ConfigureAwait(false);
        await target($"SELECT RELEASE_LOCK({name})", stop).ConfigureAwait(false);
        return isShared;
    }

    /// <summary>For a source that gets the target's writes: why the task must not write there. Pure.</summary>
    /// <param name="config">The subtask that reads that source.</param>
    /// <param name="written">The task's tables in the target.</param>
    /// <param name="returning">Which tables of the target the source gets.</param>
    /// <returns>Null if the subtask reads none of them.</returns>
    public static string? FindLoop(SubtaskConfig config, IEnumerable<TableName> written, ReplicationFilter returning)
    {
        var read = new RoutedTables(config, []);
        string? loop = written.Where(table => returning.Passes(table) && read.TargetOf(table) is not null)
            .Select(table => $" to {table}").FirstOrDefault();

        // Without routes, each table that the source gets later is written to itself.
        return loop is null && !(config.Routes.IsEmpty && returning.IsEmpty)
            ? null
            : $"Source {config.Source} is the target or a replica of it, and the task would read its own writes{loop}. "
                + "Correct target-database, or route to a schema that block-allow-list leaves out.";
    }

    /// <summary>For a source that gets the target's writes.</summary>
    /// <param name="config">The subtask.</param>
    /// <param name="tables">Of the source.</param>
    /// <param name="returning">Which tables of the target the source gets.</param>
    /// <exception cref="RunnerException">The subtask would read its own writes.</exception>
    public static void ThrowIfLoop(SubtaskConfig config, IEnumerable<TableName> tables, ReplicationFilter returning)
    {
        var routed = new RoutedTables(config, [.. tables]);
        if (FindLoop(config, routed.Moved.Select(table => routed.TargetOf(table)!.Value), returning) is { } loop)
        {
            throw new RunnerException(Code, $"{loop} Then run ao task resume {ShellWord.Of(config.Task)}.");
        }
    }

    /// <summary>Checks a new connection to the target, before anything is written through it.</summary>
    /// <exception cref="RunnerException">The subtask would read its own writes.</exception>
    public static async Task CheckTargetAsync(SubtaskConfig config, TargetSession target, CancellationToken stop)
    {
        if (!CanLoop(config) || target.Server.IsTiDb)
        {
            return;
        }

        try
        {
            using MySqlConnection source = await Connections.OpenAsync(config.From.Server!, stop).ConfigureAwait(false);
            if (await FindReturnAsync(target.QueryAsync, source, stop).ConfigureAwait(false) is { } returning)
            {
                await ThrowIfLoopAsync(config, source.RunAsync, returning, stop).ConfigureAwait(false);
            }
        }
        catch (Exception failure) when (failure is MySqlException
            or BinlogException { Kind: BinlogErrorKind.LoginUnsupported } or BinlogException { IsTlsRefusal: true })
        {
            // What was read is still written while the source is down. Its reader reports the failure, and asks
            // IsTargetAsync when it connects again.
            stop.ThrowIfCancellationRequested();
        }
    }

    /// <summary>The same as <see cref="ThrowIfLoop"/>, for the tables that the source has now.</summary>
    public static async Task ThrowIfLoopAsync(
        SubtaskConfig config, SqlQuery source, ReplicationFilter returning, CancellationToken stop)
    {
        const string Listing = "SELECT table_schema,table_name FROM information_schema.tables "
            + "WHERE table_type IN ('BASE TABLE','SYSTEM VERSIONED')";
        List<string[]> tables = await source(Listing, stop).ConfigureAwait(false);
        ThrowIfLoop(config, tables.Select(row => new TableName(row[0], row[1])), returning);
    }

    /// <summary>Whether a new connection to the source leads to the server that the subtask is writing to.</summary>
    /// <remarks>A subtask that is not connected to its target runs <see cref="CheckTargetAsync"/> before it writes.
    /// </remarks>
    public static async Task<bool> IsTargetAsync(SubtaskConfig config, SqlQuery source, CancellationToken stop)
    {
        if (!CanLoop(config) || !await IsHeldAsync(source, Lanes.LockOf(config, 0), stop).ConfigureAwait(false))
        {
            return false;
        }

        // The holder can also be a task of the same name in another cluster, which fills this source.
        TargetSession target = await TargetSession.OpenAsync(config.To.Server!, stop).ConfigureAwait(false);
        await using (target.ConfigureAwait(false))
        {
            return await IsOneServerAsync(target.QueryAsync, source, stop).ConfigureAwait(false);
        }
    }

    public static bool CanLoop(SubtaskConfig config) =>
        config is { Mode: not TaskMode.Dump, From.Server: not null, To.Server: not null };

    private static async Task<ReplicationFilter?> FindReplicationAsync(
        SqlQuery target, MySqlConnection source, CancellationToken stop)
    {
        ServerProfile replica = await ServerProfile.ReadAsync(source.RunAsync, stop).ConfigureAwait(false);
        List<Dictionary<string, string>>? rows =
            await source.RecordsIfAllowedAsync(Replication.StatusSql(replica), stop).ConfigureAwait(false);
        Replication replication = rows is null && replica.IsMariaDb
            ? await Replication.GuessAsync(replica, source.RunAsync, stop).ConfigureAwait(false)
            : Replication.Of(rows ?? []);
        if (!replication.IsStarted)
        {
            return null;
        }

        ServerProfile primary = await ServerProfile.ReadAsync(target, stop).ConfigureAwait(false);
        bool isPrimary = (rows ?? []).Select(row => new ReplicaChannel(row))
            .Any(channel => channel.IsStarted && channel.IsFrom(primary));
        if (primary.IsMariaDb)
        {
            // MariaDB hides its channels from most accounts, but not where the last applied transactions came from.
            var applied = (MariaDbGtidSet)GtidSet.Parse(ServerFlavor.MariaDb, replica["gtid_slave_pos"]);
            isPrimary |= applied.Lasts.Any(last => last.ServerId == primary.Id);

            // It has no UUID, and unrelated servers often share the server_id 1. A primary has a replica connected.
            const string Replicas = "SHOW GLOBAL STATUS LIKE 'Slaves_connected'";
            isPrimary = isPrimary && await target(Replicas, stop).ConfigureAwait(false) is not [[_, "0"]];
        }

        return isPrimary ? replication.Filter : null;
    }

    private static async Task<bool> IsHeldAsync(SqlQuery source, string name, CancellationToken stop)
    {
        try
        {
            return await source($"SELECT IS_USED_LOCK({name}) IS NOT NULL", stop).ConfigureAwait(false) is [["1"]];
        }
        catch (Exception failure) when (ServerErrors.IsRefusal(failure))
        {
            // A server without named locks cannot be the target.
            return false;
        }
    }
}
