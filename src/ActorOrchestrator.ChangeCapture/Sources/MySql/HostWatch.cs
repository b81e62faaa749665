using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Tells the status what is wrong with the host that a feed reads, and finds out when another is better.
/// </summary>
internal sealed class HostWatch(SourceContext context, SourceMonitor source, HostChoice choice) : IAsyncDisposable
{
    private static readonly TimeSpan SurveyInterval = TimeSpan.FromSeconds(5);

    private readonly Poller<HostSurvey> _surveys = new(context.Time, SurveyInterval);
    private readonly CascadeGuard _cascades = new(context.Spec, source);
    private (ImmutableArray<SourceFinding> Findings, TimeSpan? Retention) _reported;
    private HostSurvey _survey = new();
    private Finding? _trouble;

    /// <summary>Why changes do not arrive, although the log is read.</summary>
    public Finding? Hindrance => _trouble ?? _survey.Rival;

    public bool WantsAnotherHost => _survey.HasBetter;

    /// <summary>Returns at once, as a rule.</summary>
    /// <param name="cursor">How far the log is read.</param>
    /// <param name="isIdle">Whether that is its end.</param>
    /// <param name="stop">Gives up.</param>
    public async ValueTask PollAsync(Cursor cursor, bool isIdle, CancellationToken stop)
    {
        await source.PollAsync(stop).ConfigureAwait(false);
        Report();
        _survey = await _surveys.PollAsync(
            (choice, source, cursor, isIdle),
            static (it, limit) => it.choice.SurveyAsync(
                it.source.Session.Options, it.source.State.Replication, it.cursor, it.isIdle, limit))
            .ConfigureAwait(false) ?? _survey;
    }

    /// <exception cref="FeedException">History rows would follow, or cascades be missed.</exception>
    public async Task CheckAsync(QueryEvent query, CancellationToken stop)
    {
        if (source.Server.IsMariaDb && SourceTables.AddsVersioning(query)
            && StatementHead.Read(query.Sql, query.Schema, (TextModes)(query.SqlMode ?? 0)).Tables is [var table, ..]
            && context.Spec.Filter.Passes(table))
        {
            throw Versioned(SourceCheck.Versioned($"{table}"));
        }

        _cascades.Check(query);
        await source.CheckTablesAsync(query, stop).ConfigureAwait(false);
        Report();
    }

    /// <summary>Returns at once, unless tables were altered since the last rows.</summary>
    /// <exception cref="FeedException">These may be history rows, or hide cascades.</exception>
    public async ValueTask CheckAsync(RowsEvent rows, CancellationToken stop)
    {
        if (source.HasAlteredTables)
        {
            await source.CheckAlteredAsync(stop).ConfigureAwait(false);
            Report();
        }

        _cascades.Check(rows);
    }

    /// <exception cref="FeedException">The feed cannot continue on this host.</exception>
    public void Report()
    {
        if (_reported == (source.Findings, source.State.Retention))
        {
            return;
        }

        if (source.Find(SourceProblem.SystemVersioned) is { } versioned)
        {
            throw Versioned(versioned.Text);
        }

        if (source.Find(SourceProblem.ReplicaDoesNotLog) is { } unlogged)
        {
            Finding why = ServerCheck.At(source, "AO-CAP-8104", unlogged.Text);
            throw new FeedException(why.Code, why.Reason, isFinal: false);
        }

        if (_cascades.Refusal is { } refusal)
        {
            throw refusal;
        }

        RequireUnfiltered();
        _reported = (source.Findings, source.State.Retention);
        _trouble = source.Find(SourceProblem.ReplicationStands) is { } stands
            ? ServerCheck.At(source, "AO-CAP-8109", stands.Text)
            : null;
        context.Report(ServerCheck.ReportOf(source));
    }

    public ValueTask DisposeAsync() => _surveys.DisposeAsync();

    private void RequireUnfiltered()
    {
        if (source.Findings.FirstOrDefault(ServerCheck.Filters) is { } filter
            && Gap.In(context.Spec, SourceCheck.Filtered(source.State), GapKinds.UnloggedChanges) is [_, ..] gaps)
        {
            string problem = ServerCheck.At(source, Gap.Code, filter.Text).Reason;
            throw new FeedException(Gap.Code, $"{problem} {Gap.HowToAccept(context.Spec, gaps)}")
            {
                Lasting = [.. gaps],
            };
        }
    }

    private static FeedException Versioned(string text) =>
        new("AO-CAP-8205", $"{text} Or drop the versioning, {SourceAdvice.CopyAgain}");
}
