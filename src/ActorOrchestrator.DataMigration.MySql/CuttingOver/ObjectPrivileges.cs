using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Foresees whether the accounts may do what cannot be tried before the outage.</summary>
internal static class ObjectPrivileges
{
    /// <returns>What to do, for each privilege or feature that is missing.</returns>
    public static async Task<ImmutableArray<string>> MissingAsync(
        ComparedServer target, IReadOnlyCollection<MissingObject> objects, CancellationToken stop)
    {
        if (!target.Traits.HasStoredPrograms && objects.FirstOrDefault(one => one.IsStoredProgram) is { } program)
        {
            return
            [
                $"The target does not support triggers, events or routines, such as {program}. Move their logic into "
                    + "the application, create the other objects that ao task objects lists, and add --skip-objects.",
            ];
        }

        Grants grants = await target.GrantsAsync(stop).ConfigureAwait(false);
        string user = (await target.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false))[0][0];
        string account = Grants.AccountOf(user);
        int at = user.LastIndexOf('@');
        string own = $" DEFINER={Quoted.Write(user[..at])}@{Quoted.Write(user[(at + 1)..])} ";
        List<string> missing =
        [
            .. from schema in objects.GroupBy(
                   one => one.Name.Schema, one => PrivilegeOf(one.Kind, target.Profile.IsMariaDb),
                   StringComparer.Ordinal)
               let lacking = schema.Distinct(StringComparer.Ordinal).Where(one => !grants.Has(one, schema.Key))
               where lacking.Any()
               select "The target's account may not create all objects. Run there: GRANT "
                   + $"{string.Join(", ", lacking)} ON {Quoted.Write(schema.Key)}.* TO {account};",
        ];
        string setsDefiners = target.Profile switch
        {
            { IsMariaDb: true } => "SET USER",
            { IsTiDb: true } => "SUPER",
            { Version: var version } when version >= new Version(8, 2) => "SET_ANY_DEFINER",
            { Version.Major: >= 8 } => "SET_USER_ID",
            _ => "SUPER",
        };
        if (!grants.Has("SUPER") && !grants.Has(setsDefiners) && objects.Any(one =>
            one.Sql.Contains(" DEFINER=", StringComparison.Ordinal)
            && !one.Sql.Contains(own, StringComparison.Ordinal)))
        {
            missing.Add("Objects belong to accounts other than the task's. Run on the target: GRANT "
                + $"{setsDefiners} ON *.* TO {account}; or add --own-definer.");
        }

        if (!target.Profile.IsMariaDb && target.Profile.Version >= new Version(8, 0, 16) && !grants.Has("SYSTEM_USER")
            && await HasSystemDefinerAsync(target, objects, stop).ConfigureAwait(false))
        {
            missing.Add($"Objects belong to a system account. Run on the target: GRANT SYSTEM_USER ON *.* TO {account}"
                + "; or add --own-definer.");
        }

        if (target.Traits.RestrictsFunctionCreators && !grants.Has("SUPER")
            && objects.Any(one => one.Kind is ObjectKind.Trigger or ObjectKind.Function))
        {
            missing.Add("The target has a binlog, so only SUPER may create triggers and functions. "
                + target.Traits.AdviseGlobal("log_bin_trust_function_creators", "1"));
        }

        return [.. missing];
    }

    public static string ReadOnlyPrivilege(ComparedServer source) =>
        source.Profile.IsAtLeast(new Version(8, 0), new Version(10, 11))
            ? source.Profile.IsMariaDb ? "READ_ONLY ADMIN" : "SYSTEM_VARIABLES_ADMIN"
            : "SUPER";

    public static async Task<bool> MaySetReadOnlyAsync(ComparedServer source, CancellationToken stop)
    {
        Grants grants = await source.GrantsAsync(stop).ConfigureAwait(false);
        return grants.Has("SUPER") || grants.Has(ReadOnlyPrivilege(source));
    }

    /// <summary>Without the grant tables, only root is known to be one.</summary>
    public static async Task<bool> HasSystemDefinerAsync(
        ComparedServer target, IReadOnlyCollection<MissingObject> objects, CancellationToken stop)
    {
        IEnumerable<string> definers = (await target
            .TryQueryAsync("SELECT USER,HOST FROM mysql.global_grants WHERE PRIV='SYSTEM_USER'", stop)
            .ConfigureAwait(false))?.Select(row => $"{Quoted.Write(row[0])}@{Quoted.Write(row[1])} ") ?? ["`root`@"];
        return definers.Any(
            definer => objects.Any(one => one.Sql.Contains($" DEFINER={definer}", StringComparison.Ordinal)));
    }

    private static string PrivilegeOf(ObjectKind kind, bool isMariaDb) => kind switch
    {
        ObjectKind.Database => "CREATE",
        ObjectKind.View => "CREATE VIEW",
        ObjectKind.Function or ObjectKind.Procedure => "CREATE ROUTINE",
        ObjectKind.Event => "EVENT",
        ObjectKind.Trigger => "TRIGGER",
        ObjectKind.ForeignKey when !isMariaDb => "REFERENCES",
        _ => "ALTER",
    };
}
