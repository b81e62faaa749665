using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Target;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Compares what the tables of a task need with what the target can do (decision 0048).</summary>
/// <param name="server">The target.</param>
/// <param name="task">The task.</param>
/// <param name="tables">All that the task writes.</param>
/// <param name="missing">Those of them that the task will create.</param>
/// <param name="report">Takes the findings.</param>
internal sealed class FeatureCheck(
    CheckedServer server, TaskConfig task, IReadOnlyList<MovedTable> tables, IReadOnlyList<MovedTable> missing,
    CheckReport report)
{
    private const string Code = "AO-CHK-4822";

    private readonly TargetProbe _probe = new(server, task.MetaSchema);

    private ServerTraits Traits => server.Traits;

    private MovedTable? Cascading => task.TaskMode is TaskMode.Full
        ? null
        : tables.FirstOrDefault(table => table.ForeignKeys.Any(key => key.Cascades));

    private MovedTable? Constrained => tables.FirstOrDefault(table => table.HasChecks);

    // MariaDB accepts a unique key on NOT NULL columns where it demands a primary key.
    private MovedTable? Keyless => missing.FirstOrDefault(
        table => table.Schema.Key is not { } key || !(key.IsPrimary || Traits.IsMariaDb));

    /// <param name="mayWrite">Whether a probe table may be created.</param>
    /// <param name="stop">Cancels the check.</param>
    public async Task RunAsync(bool mayWrite, CancellationToken stop)
    {
        CheckRelease();
        ImmutableHashSet<string> ignored = CheckItems.Ignored(task);
        if (ignored.Contains(CheckItems.TargetFeature))
        {
            return;
        }

        await QueryAsync(stop).ConfigureAwait(false);

        // Only a check of the privileges shows that the server is writable, and that the table can be dropped again.
        if (mayWrite && server["read_only"] is not "ON"
            && !ignored.Contains(CheckItems.TargetPrivilege) && !report.Findings.Any(one => one.IsError))
        {
            await ProbeTablesAsync(stop).ConfigureAwait(false);
        }
    }

    /// <summary>Uses the server's variables, and queries that write nothing.</summary>
    private async Task QueryAsync(CancellationToken stop)
    {
        if (await _probe.NamedLockAsync(stop).ConfigureAwait(false) is { } refusal)
        {
            string advice = Traits.IsStrictCluster
                ? Traits.AdviseGlobal("pxc_strict_mode", "PERMISSIVE")
                : "Connect to the server without a proxy, or use another server.";
            Error($"does not grant GET_LOCK, which workers need: {refusal}. {advice}");
        }

        await CheckLatin1Async(stop).ConfigureAwait(false);
        if (Traits.HasJsonType && Find(missing, type => type.Family is ColumnFamily.Json) is { } documents
            && await _probe.JsonAsync(stop).ConfigureAwait(false) is { } damage)
        {
            Error($"cannot store the JSON of {documents}: {damage}. Create the table there with LONGTEXT columns.");
        }

        if (Keyless is not null && await _probe.KeyRequirementAsync(stop).ConfigureAwait(false) is { } variable)
        {
            ReportKeyless($"{variable} is ON");
        }

        ReportCascades(Traits.WhyNoForeignKeys);
        ReportChecks(Traits.WhyNoChecks);
    }

    /// <summary>Tries in a table of the meta schema what the server has only claimed so far.</summary>
    private async Task ProbeTablesAsync(CancellationToken stop)
    {
        if (Cascading is not null)
        {
            ReportCascades(await _probe.CascadeAsync(stop).ConfigureAwait(false));
        }

        if (Constrained is not null && Traits.WhyNoChecks is null)
        {
            ReportChecks(await _probe.CheckConstraintAsync(stop).ConfigureAwait(false));
        }

        if (Keyless is not null)
        {
            ReportKeyless(await _probe.KeylessTableAsync(stop).ConfigureAwait(false));
        }
    }

    private static MovedTable? Find(IEnumerable<MovedTable> among, Func<ColumnType, bool> matches) =>
        among.FirstOrDefault(table => table.Schema.Columns.Any(column => matches(column.Type)));

    private void CheckRelease()
    {
        if (Traits.IsTiDb)
        {
            report.Add(
                "AO-CHK-4802", Traits.IsOldTiDb, CheckItems.Version,
                $"{server.Name} runs {server["version"]}. TiDB is untested as a target. "
                + (Traits.IsOldTiDb ? "Upgrade it to 7.5 or later." : "Try the task and its cutover on a copy first."));
        }
    }

    private async Task CheckLatin1Async(CancellationToken stop)
    {
        if (Find(missing, type => type is { IsText: true, Charset.Name: "latin1" }) is not { } table)
        {
            return;
        }

        const string Advice = "Create the table there with utf8mb4 before the task starts.";
        if (Traits.StoresLatin1AsUtf8)
        {
            Warn($"stores latin1 as UTF-8, so an accented letter in {table} takes more than one place in its column, "
                + $"and clients must connect with UTF-8. {Advice}");
        }
        else if (await _probe.Latin1Async(stop).ConfigureAwait(false) is { } problem)
        {
            Error($"does not convert the latin1 text of {table}: {problem}. {Advice}");
        }
    }

    private void ReportCascades(string? problem)
    {
        if (problem is not null && Cascading is { } table)
        {
            Error($"does not cascade foreign keys: {problem}. The binlog lacks the rows that they change in {table}. "
                + "Enable foreign keys there, or list the table under ignore-tables.");
        }
    }

    private void ReportChecks(string? problem)
    {
        if (problem is not null && Constrained is { } table)
        {
            Warn($"does not enforce CHECK constraints: {problem}. Those of {table} will not hold after the cutover, "
                + "unless you enable them or upgrade the server first.");
        }
    }

    private void ReportKeyless(string? problem)
    {
        if (problem is not null)
        {
            Error($"refuses a table without a primary key, such as {Keyless}: {problem}. Add a primary key in the "
                + "source, or allow such tables in the target.");
        }
    }

    private void Error(string text) => report.Error(Code, CheckItems.TargetFeature, $"{server.Name} {text}");

    private void Warn(string text) => report.Warn(Code, CheckItems.TargetFeature, $"{server.Name} {text}");
}
