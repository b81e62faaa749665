using System.Globalization;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Finds all that is wrong with a server for a feed, and says what each finding means for it.</summary>
internal static class ServerCheck
{
    public static SourceNeeds NeedsOf(FeedSpec spec) => new(name => name.Table is "" || spec.Filter.Passes(name))
    {
        FullRows = true,

        // A file and an offset mean nothing on another host.
        Gtids = spec.Source is MySqlSpec { Hosts.Length: > 1 },
        Schemas =
        [
            .. from rule in spec.Filter.Rules where !rule.IsNot && rule.Schema.Glob is null select rule.Schema.Text,
        ],
    };

    /// <summary>Whether no feed can read such a server.</summary>
    public static bool Refuses(SourceFinding finding) => finding.Problem is SourceProblem.NoLog
        or SourceProblem.StatementFormat or SourceProblem.PartialRows
        or SourceProblem.NoGtids or SourceProblem.NoServerId or SourceProblem.ReplicaDoesNotLog;

    /// <summary>Whether changes of the feed's tables are lost for good while such a server is read.</summary>
    public static bool Filters(SourceFinding finding) =>
        finding.Problem is SourceProblem.LogFilter or SourceProblem.ReplicaFilter;

    public static Finding At(SourceMonitor source, string code, string text) =>
        new(code, $"{SourceFailures.AddressOf(source.Session.Options)}: {text}");

    /// <summary>What the status says of a server that is read. Privileges are left to the server, which knows better.
    /// </summary>
    public static SourceReport ReportOf(SourceMonitor source) => new(
        SourceFailures.AddressOf(source.Session.Options),
        source.State.Retention,
        [
            .. from finding in source.Findings
               where finding.Problem
                   is not (SourceProblem.MissingPrivilege or SourceProblem.ReplicationStands or SourceProblem.Cascade)
               select At(source, SourceReport.Code, finding.Text),
        ]);

    /// <summary>For a feed that has not begun.</summary>
    /// <param name="source">One of its hosts, whose tables are checked.</param>
    /// <param name="spec">The feed.</param>
    /// <param name="isSpare">Whether another host can serve it, so that this one only cannot take over.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<ImmutableArray<Finding>> RunAsync(
        SourceMonitor source, FeedSpec spec, bool isSpare, CancellationToken stop)
    {
        SqlSession server = source.Session;
        List<TableShape> shapes = [];
        List<Finding> unreadable = [];
        List<Finding> warnings = [];
        foreach (QualifiedName name in source.State.Tables.Keys.OrderBy(name => $"{name}", StringComparer.Ordinal))
        {
            if (await TableShape.ReadAsync(server, name, stop).ConfigureAwait(false) is not { } shape)
            {
                continue;
            }

            shapes.Add(shape);
            warnings.AddRange(await TableWarnings.FindAsync(server, spec, shape, stop).ConfigureAwait(false));
            if (DefinitionReader.IsNeeded(spec, source.Server)
                && await DefinitionReader.ShowAsync(server, name, stop).ConfigureAwait(false) is null)
            {
                unreadable.Add(DefinitionReader.Unreadable(name).Finding);
            }
        }

        ImmutableArray<QualifiedName> all =
            [.. (await server.TablesAsync(_ => true, stop).ConfigureAwait(false)).Select(table => table.Name)];
        string readers = await server.ScalarAsync(
            "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE COMMAND LIKE 'Binlog Dump%'", stop)
            .ConfigureAwait(false);
        return
        [
            .. source.Findings.Where(finding => finding.Problem is not SourceProblem.Cascade)
                .Select(finding => Weigh(source, finding, isSpare)),
            .. Gaps(source, spec),
            .. Visibility(source, spec),
            .. RowMetadata(source),
            .. warnings.Take(Limits.Notes),
            .. unreadable.Take(Limits.Notes),
            .. WithholdingCheck.OfTables(spec, all).Take(Limits.Notes),
            .. TableCheck.Of(spec, [.. shapes.Select(shape => shape.Table)]),
            .. shapes.Where(shape => spec.HasSnapshot && !shape.HasChunks).Take(Limits.Notes)
                .Select(shape => TableCheck.OneQuery(shape.Table)),
            .. int.Parse(readers, CultureInfo.InvariantCulture) < Limits.LogReaders ? (Finding[])[] :
            [
                Warning(source, $"{readers} connections are already reading its binlog. Use fewer feeds with more "
                    + "tables each."),
            ],
        ];
    }

    private static Finding Weigh(SourceMonitor source, SourceFinding finding, bool isSpare) => finding.Problem switch
    {
        SourceProblem.SystemVersioned => new Finding("AO-CAP-8205", finding.Text),
        SourceProblem.ReplicaDoesNotLog or SourceProblem.ReplicaFilter when isSpare =>
            Warning(source, $"It cannot take over. {finding.Text}"),
        SourceProblem.MissingPrivilege => At(source, "AO-CAP-8101", finding.Text),
        _ when Refuses(finding) || Filters(finding) => At(source, "AO-CAP-8101", finding.Text),
        _ => At(source, SourceReport.Code, finding.Text) with { IsWarning = true },
    };

    private static IEnumerable<Finding> Gaps(SourceMonitor source, FeedSpec spec)
    {
        if (new CascadeGuard(spec, source).Refusal is { } refusal)
        {
            yield return refusal.Finding;
        }

        // A connector passes over a TRUNCATE by default, so whoever replaces one should know that a feed does not.
        if (spec.Debezium is not null && !spec.SendsTruncates
            && Gap.In(spec, source.State.Tables.Keys, GapKinds.Truncates) is [_, ..] gaps)
        {
            Gap[] schemas = [.. gaps.Select(gap => gap with { Table = gap.Table with { Table = "" } }).Distinct()];
            const string Problem = "Unlike the connector, the feed stops when a table is truncated or dropped, "
                + "because the consumer would keep its rows.";
            yield return Gap.Stop(spec, schemas, Problem).Finding with { IsWarning = true };
        }
    }

    private static Finding Warning(SourceMonitor source, string text) =>
        At(source, "AO-CAP-8101", text) with { IsWarning = true };

    /// <summary>MySQL 5.7 lacks the variable, so there is nothing to advise.</summary>
    private static IEnumerable<Finding> RowMetadata(SourceMonitor source)
    {
        const string Text = "binlog_row_metadata is not FULL, so the feed cannot decode rows after a DDL with "
            + "sql_log_bin = 0, or from a start before a DDL that it has never seen. Set it to FULL if you can.";
        if (source.Server["binlog_row_metadata"] is not ("FULL" or ""))
        {
            yield return At(source, SourceReport.Code, Text) with { IsWarning = true };
        }
    }

    // Without the privilege a table is invisible, and a snapshot would leave it out without a word.
    private static IEnumerable<Finding> Visibility(SourceMonitor source, FeedSpec spec)
    {
        bool seesTables = !source.State.Tables.IsEmpty;
        string[] hidden =
        [
            .. from rule in spec.Filter.Rules
               let schema = rule.Schema.Glob is null ? rule.Schema.Text : ""
               let table = schema is not "" && rule.Table.Glob is null ? rule.Table.Text : ""
               where spec.HasSnapshot && !rule.IsNot && !source.State.Grants.Has("SELECT", schema, table)
               select $"GRANT SELECT ON {Part(schema)}.{Part(table)} TO {source.State.Account};",
        ];
        if (hidden is not [])
        {
            Finding unseen = Warning(source, "A snapshot leaves out the tables that the account may not read. Run: "
                + string.Join(' ', hidden.Distinct(StringComparer.Ordinal)));
            yield return unseen with { IsWarning = seesTables };
        }
        else if (!seesTables)
        {
            yield return Warning(source, $"No table matches {string.Join(", ", spec.Tables)} yet.");
        }

        static string Part(string name) => name is "" ? "*" : Quoted.Write(name);
    }
}
