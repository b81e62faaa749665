using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Reads from an account's grants what <see cref="Rehearsal"/> cannot try without leaving something behind.
/// </summary>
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
        List<string> missing =
        [
            .. from schema in objects.Where(one => one.IsHarmless).GroupBy(
                   one => one.Name.Schema, one => PrivilegeOf(one.Kind, target.Profile.IsMariaDb),
                   StringComparer.Ordinal)
               let lacking = schema.Distinct(StringComparer.Ordinal).Where(one => !grants.Has(one, schema.Key))
               where lacking.Any()
               select "The target's account may not create all objects. Run there: GRANT "
                   + $"{string.Join(", ", lacking)} ON {Quoted.Write(schema.Key)}.* TO {account};",
        ];
        if (target.Traits.RestrictsFunctionCreators && !grants.Has("SUPER")
            && objects.Any(one => one.Kind is ObjectKind.Function))
        {
            missing.Add(AdviseOnCreators(target));
        }

        return [.. missing];
    }

    public static string AdviseOnCreators(ComparedServer target) =>
        "The target has a binlog, so only SUPER may create triggers and functions. "
        + target.Traits.AdviseGlobal("log_bin_trust_function_creators", "1");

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
        ObjectKind.ForeignKey when !isMariaDb => "REFERENCES",
        _ => "ALTER",
    };
}
