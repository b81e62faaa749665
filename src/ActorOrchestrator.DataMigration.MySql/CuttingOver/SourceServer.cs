using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>A server whose writes reach a task: a source, one of its primaries, or a node of its cluster.</summary>
/// <param name="Name">For messages, such as <c>the source east</c>.</param>
/// <param name="Login">By which it was reached.</param>
/// <param name="Connection">To the server.</param>
/// <param name="Identity">The same under each of its addresses.</param>
internal sealed record SourceServer(string Name, DatabaseServer Login, ComparedServer Connection, string Identity)
{
    private const int MaxAccountsShown = 10;

    /// <summary>Whether the task writes to this server too, into other databases.</summary>
    public bool IsTarget { get; init; }

    /// <summary>The privileges with which an account writes in spite of <c>read_only</c>, the narrowest first.
    /// </summary>
    public ImmutableArray<string> ReadOnlyOverrides => Connection.Profile switch
    {
        { IsMariaDb: true, Version: var version } when version >= new Version(10, 11) => ["READ_ONLY ADMIN"],
        { IsMariaDb: true, Version: var version } when version >= new Version(10, 5, 2) => ["READ_ONLY ADMIN", "SUPER"],
        { IsMariaDb: false, Version.Major: >= 8 } => ["CONNECTION_ADMIN", "SUPER"],
        _ => ["SUPER"],
    };

    public string SuperReadOnlyAdvice => $"super_read_only would stop the rollback task on {Name}. Stop the writes of "
        + "privileged accounts, keep read_only, and run there: SET GLOBAL super_read_only = OFF;";

    // The nodes of a Galera cluster often share their server_id, and containers their host name.
    public static async Task<string> IdentityOfAsync(ComparedServer server, CancellationToken stop)
    {
        List<string[]> rows = await server.QueryAsync("SELECT @@hostname,@@port", stop).ConfigureAwait(false);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{server.Profile.Id} {server.Profile["server_uuid"]} {rows[0][0]}:{rows[0][1]}");
    }

    /// <returns>Null if the account may not see them.</returns>
    public async Task<List<ReplicaChannel>?> ChannelsAsync(CancellationToken stop) =>
        (await Connection.TryRecordsAsync(Replication.StatusSql(Connection.Profile), stop).ConfigureAwait(false))
        ?.ConvertAll(row => new ReplicaChannel(row));

    public async Task<WriteAccess> AccessAsync(CancellationToken stop)
    {
        string strict = Connection.Profile.IsMariaDb ? "0" : "@@GLOBAL.super_read_only";
        return await Connection.QueryAsync($"SELECT @@GLOBAL.read_only,{strict}", stop).ConfigureAwait(false) switch
        {
            [["0" or "OFF", _]] => WriteAccess.All,
            [[_, "0" or "OFF"]] => WriteAccess.Privileged,
            _ => WriteAccess.None,
        };
    }

    /// <summary>Why <see cref="OpenWritesAsync"/> sees nothing, and what to do; null if it sees all.</summary>
    public async Task<string?> WhyTransactionsAreHiddenAsync(CancellationToken stop)
    {
        if ((await Connection.GrantsAsync(stop).ConfigureAwait(false)).Has("PROCESS"))
        {
            return null;
        }

        List<string[]> user = await Connection.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        return $"The account cannot see the open transactions of {Name}, which could commit after the cutover. Run "
            + $"there: GRANT PROCESS ON *.* TO {Grants.AccountOf(user[0][0])};";
    }

    /// <summary>The transactions that have changed rows, and may still commit.</summary>
    /// <returns>A description of each, by its id; none if the account may not see them.</returns>
    public async Task<Dictionary<string, string>> OpenWritesAsync(CancellationToken stop)
    {
        // super_read_only refuses every commit, but a prepared XA transaction was promised one.
        bool isClosed = await AccessAsync(stop).ConfigureAwait(false) is WriteAccess.None;
        List<string[]>? rows = await Connection.TryQueryAsync(
            "SELECT trx_id,trx_mysql_thread_id,USER FROM information_schema.INNODB_TRX "
            + "LEFT JOIN information_schema.PROCESSLIST ON ID=trx_mysql_thread_id WHERE trx_rows_modified>0"
            + (isClosed ? " AND trx_mysql_thread_id=0" : ""),
            stop).ConfigureAwait(false);
        return (rows ?? []).DistinctBy(row => row[0], StringComparer.Ordinal).ToDictionary(
            row => row[0],
            row => row[1] is "0"
                ? "It is a prepared XA transaction: see XA RECOVER."
                : $"It belongs to {row[2]}. To roll it back, run there: KILL {row[1]};",
            StringComparer.Ordinal);
    }

    /// <summary>Who can write although <c>read_only</c> is on, as sentences.</summary>
    public async Task<List<string>> DescribePrivilegedWritersAsync(CancellationToken stop)
    {
        List<string> sentences = [];
        string[] accounts = await PrivilegedAccountsAsync(stop).ConfigureAwait(false);
        if (accounts is not [])
        {
            string more = accounts.Length > MaxAccountsShown
                ? string.Create(CultureInfo.InvariantCulture, $" and {accounts.Length - MaxAccountsShown} more")
                : "";
            sentences.Add($"read_only does not stop these accounts on {Name}, nor the events that they define: "
                + $"{string.Join(", ", accounts.Take(MaxAccountsShown))}{more}. Make sure that they do not write.");
        }

        Grants grants = await Connection.GrantsAsync(stop).ConfigureAwait(false);
        if (!grants.Has("SELECT", "mysql"))
        {
            sentences.Add($"Without SELECT on mysql.*, the account cannot see all privileged accounts of {Name}. "
                + "Make sure that they do not write.");
        }

        return sentences;
    }

    private async Task<string[]> PrivilegedAccountsAsync(CancellationToken stop)
    {
        List<string[]> grantees = await Connection.QueryAsync(
            "SELECT DISTINCT GRANTEE FROM information_schema.USER_PRIVILEGES WHERE PRIVILEGE_TYPE IN "
            + $"({string.Join(',', ReadOnlyOverrides.Select(Quoted.Text))}) ORDER BY 1",
            stop).ConfigureAwait(false);
        return [.. grantees.Select(row => row[0]).Where(one => !one.StartsWith("'mysql.", StringComparison.Ordinal))];
    }
}

/// <summary>Who may write to a server, the most permissive first.</summary>
internal enum WriteAccess
{
    All,

    /// <summary><c>read_only</c> is on.</summary>
    Privileged,

    /// <summary><c>super_read_only</c> is on.</summary>
    None,
}
