using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Finds every reason why the log of a server may lack changes that a reader needs. Pure.</summary>
internal static class SourceCheck
{
    /// <summary>A thousand shards mostly have the same fault.</summary>
    private const int NamesShown = 5;

    /// <summary>Below this, a night's pause loses the log.</summary>
    private const int RetentionHoursWanted = 24;

    public static ImmutableArray<SourceFinding> Of(SourceState source, SourceNeeds needs) =>
    [
        .. Settings(source.Server, needs), .. Access(source), .. Replica(source), .. Filters(source, needs),
        .. Retention(source), .. Tables(source),
    ];

    public static IEnumerable<SourceFinding> Settings(ServerProfile server, SourceNeeds needs)
    {
        if (!server.HasLog)
        {
            yield return new(SourceProblem.NoLog, server.IsRds
                ? "It writes no binlog. Turn on automated backups, and set binlog_format = ROW in its parameter group."
                : "It writes no binlog. Restart it with --log-bin --binlog-format=ROW.");
        }

        if (!server.LogsRows)
        {
            yield return new(SourceProblem.StatementFormat, server.AdviseChange("binlog_format", "ROW"));
        }

        if (needs.FullRows && !server.HasFullRows)
        {
            yield return new(SourceProblem.PartialRows, server.AdviseChange("binlog_row_image", "FULL"));
        }

        if (needs.Gtids && !server.HasGtids)
        {
            yield return new(SourceProblem.NoGtids, TurnOnGtids(server));
        }

        if (server.HasLog && server.Id is 0)
        {
            yield return new(
                SourceProblem.NoServerId, "server_id is 0, so it refuses replicas. Run: SET GLOBAL server_id = 1;");
        }
    }

    private static string TurnOnGtids(ServerProfile server)
    {
        string now = $"gtid_mode is {server["gtid_mode"]}.";
        if (server.IsRds || !server.HasSetPersist)
        {
            return $"{now} Restart it with gtid-mode=ON and enforce-gtid-consistency=ON.";
        }

        string[] steps = ["OFF", "OFF_PERMISSIVE", "ON_PERMISSIVE", "ON"];
        IEnumerable<string> rest =
            steps[(steps.IndexOf(server["gtid_mode"]) + 1)..].Select(step => $" SET PERSIST gtid_mode = {step};");
        return $"{now} Type, on replicas too: SET PERSIST enforce_gtid_consistency = ON;{string.Concat(rest)}";
    }

    private static IEnumerable<SourceFinding> Access(SourceState source)
    {
        if (source.Server.HasLog && (source.Log is null || !source.Grants.Has("REPLICATION SLAVE")))
        {
            yield return new(SourceProblem.MissingPrivilege, "The account may not read the binlog. Run: GRANT "
                + $"REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO {source.Account};");
        }
    }

    private static IEnumerable<SourceFinding> Replica(SourceState source)
    {
        if (source.Replication.IsStarted && !source.Server.LogsReplicated)
        {
            yield return new(SourceProblem.ReplicaDoesNotLog, "It is a replica that does not log what it replicates. "
                + "Restart it with --log-slave-updates, or read from its primary.");
        }
        else if (source.Replication.Standstill is { } why)
        {
            yield return new(SourceProblem.ReplicationStands, $"Its replication is stopped ({why}), so it lacks the "
                + "newest changes. Check SHOW REPLICA STATUS there. If it is the primary now, run: STOP REPLICA; "
                + "RESET REPLICA ALL;");
        }
        else if (source.Replication.Lags)
        {
            yield return new(SourceProblem.ReplicationStands, "It is a replica that is delayed, or more than a minute "
                + "behind, so it lacks the newest changes. See SHOW REPLICA STATUS there, or read from its primary.");
        }
    }

    /// <summary>The tables whose changes a filter keeps out of the log.</summary>
    public static IEnumerable<QualifiedName> Filtered(SourceState source) =>
        source.Tables.Keys.Where(table => IsUnlogged(source, table) || IsUnreplicated(source, table));

    private static bool IsUnlogged(SourceState source, QualifiedName table) => source.Log is { } log
        && !ReplicationFilter.Passes(
            table.Schema, ReplicationFilter.Split(log.DoDb), ReplicationFilter.Split(log.IgnoreDb));

    // Any channel may be the one that brings a table.
    private static bool IsUnreplicated(SourceState source, QualifiedName table) =>
        source.Replication.Filters is [_, ..] filters && !filters.Any(filter => filter.Passes(table));

    private static IEnumerable<SourceFinding> Filters(SourceState source, SourceNeeds needs)
    {
        QualifiedName[] read = [.. needs.Schemas.Select(name => new QualifiedName(name, "")), .. source.Tables.Keys];
        if (source.Log is { } log
            && Names(read.Where(table => IsUnlogged(source, table)).Select(table => table with { Table = "" }))
                is { } unlogged)
        {
            string option = log.DoDb is "" ? $"binlog-ignore-db={log.IgnoreDb}" : $"binlog-do-db={log.DoDb}";
            yield return new(SourceProblem.LogFilter, $"It does not log changes of {unlogged}, because of "
                + $"{option}. Restart it without that option, and copy those tables again.");
        }

        if (Names(read.Where(table => IsUnreplicated(source, table))) is { } skipped)
        {
            yield return new(SourceProblem.ReplicaFilter, $"It is a replica whose replicate-* filters leave out "
                + $"{skipped}. Read from its primary, and copy those tables again.");
        }
    }

    private static IEnumerable<SourceFinding> Retention(SourceState source)
    {
        const string Raise = "CALL mysql.rds_set_configuration('binlog retention hours', 168);";
        if (source.RetentionHours is < RetentionHoursWanted and int hours)
        {
            string kept = hours is 0 ? "may delete its binlog at any time" : $"keeps its binlog for only {hours} h";
            yield return new(SourceProblem.ShortRetention, $"It {kept} (binlog retention hours). Run: {Raise}");
        }
        else if (source is { Server.IsRds: true, RetentionHours: null })
        {
            yield return new(SourceProblem.ShortRetention, "The account cannot see its binlog retention hours, which "
                + $"are none by default. Run: {Raise} GRANT SELECT ON mysql.rds_configuration TO {source.Account};");
        }
    }

    private static IEnumerable<SourceFinding> Tables(SourceState source)
    {
        if (!source.Server.LogsCascades
            && Names(source.Tables.Where(table => table.Value.HasCascade).Select(table => table.Key)) is { } children)
        {
            yield return new(SourceProblem.Cascade, $"Foreign keys with CASCADE or SET NULL change rows of {children}, "
                + "and the binlog lacks those changes. Let the application change the rows itself.");
        }

        if (Names(source.Tables.Where(table => table.Value.IsVersioned).Select(table => table.Key)) is { } versioned)
        {
            yield return new(SourceProblem.SystemVersioned, Versioned(versioned));
        }
    }

    public static string Versioned(string tables) =>
        $"System versioning puts history rows of {tables} into the binlog. Exclude the system-versioned tables.";

    /// <returns>Null for none.</returns>
    private static string? Names(IEnumerable<QualifiedName> tables)
    {
        string[] names =
        [
            .. tables.Select(table => table.Table is "" ? Quoted.Write(table.Schema) : $"{table}")
                .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal),
        ];
        string more = names.Length > NamesShown ? $" and {names.Length - NamesShown} more" : "";
        return names is [] ? null : string.Join(", ", names.Take(NamesShown)) + more;
    }
}
