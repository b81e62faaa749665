using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>What <c>ao task verify</c> has found. The command writes it, so it needs no leader.</summary>
/// <param name="Made">The revision at which the task's newest subtask was made: one that is started anew under its
/// name is another one.</param>
internal sealed record VerifyRecord(long Made) : Stored
{
    /// <summary>Of the last run that has ended; null for none.</summary>
    public VerifyResult? Last { get; init; }

    /// <summary>Of a run that is under way or was interrupted; null for none.</summary>
    public VerifyResult? Unfinished { get; init; }

    /// <summary>Digests of pairs of texts that look different, although a cutover has created the target's object from
    /// the source's.</summary>
    public ImmutableArray<string> EquivalentObjects { get => field.IsDefault ? [] : field; init; }

    /// <summary>Of a cutover that is under way or was interrupted; null for none.</summary>
    public CutoverProgress? Cutover { get; init; }
}

/// <summary>What one run has found so far.</summary>
/// <param name="StartedAt">Unix milliseconds.</param>
/// <param name="Rules">A digest of the task's file and of what the accounts can read. A run continues, and counts, only
/// under the same.</param>
internal sealed record VerifyResult(long StartedAt, string Rules)
{
    public const int MaxFindings = 100;

    /// <summary>Unix milliseconds; 0 until it has ended.</summary>
    public long EndedAt { get; init; }

    /// <summary>Whether it is about all tables of the task.</summary>
    public bool IsWhole { get; init; }

    public int Tables { get; init; }

    public long Rows { get; init; }

    /// <summary>The tables that are not known to be equal, those that differ first.</summary>
    public ImmutableArray<TableResult> Findings { get => field.IsDefault ? [] : field; init; }

    /// <summary>How many more there are than <see cref="Findings"/> can hold.</summary>
    public int Omitted { get; init; }

    /// <summary>Where each source's log ended when the run began: it does not vouch for later changes.</summary>
    public ImmutableSortedDictionary<string, string> Logs
    {
        get => field ?? ImmutableSortedDictionary<string, string>.Empty;
        init;
    }

    /// <summary>The last table that an unfinished run has begun; null for none.</summary>
    public TableResult? Current { get; init; }

    [JsonIgnore]
    public Verdict Verdict => Findings.IsEmpty && Omitted is 0
        ? Verdict.Equal
        : Findings.Select(table => table.Verdict).Append(Verdict.Incomplete).Min();

    [JsonIgnore]
    public IEnumerable<TableName> Differing =>
        Findings.Where(table => table.Verdict is Verdict.Differs).Select(table => table.Table);

    /// <summary>With one more table that is done.</summary>
    public VerifyResult Add(TableResult table) =>
        Replace(table) with { Tables = Tables + 1, Rows = Rows + table.Rows };

    /// <summary>With the differences of an object that is no table, although a table may have its name.</summary>
    public VerifyResult AddMismatches(TableResult other) =>
        Replace(Findings.FirstOrDefault(one => one.Table == other.Table) is { } table
            ? table with { Mismatches = table.Mismatches.AddRange(other.Mismatches) }
            : other);

    /// <summary>With a newer result of one of its tables.</summary>
    public VerifyResult Replace(TableResult table)
    {
        TableResult[] all =
        [
            .. Findings.Where(one => one.Table != table.Table).Append(table.Brief())
                .Where(one => one.Verdict is not Verdict.Equal).OrderBy(one => one.Verdict),
        ];
        return this with
        {
            Findings = [.. all.Take(MaxFindings)],
            Omitted = Omitted + Math.Max(0, all.Length - MaxFindings),
        };
    }
}

/// <summary>How a table of the target compares with its sources.</summary>
/// <param name="Table">Its name in the target.</param>
internal sealed record TableResult(TableName Table)
{
    private const int StoredSentences = 5;
    private const int StoredCharacters = 400;

    /// <summary>Rows of the sources that were compared.</summary>
    public long Rows { get; init; }

    /// <summary>Keys that only a source has.</summary>
    public long Missing { get; init; }

    /// <summary>Keys that only the target has.</summary>
    public long Extra { get; init; }

    /// <summary>Keys with other values, or with another number of rows.</summary>
    public long Different { get; init; }

    /// <summary>Keys that never stood still, or that the task did not get to.</summary>
    public long Undecided { get; init; }

    /// <summary>Keys that differed, and are equal now.</summary>
    public long Repaired { get; init; }

    /// <summary>Whether a key that differs is on several shards, which no repair can fix.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasCollidingShards { get; init; }

    /// <summary>Differences of the definitions that can change or lose rows.</summary>
    public ImmutableArray<string> Mismatches { get => field.IsDefault ? [] : field; init; }

    /// <summary>What was not compared, and why.</summary>
    public ImmutableArray<string> Gaps { get => field.IsDefault ? [] : field; init; }

    /// <summary>The last key of the ranges that are done, while there are more; null for none.</summary>
    public string? Bound { get; init; }

    /// <summary>What people should know besides.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Remarks { get => field.IsDefault ? [] : field; init; }

    /// <summary>The first rows that differ, for people.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Samples { get => field.IsDefault ? [] : field; init; }

    /// <summary>Whether a repair has anything to do: it changes no definition.</summary>
    [JsonIgnore]
    public bool HasWrongRows => Missing + Extra + Different > 0;

    [JsonIgnore]
    public Verdict Verdict => this switch
    {
        _ when HasWrongRows || !Mismatches.IsEmpty => Verdict.Differs,
        _ when Undecided > 0 || !Gaps.IsEmpty => Verdict.Incomplete,
        _ => Verdict.Equal,
    };

    public TableResult WithGap(string gap) =>
        Gaps.Contains(gap, StringComparer.Ordinal) ? this : this with { Gaps = Gaps.Add(gap) };

    /// <summary>What is stored of it: a key of etcd is small.</summary>
    public TableResult Brief() =>
        this with { Mismatches = Cut(Mismatches), Gaps = Cut(Gaps), Remarks = [], Samples = [] };

    private static ImmutableArray<string> Cut(ImmutableArray<string> sentences) =>
    [
        .. sentences.Take(StoredSentences).Select(text => string.Concat(text.EnumerateRunes().Take(StoredCharacters))),
    ];
}

/// <summary>How source and target compare, the worst first.</summary>
internal enum Verdict
{
    /// <summary>Rows or definitions differ.</summary>
    Differs,

    /// <summary>Nothing is known to differ, but not all was compared.</summary>
    Incomplete,

    /// <summary>All was compared, and is equal.</summary>
    Equal,
}
