using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds the events and routines of a server that <c>read_only</c> does not stop.</summary>
/// <param name="server">To be closed.</param>
/// <param name="name">Of the server, in the sentences.</param>
/// <param name="ownUsers">Those of the task.</param>
internal sealed class PrivilegedDefiners(SourceServer server, string name, string[] ownUsers)
{
    private const int MaxShown = 10;

    private readonly PrivilegedAccounts _accounts = new(server);

    private ComparedServer Connection => server.Connection;

    /// <returns>A sentence for each, with what to do.</returns>
    public async Task<List<string>> DescribeAsync(CancellationToken stop) =>
    [
        .. await DescribeEventsAsync(stop).ConfigureAwait(false),
        .. await DescribeRoutinesAsync(stop).ConfigureAwait(false),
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
            bool? isPrivileged = await _accounts.IsPrivilegedDefinerAsync(definer.Key, stop).ConfigureAwait(false);
            if (isPrivileged is true)
            {
                sentences.AddRange(definer.Select(one =>
                    $"The event {one} can write to {name} through read_only, because its definer {definer.Key} can. "
                    + $"Give it a definer without {string.Join(" and ", server.ReadOnlyOverrides)} that has EVENT and "
                    + "the privileges for its statements, also in the target: "
                    + $"ALTER DEFINER = ACCOUNT EVENT {one} ENABLE; Do not disable an event that is to run there."));
            }
            else if (isPrivileged is null)
            {
                sentences.Add($"The event {definer.First()} may be able to write to {name} through read_only. To let "
                    + $"the cutover read the privileges of its definer {definer.Key}, run there: "
                    + await _accounts.ReadGrantAsync(stop).ConfigureAwait(false));
            }
        }

        return sentences.Take(MaxShown);
    }

    /// <summary>A routine lends its definer's privileges to its callers. They need not be connected now: an
    /// application that connects for each request would go on writing after the cutover.</summary>
    private async Task<IEnumerable<string>> DescribeRoutinesAsync(CancellationToken stop)
    {
        // The server refuses a statement with a writing function or view before it changes to the definer.
        List<SqlBody> routines = (await ReadWritingRoutinesAsync(stop).ConfigureAwait(false))
            .FindAll(one => one is { Definer: not "", Type: not "FUNCTION" });
        if (routines is [])
        {
            return [];
        }

        if (await ReadCallersAsync(stop).ConfigureAwait(false) is not { } callers)
        {
            return
            [
                $"The routine {routines[0].Name} may be able to write to {name} through "
                + "read_only. To let the cutover read who may call it, run there: "
                + await _accounts.ReadGrantAsync(stop).ConfigureAwait(false),
            ];
        }

        List<string> sentences = [];
        foreach (IGrouping<string, TableName> definer in
            routines.GroupBy(one => one.Definer, one => one.Name, StringComparer.Ordinal))
        {
            if (await _accounts.IsPrivilegedDefinerAsync(definer.Key, stop).ConfigureAwait(false) is not false)
            {
                sentences.AddRange(
                    from routine in definer
                    let caller = callers.Find(one => one.MayCall(routine))
                    where caller is not null
                    select $"The routine {routine} may write to {name} through read_only: its definer "
                        + $"{definer.Key} can, and {caller.User} may call it. Create it again with a definer without "
                        + $"{string.Join(" and ", server.ReadOnlyOverrides)} that the target has too, or with SQL "
                        + "SECURITY INVOKER if its callers may write to its tables.");
            }
        }

        return sentences.Take(MaxShown);
    }

    private async Task<List<SqlBody>> ReadWritingRoutinesAsync(CancellationToken stop)
    {
        const string Routines = "SELECT ROUTINE_TYPE,ROUTINE_SCHEMA,ROUTINE_NAME,ROUTINE_DEFINITION,"
            + "IF(SECURITY_TYPE='DEFINER',DEFINER,'') FROM information_schema.ROUTINES "
            + "WHERE ROUTINE_SCHEMA NOT IN ('mysql','sys') ORDER BY 2,3";
        const string Views = "SELECT 'VIEW',TABLE_SCHEMA,TABLE_NAME,VIEW_DEFINITION,'' FROM information_schema.VIEWS "
            + "WHERE TABLE_SCHEMA NOT IN ('mysql','sys')";
        List<SqlBody> routines = await ReadAsync(Routines).ConfigureAwait(false);

        // A view writes only through a function.
        bool needsViews = routines.Exists(one => !one.IsProcedure && WritingPrograms.Writes(one));
        return [.. WritingPrograms.Among(routines, needsViews ? await ReadAsync(Views).ConfigureAwait(false) : [])];

        async Task<List<SqlBody>> ReadAsync(string sql) =>
            (await Connection.QueryAsync(sql, stop).ConfigureAwait(false))
            .ConvertAll(row => new SqlBody(row[0], new TableName(row[1], row[2]), row[3], row[4]));
    }

    /// <summary>The grants of EXECUTE to those whom <c>read_only</c> is meant to stop.</summary>
    /// <returns>Null if the account may not read the grants.</returns>
    private async Task<List<Caller>?> ReadCallersAsync(CancellationToken stop)
    {
        // MariaDB's mysql.user is a view, whose columns cannot be compared in every collation of a connection.
        const string Granted = "SELECT User,Host,'%','',Execute_priv FROM mysql.user;"
            + "SELECT User,Host,Db,'',Execute_priv FROM mysql.db;"
            + "SELECT User,Host,Db,Routine_name,'Y' FROM mysql.procs_priv WHERE FIND_IN_SET('Execute',Proc_priv)";
        if (await Connection.TryQueryAsync(Granted, stop).ConfigureAwait(false) is not { } rows)
        {
            return null;
        }

        List<Caller> callers = [];
        foreach (IGrouping<(string User, string Host), string[]> account in rows
            .Where(row => row[4] is "Y" && !ownUsers.Contains(row[0], StringComparer.Ordinal))
            .GroupBy(row => (row[0], row[1])))
        {
            // The server has no grants for an account that it ignores, as with skip_name_resolve.
            (string user, string host) = account.Key;
            if (await _accounts.IsPrivilegedAsync(user, host, stop).ConfigureAwait(false) is false)
            {
                callers.AddRange(account.Select(row => new Caller(user, row[2], row[3])));
            }
        }

        return callers;
    }

    /// <param name="User">A user or a role.</param>
    /// <param name="Schemas">A pattern of LIKE.</param>
    /// <param name="Routine">Empty for all.</param>
    private sealed record Caller(string User, string Schemas, string Routine)
    {
        public bool MayCall(TableName routine) =>
            (Routine is "" || Routine.Equals(routine.Table, StringComparison.OrdinalIgnoreCase))
            && Regex.IsMatch(routine.Schema, Grants.LikeAsRegex(Schemas), RegexOptions.NonBacktracking);
    }
}
