using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Writes what was decided about the keys of a table into its result.</summary>
internal sealed class DifferenceBook(TableReader reader, VerifyOptions options)
{
    private const int MaxSamples = 20;
    private const int MaxKeys = 1_000;
    private const int ShownBytes = 60;
    private const string Unrepairable = "A row cannot be repaired.";

    private readonly ComparedTable _table = reader.Table;
    private readonly string? _whyAny = RowFilters.WhyAny(reader.Table);
    private readonly string? _whyMore = options.WhyShared(reader.Table.Target.Name) ?? RowFilters.WhyMore(reader.Table);
    private readonly List<string> _keys = [];

    public TableResult Result { get; set; } = new(reader.Table.Target.Name);

    /// <summary>The first keys that differ.</summary>
    public IReadOnlyList<string> Keys => _keys;

    /// <summary>Whether a repair may replace the target's rows of a key: beside others' rows it could hit those.
    /// </summary>
    public bool IsSurelyOurs(Difference one) => _whyMore is null || one.Target.Count <= 1;

    /// <summary>Notes the differences that the task's own rules explain as not compared.</summary>
    /// <returns>The others.</returns>
    public Rechecked Excuse(Rechecked found)
    {
        ILookup<string?, Difference> byExcuse = found.Differences.ToLookup(
            one => _whyAny ?? (one.Source.IsIn(one.Target) ? _whyMore : null), StringComparer.Ordinal);
        foreach (string why in byExcuse.Select(some => some.Key).OfType<string>())
        {
            Result = Result.WithGap(_whyAny is null
                ? $"The target has more rows, which may be right: {why}."
                : $"Rows differ, which may be right: {why}.");
        }

        return found with { Differences = [.. byExcuse[null]] };
    }

    public async Task SampleAsync(IEnumerable<Difference> differences, CancellationToken stop)
    {
        foreach (Difference one in differences.Take(MaxSamples - Result.Samples.Length))
        {
            string what = one switch
            {
                { IsMissing: true } => "is missing",
                { IsExtra: true } => "is extra",
                _ when one.Source.Count != one.Target.Count =>
                    $"has {one.Target.Count} rows in the target, and {one.Source.Count} in the source",
                _ => "differs",
            };
            string values = options.ShowsValues ? await ValuesAsync(one, stop).ConfigureAwait(false) : "";
            Result = Result with { Samples = Result.Samples.Add($"{_table.Show(one.Key)} {what}{values}") };
        }
    }

    public void Count(Rechecked found)
    {
        _keys.AddRange(found.Differences.Take(MaxKeys - _keys.Count).Select(one => one.Key));
        Result = Result with
        {
            Missing = Result.Missing + found.Differences.Count(one => one.IsMissing),
            Extra = Result.Extra + found.Differences.Count(one => one.IsExtra),
            Different = Result.Different + found.Differences.Count(one => !one.IsMissing && !one.IsExtra),
            Undecided = Result.Undecided + found.Undecided,
            HasCollidingShards = Result.HasCollidingShards
                || (!_table.Key.IsEmpty && found.Differences.Exists(one => one.Source.Count > 1)),
        };
        Result = found.Halt is null ? Result : Result.WithGap($"Some keys cannot be decided: {found.Halt}.");
    }

    public void Repaired(int keys, string? refusal) => Result = Result with
    {
        Repaired = Result.Repaired + keys,
        Remarks = refusal is null || Result.Remarks.Length >= MaxSamples
            ? Result.Remarks
            : Result.Remarks.Add($"{Unrepairable} {refusal}"),
    };

    /// <summary>Moves differences that were counted already to the repaired ones.</summary>
    public void RepairedLater(IReadOnlyList<Difference> repaired)
    {
        _keys.RemoveAll(repaired.Select(one => one.Key).ToHashSet(StringComparer.Ordinal).Contains);
        Result = Result with
        {
            Missing = Result.Missing - repaired.Count(one => one.IsMissing),
            Extra = Result.Extra - repaired.Count(one => one.IsExtra),
            Different = Result.Different - repaired.Count(one => !one.IsMissing && !one.IsExtra),
            Repaired = Result.Repaired + repaired.Count,
        };
        if (!Result.HasWrongRows)
        {
            Result = Result with
            {
                Remarks = Result.Remarks.RemoveAll(text => text.StartsWith(Unrepairable, StringComparison.Ordinal)),
            };
        }
    }

    /// <summary>Of a long value, the part where it begins to differ from another.</summary>
    private static string Show(ComparedColumn column, object form, object? other)
    {
        if (form is not byte[] bytes)
        {
            return "NULL";
        }

        int same = bytes.AsSpan().CommonPrefixLength(other as byte[]);
        int from = same < ShownBytes ? 0 : same - (ShownBytes / 2);
        ReadOnlySpan<byte> shown = bytes.AsSpan(from, Math.Min(bytes.Length - from, ShownBytes));
        return (from > 0 ? "…" : "") + column.Show(Convert.ToHexString(shown))
            + (from + shown.Length < bytes.Length ? "…" : "");
    }

    private async Task<string> ValuesAsync(Difference one, CancellationToken stop)
    {
        string Query(int side) => $"{reader.Sql.Values(side, reader.Sql.WithKeys(side, [one.Key]))} LIMIT 1";

        object[]? source = (await reader.AskSourcesAsync(Query, stop).ConfigureAwait(false)).FirstOrDefault();
        object[]? target = (await _table.Target.Server.ReadAsync(Query(_table.TargetSide), stop).ConfigureAwait(false))
            .FirstOrDefault();
        bool isPair = source is not null && target is not null && one.Source.Count == one.Target.Count;
        IEnumerable<string> cells =
            from cell in _table.Columns.Index()
            let at = cell.Index + 1
            let own = (source ?? target)?[at]
            where own is not null && !(isPair && IsSame(own, target![at]))
            select $"{cell.Item.Name}={Show(cell.Item, own, isPair ? target![at] : null)}"
                + (isPair ? $" (target: {Show(cell.Item, target![at], own)})" : "");
        return $": {string.Join(", ", cells)}";

        static bool IsSame(object one, object other) =>
            one is byte[] bytes && other is byte[] others ? bytes.AsSpan().SequenceEqual(others) : one == other;
    }
}
