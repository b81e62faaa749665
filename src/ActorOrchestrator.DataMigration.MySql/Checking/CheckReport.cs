using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Collects findings, but for those that the task ignores.</summary>
internal sealed class CheckReport(ImmutableHashSet<string> ignored)
{
    /// <summary>A thousand shards mostly have the same fault.</summary>
    private const int ShownPerKind = 10;

    private readonly List<CheckFinding> _shown = [];
    private readonly Dictionary<CheckFinding, int> _counts = [];
    private readonly List<(TableName Table, string Kind)> _gaps = [];
    private (TaskGaps Accepted, CheckFinding Finding)? _lastGap;

    /// <summary>Errors first.</summary>
    public ImmutableArray<CheckFinding> Findings =>
    [
        .. _shown.Select(WithAcceptLine)
            .Concat(_counts.Where(kind => kind.Value > ShownPerKind)
                .Select(kind => kind.Key with { Message = $"And {kind.Value - ShownPerKind} more of this kind." }))
            .OrderBy(one => !one.IsError).ThenBy(one => one.Code, StringComparer.Ordinal),
    ];

    /// <summary>The tables of the sources that could be asked, by their ids.</summary>
    public OrderedDictionary<string, RoutedTables> Sources { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether a cutover checks its rollback task. The target is then a source that is still in production,
    /// and that the cutover makes read-only.</summary>
    public bool IsRollback { get; init; }

    public void Error(string code, string item, string message) => Add(code, isError: true, item, message);

    public void Warn(string code, string item, string message) => Add(code, isError: false, item, message);

    /// <summary>An error, unless the task accepts that kind of gap for a table of the source.</summary>
    public void Gap(string code, string item, string message, SubtaskConfig config, TableName table, string kind)
    {
        var accepted = new TaskGaps(config);
        if (accepted.Accepts(table, kind) || ignored.Contains(item))
        {
            return;
        }

        int shown = _shown.Count;
        Error(code, item, message);
        _gaps.Add((table, kind));
        _lastGap = _shown.Count > shown ? (accepted, _shown[^1]) : _lastGap;
    }

    public void Add(string code, bool isError, string item, string message)
    {
        var kind = new CheckFinding(code, isError, item, "");
        if ((item is "" || !ignored.Contains(item))
            && (_counts[kind] = _counts.GetValueOrDefault(kind) + 1) <= ShownPerKind)
        {
            _shown.Add(kind with { Message = message });
        }
    }

    /// <summary>A file can have the field only once, so one line has all gaps.</summary>
    private CheckFinding WithAcceptLine(CheckFinding finding) =>
        _lastGap is var (accepted, last) && ReferenceEquals(finding, last)
            ? finding with { Message = $"{finding.Message} To accept the gaps, write {accepted.LineWith(_gaps)}" }
            : finding;
}
