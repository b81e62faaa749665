using System.Text.RegularExpressions;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Whether a server replicates from others.</summary>
/// <param name="IsReplica">It has a source, whether or not it gets anything from there.</param>
/// <param name="IsStarted">It applies what it gets, or waits for its source to return.</param>
/// <param name="Standstill">Why nothing arrives from one of its sources; null if all is well.</param>
/// <param name="Filters">One for each source.</param>
internal sealed record Replication(
    bool IsReplica, bool IsStarted, string? Standstill, ImmutableArray<ReplicationFilter> Filters)
{
    public static Replication None { get; } = new(false, false, null, []);

    /// <summary>Whether it runs, but lacks what its source had a minute ago, or is told to wait.</summary>
    public bool Lags { get; init; }

    public bool IsRunning => IsReplica && Standstill is null;

    /// <summary>The filter of its only channel. With several channels, any table may arrive.</summary>
    public ReplicationFilter Filter => Filters is [var only] ? only : ReplicationFilter.None;

    public static string StatusSql(ServerProfile server) => server switch
    {
        { IsMariaDb: true } => "SHOW ALL SLAVES STATUS",
        _ when server.Version >= new Version(8, 0, 22) => "SHOW REPLICA STATUS",
        _ => "SHOW SLAVE STATUS",
    };

    public static async Task<Replication> ReadAsync(SqlSession session, ServerProfile server, CancellationToken stop)
    {
        try
        {
            return Of(await session.RecordsAsync(StatusSql(server), stop).ConfigureAwait(false));
        }
        catch (BinlogException denied) when (SqlSession.IsDenied(denied))
        {
            // On MySQL such an account cannot read the log's status either, which is a finding of its own.
            return server.IsMariaDb ? await GuessAsync(server, session.TextsAsync, stop).ConfigureAwait(false) : None;
        }
    }

    /// <param name="rows">Of SHOW REPLICA STATUS, in the words of any release.</param>
    public static Replication Of(IReadOnlyList<Dictionary<string, string>> rows)
    {
        ReplicaChannel[] channels = [.. rows.Select(row => new ReplicaChannel(row))];
        return new Replication(
            channels.Length > 0,
            channels.Any(channel => channel.IsStarted),
            channels.Select(channel => channel.Standstill).FirstOrDefault(why => why is not null),
            [.. channels.Select(channel => channel.Filter)])
        {
            Lags = channels.Any(channel => channel.Lags),
        };
    }

    /// <summary>Asks a MariaDB for the facts of <see cref="Guess"/>.</summary>
    public static async Task<Replication> GuessAsync(
        ServerProfile server, Func<string, CancellationToken, Task<List<string[]>>> query, CancellationToken stop)
    {
        List<string[]> status = await query("SHOW GLOBAL STATUS LIKE 'Slave%running'", stop).ConfigureAwait(false);
        List<string[]> logged = await query("SELECT @@GLOBAL.gtid_binlog_pos", stop).ConfigureAwait(false);
        return Guess(server, status, GtidSet.Parse(ServerFlavor.MariaDb, logged[0][0]));
    }

    /// <summary>MariaDB's REPLICATION CLIENT does not include the status of replication, so an account may have only
    /// counters and variables to go by.</summary>
    /// <param name="server">A MariaDB.</param>
    /// <param name="status">Slave_running, which is about the default connection, and Slaves_running.</param>
    /// <param name="logged">The end of its log.</param>
    public static Replication Guess(ServerProfile server, IEnumerable<string[]> status, GtidSet logged)
    {
        string Get(string name) =>
            status.FirstOrDefault(row => row[0].Equals(name, StringComparison.Ordinal))?[1] ?? "";

        var applied = GtidSet.Parse(ServerFlavor.MariaDb, server["gtid_slave_pos"]);
        bool isRunning = Get("Slave_running") is "ON";
        bool isStarted = isRunning || Get("Slaves_running") is not ("0" or "");
        bool hasTakenOver = server["read_only"] is "OFF"
            && ((MariaDbGtidSet)logged).Lasts.Any(last => last.ServerId == server.Id
                && (!server.LogsReplicated || !applied.Contains(last)));
        if (!isStarted && (applied.IsEmpty || hasTakenOver))
        {
            return None;
        }

        return new Replication(
            true, isStarted, isRunning ? null : "as far as an account without SLAVE MONITOR can tell",
            [new ReplicationFilter(name => server[name])]);
    }
}

/// <summary>The <c>replicate-*</c> options of one channel.</summary>
/// <param name="option">By its name in SHOW REPLICA STATUS.</param>
internal sealed class ReplicationFilter(Func<string, string> option)
{
    private readonly string[] _doDb = Split(option("Replicate_Do_DB"));
    private readonly string[] _ignoreDb = Split(option("Replicate_Ignore_DB"));
    private readonly string[] _doTable = Split(option("Replicate_Do_Table"));
    private readonly string[] _ignoreTable = Split(option("Replicate_Ignore_Table"));
    private readonly string[] _wildDo = Split(option("Replicate_Wild_Do_Table"));
    private readonly string[] _wildIgnore = Split(option("Replicate_Wild_Ignore_Table"));

    /// <summary>Schemas whose changes go elsewhere. MySQL shows <c>(a,b),(c,d)</c>, and MariaDB <c>a->b,c->d</c>.
    /// </summary>
    private readonly string[] _rewritten =
    [
        .. from part in Split(option("Replicate_Rewrite_DB"))
           where !part.EndsWith(')')
           select part.TrimStart('(').Split("->")[0],
    ];

    public static ReplicationFilter None { get; } = new(_ => "");

    public bool IsEmpty => _rewritten is []
        && (_doDb, _ignoreDb, _doTable, _ignoreTable, _wildDo, _wildIgnore) is ([], [], [], [], [], []);

    /// <summary>The server's rule for <c>do-db</c> and <c>ignore-db</c>, of a replica and of a binlog alike.</summary>
    public static bool Passes(string schema, string[] only, string[] ignored) =>
        only is [] ? !Has(ignored, schema) : Has(only, schema);

    public static string[] Split(string list) => list.Split(',', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>The server's order of rules for row events. An empty table stands for its schema.</summary>
    public bool Passes(QualifiedName table)
    {
        string name = $"{table.Schema}.{table.Table}";
        if (!Passes(table.Schema, _doDb, _ignoreDb) || Has(_rewritten, table.Schema))
        {
            return false;
        }

        return table.Table is "" || Has(_doTable, name) || (!Has(_ignoreTable, name)
            && (Matches(_wildDo, name) || (!Matches(_wildIgnore, name) && (_doTable, _wildDo) is ([], []))));
    }

    private static bool Has(string[] names, string name) => names.Contains(name, StringComparer.OrdinalIgnoreCase);

    private static bool Matches(string[] patterns, string name) => patterns.Any(pattern => Regex.IsMatch(
        name, Connecting.Grants.LikeAsRegex(pattern), RegexOptions.IgnoreCase | RegexOptions.NonBacktracking));
}
