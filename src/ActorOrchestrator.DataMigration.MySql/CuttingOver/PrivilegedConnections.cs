using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds the connections to a server that <c>read_only</c> does not stop.</summary>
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

    /// <returns>A sentence for each user that has such connections, with what to do.</returns>
    public async Task<List<string>> DescribeAsync(TimeProvider time, CancellationToken stop)
    {
        List<(Session Session, bool IsCertain)> suspects = [];
        foreach (IGrouping<string, Session> user in (await ListAsync(stop).ConfigureAwait(false))
            .GroupBy(session => session.User, StringComparer.Ordinal))
        {
            bool? isPrivileged = await IsPrivilegedAsync(user.Key, stop).ConfigureAwait(false);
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
        List<string[]> own = await Connection.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        return
        [
            .. suspects.Where(one => open.Contains(one.Session.Id))
                .DistinctBy(one => one.Session.User, StringComparer.Ordinal).Take(MaxShown)
                .Select(one => Describe(one.Session, one.IsCertain, Grants.AccountOf(own[0][0]))),
        ];
    }

    private string Describe(Session session, bool isCertain, string account)
    {
        string who = $"The user {session.User} (connection {session.Id} from {session.Host})";
        return isCertain
            ? $"{who} can write to {name} through read_only. Disconnect it; or revoke "
                + $"{string.Join(" and ", server.ReadOnlyOverrides)} from it and its roles, and let it reconnect."
            : $"{who} may be able to write to {name} through read_only. Disconnect it; or, to let the cutover "
                + $"read its privileges, run there: GRANT SELECT ON mysql.* TO {account};";
    }

    // An application may share the task's account. A worker selects no database on a server that it only reads.
    private async Task<IEnumerable<Session>> ListAsync(CancellationToken stop) =>
        (await Connection.QueryAsync(Listing, stop).ConfigureAwait(false))
        .Select(row => new Session(row[0], row[1], row[2], row[3]))
        .Where(one => !ownUsers.Contains(one.User, StringComparer.Ordinal) || (one.Database is not "" && !isWritten));

    /// <returns>Null if the account may not read the grants.</returns>
    private async Task<bool?> IsPrivilegedAsync(string user, CancellationToken stop)
    {
        List<string[]>? hosts = await Connection
            .TryQueryAsync($"SELECT Host FROM mysql.user WHERE User={Quoted.Text(user)}", stop).ConfigureAwait(false);
        if (hosts is null)
        {
            return user.Is(server.Login.User)
                ? Overrides(await Connection.GrantsAsync(stop).ConfigureAwait(false))
                : null;
        }

        // A connection keeps the privileges of an account that was dropped.
        if (hosts is [])
        {
            return true;
        }

        List<string> grantees = hosts.ConvertAll(row => $"{Quoted.Write(user)}@{Quoted.Write(row[0])}");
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
