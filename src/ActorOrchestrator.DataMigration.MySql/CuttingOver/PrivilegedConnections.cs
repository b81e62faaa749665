using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds the connections and events of a server that <c>read_only</c> does not stop.</summary>
/// <remarks>The process list has a connection's user name, but neither its account nor its active roles. So a user
/// counts as privileged if any account of that name is, or can become so through a role.</remarks>
/// <param name="server">To be closed.</param>
/// <param name="name">Of the server, in the sentences.</param>
/// <param name="ownUsers">Those of the task.</param>
/// <param name="isWritten">Whether a task writes to this server.</param>
internal sealed partial class PrivilegedConnections(SourceServer server, string name, string[] ownUsers, bool isWritten)
{
    private const int MaxShown = 10;

    private const string Listing = "SELECT ID,USER,HOST,DB FROM information_schema.PROCESSLIST "
        + "WHERE ID<>CONNECTION_ID() AND COMMAND NOT LIKE 'Binlog Dump%' AND COMMAND NOT IN ('Daemon','Killed') "
        + "AND USER NOT IN ('system user','event_scheduler','unauthenticated user') ORDER BY ID";

    /// <summary>How long a connection has to stay: health checks and scripts come and go, and one that has ended
    /// cannot write.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private ComparedServer Connection => server.Connection;

    /// <summary>A line of SHOW GRANTS that grants roles. MariaDB's have no host.</summary>
    [GeneratedRegex("^GRANT ((?<role>`([^`]|``)*`(@`([^`]|``)*`)?),? ?)+ TO ", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex RoleGrant { get; }

    /// <returns>A sentence for each such event, and for each user with such connections, with what to do.</returns>
    public async Task<List<string>> DescribeAsync(TimeProvider time, CancellationToken stop) =>
    [
        .. await DescribeConnectionsAsync(time, stop).ConfigureAwait(false),
        .. await DescribeEventsAsync(stop).ConfigureAwait(false),
    ];

    /// <summary>An event runs with the privileges of its definer. Disabling it or the scheduler would also keep it
    /// disabled in the target, so the advice is another definer.</summary>
    private async Task<IEnumerable<string>> DescribeEventsAsync(CancellationToken stop)
    {
        const string Enabled = "SELECT DEFINER,EVENT_SCHEMA,EVENT_NAME FROM information_schema.EVENTS "
            + "WHERE STATUS='ENABLED' AND @@GLOBAL.event_scheduler='ON' ORDER BY 1,2,3";
        List<string[]> events = await Connection.QueryAsync(Enabled, stop).ConfigureAwait(false);
        List<string> sentences = [];
        foreach (IGrouping<string, TableName> definer in
            events.GroupBy(row => row[0], row => new TableName(row[1], row[2]), StringComparer.Ordinal))
        {
            int at = definer.Key.LastIndexOf('@');
            (string user, string host) = at < 0 ? (definer.Key, "") : (definer.Key[..at], definer.Key[(at + 1)..]);
            bool? isPrivileged = await IsPrivilegedAsync(user, host, stop).ConfigureAwait(false);
            if (isPrivileged is true)
            {
                sentences.AddRange(definer.Select(one =>
                    $"The event {one} can write to {name} through read_only, because its definer {definer.Key} can. "
                    + $"Give it a definer without {string.Join(" and ", server.ReadOnlyOverrides)} that the target "
                    + $"has too: ALTER DEFINER = ACCOUNT EVENT {one} ENABLE; Do not disable an event that is to run "
                    + "in the target."));
            }
            else if (isPrivileged is null)
            {
                sentences.Add($"The event {definer.First()} may be able to write to {name} through read_only. To let "
                    + $"the cutover read the privileges of its definer {definer.Key}, run there: "
                    + await ReadGrantAsync(stop).ConfigureAwait(false));
            }
        }

        return sentences.Take(MaxShown);
    }

    private async Task<string> ReadGrantAsync(CancellationToken stop)
    {
        List<string[]> own = await Connection.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        return $"GRANT SELECT ON mysql.* TO {Grants.AccountOf(own[0][0])};";
    }

    private async Task<List<string>> DescribeConnectionsAsync(TimeProvider time, CancellationToken stop)
    {
        List<(Session Session, bool IsCertain)> suspects = [];
        foreach (IGrouping<string, Session> user in (await ListAsync(stop).ConfigureAwait(false))
            .GroupBy(session => session.User, StringComparer.Ordinal))
        {
            bool? isPrivileged = await IsPrivilegedAsync(user.Key, host: null, stop).ConfigureAwait(false);
            if (isPrivileged is not false)
            {
                suspects.AddRange(user.Select(session => (session, isPrivileged is true)));
            }
        }

        if (suspects is [])
        {
            return [];
        }

        await Task.Delay(Grace, time, stop).ConfigureAwait(false);
        HashSet<string> open =
            new((await ListAsync(stop).ConfigureAwait(false)).Select(session => session.Id), StringComparer.Ordinal);
        string grant = await ReadGrantAsync(stop).ConfigureAwait(false);
        return
        [
            .. suspects.Where(one => open.Contains(one.Session.Id))
                .DistinctBy(one => one.Session.User, StringComparer.Ordinal).Take(MaxShown)
                .Select(one => Describe(one.Session, one.IsCertain, grant)),
        ];
    }

    private string Describe(Session session, bool isCertain, string grant)
    {
        string who = $"The user {session.User} (connection {session.Id} from {session.Host})";
        return isCertain
            ? $"{who} can write to {name} through read_only. Disconnect it; or revoke "
                + $"{string.Join(" and ", server.ReadOnlyOverrides)} from it and its roles, and let it reconnect."
            : $"{who} may be able to write to {name} through read_only. Disconnect it; or, to let the cutover "
                + $"read its privileges, run there: {grant}";
    }

    // An application may share the task's account. A worker selects no database on a server that it only reads.
    private async Task<IEnumerable<Session>> ListAsync(CancellationToken stop) =>
        (await Connection.QueryAsync(Listing, stop).ConfigureAwait(false))
        .Select(row => new Session(row[0], row[1], row[2], row[3]))
        .Where(one => !ownUsers.Contains(one.User, StringComparer.Ordinal) || (one.Database is not "" && !isWritten));

    /// <param name="user">The name of the account.</param>
    /// <param name="host">That of a definer, which is empty for a role of MariaDB; null for any.</param>
    /// <param name="stop">Cancels the queries.</param>
    /// <returns>Null if the account may not read the grants.</returns>
    private async Task<bool?> IsPrivilegedAsync(string user, string? host, CancellationToken stop)
    {
        List<string[]>? hosts = await Connection
            .TryQueryAsync($"SELECT Host FROM mysql.user WHERE User={Quoted.Text(user)}", stop).ConfigureAwait(false);
        if (hosts is null)
        {
            return user.Is(server.Login.User)
                ? Overrides(await Connection.GrantsAsync(stop).ConfigureAwait(false))
                : null;
        }

        // A connection keeps the privileges of an account that was dropped, but an event fails without its definer.
        hosts.RemoveAll(row => host is not null && !host.Equals(row[0], StringComparison.OrdinalIgnoreCase));
        if (hosts is [])
        {
            return host is null;
        }

        List<string> grantees = host is ""
            ? [Quoted.Write(user)]
            : hosts.ConvertAll(row => $"{Quoted.Write(user)}@{Quoted.Write(row[0])}");
        if (Connection.Profile.IsMariaDb && Connection.Profile.Version >= new Version(10, 11))
        {
            grantees.Add("PUBLIC");
        }

        List<string> lines = [];
        for (int next = 0; next < grantees.Count; next++)
        {
            if (await Connection.TryQueryAsync($"SHOW GRANTS FOR {grantees[next]}", stop).ConfigureAwait(false)
                is not { } rows)
            {
                return null;
            }

            lines.AddRange(rows.Select(row => row[0]));
            string[] roles =
            [
                .. rows.SelectMany(row => RoleGrant.Match(row[0]).Groups["role"].Captures).Select(role => role.Value)
                    .Except(grantees, StringComparer.Ordinal),
            ];
            grantees.AddRange(roles);
        }

        return Overrides(new Grants(lines));
    }

    private bool Overrides(Grants grants) => server.ReadOnlyOverrides.Any(privilege => grants.Has(privilege));

    private sealed record Session(string Id, string User, string Host, string Database);
}
