using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Connecting;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Tries on the real servers what a cutover will do during the outage.</summary>
/// <remarks>Each statement is made to fail at its last step, because it names a table, an event or a value that does
/// not exist. A server reports that only after it has parsed the text, and checked privileges and definer. So there is
/// nothing to clean up after a kill, nothing reaches a binlog, and no table is locked (decision 0073).</remarks>
internal static partial class Rehearsal
{
    private const int DatabaseDenied = 1044;
    private const int UnknownDatabase = 1049;
    private const int TableDenied = 1142;
    private const int NoSuchTable = 1146;
    private const int PrivilegeNeeded = 1227;
    private const int UnknownTimeZone = 1298;
    private const int CreatorNeedsSuper = 1419;
    private const string NoSuchDefiner = "1449";
    private const int NoSuchEvent = 1539;
    private const int EventHasExpired = 1589;

    [GeneratedRegex("[A-Z][A-Z_]{2,}( [A-Z][A-Z_]{2,})*", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Privilege { get; }

    /// <returns>The privilege that the account lacks to set <c>read_only</c>; null if it may.</returns>
    public static async Task<string?> TryReadOnlyAsync(ComparedServer source, CancellationToken stop)
    {
        MySqlException? refusal =
            await RefusalOfAsync(source.QueryAsync("SET GLOBAL read_only = 'rehearsal'", stop)).ConfigureAwait(false);
        return refusal is { Number: PrivilegeNeeded } ? PrivilegeIn(refusal) : null;
    }

    /// <summary>Tries the definers of all objects that will be created, and the triggers and events.</summary>
    /// <returns>Why the target would reject them, and what to do, as sentences.</returns>
    public static async Task<ImmutableArray<string>> TryObjectsAsync(
        ComparedServer target, SchemaObjects objects, CancellationToken stop)
    {
        if (!target.Traits.HasStoredPrograms)
        {
            return [];
        }

        List<string[]> user = await target.QueryAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        string account = Grants.AccountOf(user[0][0]);
        HashSet<MissingObject> missing = [.. objects.Missing.Where(one => one.Problem is null)];
        HashSet<string> definers = new(StringComparer.Ordinal);
        List<string?> obstacles = [];
        foreach (MovedProgram program in objects.Programs.Where(one => missing.Contains(one.Object)))
        {
            MissingObject one = program.Object;
            ProgramText text = program.Text! with { Sql = one.Sql };
            if (ObjectText.DefinerOf(one.Kind, text) is { } definer && definers.Add(definer))
            {
                obstacles.Add(await TryDefinerAsync(target, one, definer, account, stop).ConfigureAwait(false));
            }

            if (!one.IsHarmless)
            {
                obstacles.Add(await TryCreatingAsync(target, one, text, account, stop).ConfigureAwait(false));
            }
        }

        return [.. obstacles.OfType<string>().Distinct(StringComparer.Ordinal)];
    }

    // The rules for definers are the same for all kinds, and ALTER EVENT applies them before it asks for a privilege.
    private static async Task<string?> TryDefinerAsync(
        ComparedServer target, MissingObject one, string definer, string account, CancellationToken stop)
    {
        MissingObject trial = one with { Sql = $"ALTER DEFINER={definer} EVENT {AbsentBeside(one)} DISABLE" };
        (MySqlException? refusal, string[] warnings) = await TryAsync(target, trial, stop).ConfigureAwait(false);
        string? privilege = refusal is { Number: PrivilegeNeeded } ? PrivilegeIn(refusal) : null;

        // An account that may name any definer gets only a note, and the object then fails whenever it is used.
        if (privilege is "ALLOW_NONEXISTENT_DEFINER" || warnings.Contains(NoSuchDefiner, StringComparer.Ordinal))
        {
            return $"The target lacks the account {definer}, the definer of {one}. Create it there with its "
                + "privileges, or add --own-definer.";
        }

        return privilege is null
            ? null
            : $"The target's account may not create objects for {definer}, such as {one}. Run there: GRANT "
                + $"{privilege} ON *.* TO {account}; or add --own-definer.";
    }

    private static async Task<string?> TryCreatingAsync(
        ComparedServer target, MissingObject one, ProgramText text, string account, CancellationToken stop)
    {
        string create = one.Kind is ObjectKind.Event ? ObjectText.Disabled(text.Sql) : text.Sql;
        string doomed = ObjectText.Doomed(one.Kind, text with { Sql = create }, AbsentBeside(one));
        (MySqlException? refusal, _) = await TryAsync(target, one with { Sql = doomed }, stop).ConfigureAwait(false);
        return refusal?.Number switch
        {
            null or NoSuchTable or NoSuchEvent or EventHasExpired or UnknownDatabase => null,
            DatabaseDenied or TableDenied => "The target's account may not create all objects. Run there: GRANT "
                + $"{one.Kind.ToString().ToUpperInvariant()} ON {Quoted.Write(one.Name.Schema)}.* TO {account};",
            CreatorNeedsSuper => ObjectPrivileges.AdviseOnCreators(target),
            UnknownTimeZone => $"The target does not know the time zone {text.Zone} of {one}. Load its time zone "
                + "tables with mysql_tzinfo_to_sql.",
            _ => $"The target would reject {one}: {ServerErrors.Quote(refusal.Message)}. Change it on the source; or "
                + "add --skip-objects, and create the objects yourself from the SQL of `ao task objects`.",
        };
    }

    // Without USE, since the cutover may still have to create the schema.
    private static async Task<(MySqlException? Refusal, string[] WarningCodes)> TryAsync(
        ComparedServer target, MissingObject trial, CancellationToken stop)
    {
        try
        {
            MySqlException? refusal =
                await RefusalOfAsync(target.QueryAsync($"SET {trial.Settings}", stop)).ConfigureAwait(false)
                ?? await RefusalOfAsync(target.QueryAsync(trial.Sql, stop)).ConfigureAwait(false);
            List<string[]> warnings = await target.QueryAsync("SHOW WARNINGS", stop).ConfigureAwait(false);
            return (refusal, [.. warnings.Select(row => row[1])]);
        }
        finally
        {
            await target.QueryAsync(MissingObject.ResetSession, stop).ConfigureAwait(false);
        }
    }

    private static async Task<MySqlException?> RefusalOfAsync(Task statement)
    {
        try
        {
            await statement.ConfigureAwait(false);
            return null;
        }
        catch (RunnerException failure) when (failure.InnerException is MySqlException answer
            && ServerErrors.Classify(answer) is not Target.Trouble.Unreachable)
        {
            return answer;
        }
    }

    private static TableName AbsentBeside(MissingObject one) =>
        one.Name with { Table = $"ao_rehearsal_{RandomNumberGenerator.GetHexString(32, lowercase: true)}" };

    /// <summary>A server lists the privileges that would do, with SUPER first and the narrowest last.</summary>
    private static string PrivilegeIn(MySqlException refusal) =>
        Privilege.Matches(refusal.Message).LastOrDefault()?.Value ?? "SUPER";
}
