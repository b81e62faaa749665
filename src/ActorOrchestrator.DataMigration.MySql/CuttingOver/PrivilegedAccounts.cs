using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Tells whether an account of a server can write through <c>read_only</c>, or can through a role.</summary>
internal sealed partial class PrivilegedAccounts(SourceServer server)
{
    private ComparedServer Connection => server.Connection;

    /// <summary>A line of SHOW GRANTS that grants roles. MariaDB's have no host.</summary>
    [GeneratedRegex("^GRANT ((?<role>`([^`]|``)*`(@`([^`]|``)*`)?),? ?)+ TO ", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex RoleGrant { get; }

    /// <summary>The statement that lets the cutover read the grants.</summary>
    public async Task<string> ReadGrantAsync(CancellationToken stop)
    {
        List<string[]> own = await Connection.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        return $"GRANT SELECT ON mysql.* TO {Grants.AccountOf(own[0][0])};";
    }

    /// <param name="definer">As <c>information_schema</c> has it.</param>
    /// <param name="stop">Cancels the queries.</param>
    /// <returns>Null if the account may not read the grants.</returns>
    public Task<bool?> IsPrivilegedDefinerAsync(string definer, CancellationToken stop) =>
        definer.LastIndexOf('@') is >= 0 and var at
            ? IsPrivilegedAsync(definer[..at], definer[(at + 1)..], stop)
            : IsPrivilegedAsync(definer, "", stop);

    /// <param name="user">The name of the account.</param>
    /// <param name="host">That of a definer, which is empty for a role of MariaDB; null for any.</param>
    /// <param name="stop">Cancels the queries.</param>
    /// <returns>Null if the account may not read the grants.</returns>
    public async Task<bool?> IsPrivilegedAsync(string user, string? host, CancellationToken stop)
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
}
