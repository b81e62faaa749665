namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds the connections of a server that <c>read_only</c> does not stop.</summary>
/// <remarks>The process list has a connection's user name, but neither its account nor its active roles. So a user
/// counts as privileged if any account of that name is, or can become so through a role.</remarks>
/// <param name="server">To be closed.</param>
/// <param name="name">Of the server, in the sentences.</param>
/// <param name="ownUsers">Those of the task.</param>
/// <param name="isWritten">Whether a task writes to this server.</param>
internal sealed class PrivilegedConnections(SourceServer server, string name, string[] ownUsers, bool isWritten)
{
    private const int MaxShown = 10;
    private const int Looks = 10;

    private const string Listing = "SELECT ID,USER,HOST,DB,COMMAND FROM information_schema.PROCESSLIST "
        + "WHERE ID<>CONNECTION_ID() AND COMMAND NOT LIKE 'Binlog Dump%' AND COMMAND NOT IN ('Daemon','Killed') "
        + "AND USER NOT IN ('system user','event_scheduler','unauthenticated user') ORDER BY ID";

    /// <summary>How long a connection has to stay: health checks and scripts come and go, and one that has ended
    /// cannot write.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly PrivilegedAccounts _accounts = new(server);

    /// <returns>A sentence for each user with such connections, with what to do.</returns>
    public async Task<List<string>> DescribeAsync(TimeProvider time, CancellationToken stop)
    {
        List<Session> sessions = await ListAsync(stop).ConfigureAwait(false);
        if (await SuspectsAmongAsync(sessions, stop).ConfigureAwait(false) is [])
        {
            return [];
        }

        // Within a routine or a trigger, a connection is listed under the definer's name. An idle one has its own.
        for (int look = 0; look < Looks; look++)
        {
            await Task.Delay(Grace / Looks, time, stop).ConfigureAwait(false);
            sessions =
            [
                .. sessions.Join(
                    await ListAsync(stop).ConfigureAwait(false), old => old.Id, now => now.Id,
                    (old, now) => now.IsIdle ? now : old, StringComparer.Ordinal),
            ];
        }

        string grant = await _accounts.ReadGrantAsync(stop).ConfigureAwait(false);
        return
        [
            .. (await SuspectsAmongAsync(sessions, stop).ConfigureAwait(false)).Take(MaxShown)
                .Select(one => Describe(one.Session, one.IsCertain, grant)),
        ];
    }

    /// <returns>One connection of each user that is privileged, or may be.</returns>
    private async Task<List<(Session Session, bool IsCertain)>> SuspectsAmongAsync(
        List<Session> sessions, CancellationToken stop)
    {
        List<(Session, bool)> suspects = [];
        foreach (Session session in sessions.Where(IsForeign).DistinctBy(one => one.User, StringComparer.Ordinal))
        {
            bool? isPrivileged =
                await _accounts.IsPrivilegedAsync(session.User, host: null, stop).ConfigureAwait(false);
            if (isPrivileged is not false)
            {
                suspects.Add((session, isPrivileged is true));
            }
        }

        return suspects;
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
    private bool IsForeign(Session session) =>
        !ownUsers.Contains(session.User, StringComparer.Ordinal) || (session.Database is not "" && !isWritten);

    private async Task<List<Session>> ListAsync(CancellationToken stop) =>
        (await server.Connection.QueryAsync(Listing, stop).ConfigureAwait(false))
        .ConvertAll(row => new Session(row[0], row[1], row[2], row[3], IsIdle: row[4] is "Sleep"));

    private sealed record Session(string Id, string User, string Host, string Database, bool IsIdle);
}
