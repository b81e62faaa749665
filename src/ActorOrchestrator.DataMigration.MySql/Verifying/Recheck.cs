namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Decides keys whose rows were not the same on both sides at one moment (decision 0029).</summary>
/// <remarks>A round reads the sources' rows, waits until the task has committed the logs up to then, reads the
/// target's rows, and reads the sources' again. A key is equal once the target has what a source had. It differs only
/// if both sides stood still for two rounds, and the log has no change of it since they began: a row may change and
/// change back. Where the log cannot name keys, more rounds have to agree instead.</remarks>
internal sealed class Recheck(TaskServers servers, TaskProgress progress, TableReader reader, TimeProvider time)
{
    private const int StillRounds = 2;
    private const int BlindRounds = 5;
    private const int MaxRounds = 8;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(25);

    private readonly LogChanges _log = new(servers);

    private TableName Name => reader.Table.Target.Name;

    public async Task<Rechecked> RunAsync(IEnumerable<string> keys, CancellationToken stop)
    {
        var open = keys.Distinct(StringComparer.Ordinal).ToDictionary(
            key => key, key => (Last: new Difference(key, default, default), Still: 0), StringComparer.Ordinal);
        List<Difference> found = [];
        List<string> gone = [];
        HashSet<string> alwaysMissing = new(open.Keys, StringComparer.Ordinal);
        ImmutableSortedDictionary<string, string>? earlier = null;
        for (int round = 0; round < MaxRounds && open.Count > 0; round++)
        {
            await Task.Delay(Pause * round, time, stop).ConfigureAwait(false);
            ImmutableSortedDictionary<string, string> ends = await _log.EndsAsync(stop).ConfigureAwait(false);
            Dictionary<string, KeyRows> before = await reader.SourceRowsAsync(open.Keys, stop).ConfigureAwait(false);
            string? behind = await progress.WaitAsync(Name, stop).ConfigureAwait(false);
            Dictionary<string, KeyRows> target = await reader.TargetRowsAsync(open.Keys, stop).ConfigureAwait(false);
            Dictionary<string, KeyRows> after = await reader.SourceRowsAsync(open.Keys, stop).ConfigureAwait(false);
            foreach ((string key, (Difference last, int still)) in open.ToArray())
            {
                var now = new Difference(key, before.GetValueOrDefault(key), target.GetValueOrDefault(key));
                KeyRows later = after.GetValueOrDefault(key);
                if (!now.IsMissing)
                {
                    alwaysMissing.Remove(key);
                }

                if (now.Target == now.Source || now.Target == later)
                {
                    open.Remove(key);
                    gone.AddRange(now.Target.Count is 0 ? [key] : []);
                }
                else
                {
                    open[key] = (now, now.Source != later ? 0 : (now == last ? still : 0) + 1);
                }
            }

            if (behind is not null)
            {
                return new Rechecked(found, open.Count, open.Count > 0 ? behind : null)
                {
                    Gone = gone,
                    UndecidedKeys = open.Keys,
                };
            }

            if (earlier is not null && open.Values.Any(one => one.Still >= StillRounds))
            {
                Func<string, bool?> hasChanged = await ChangesSinceAsync(earlier, stop).ConfigureAwait(false);
                foreach ((Difference last, int still) in open.Values.Where(one => one.Still >= StillRounds).ToArray())
                {
                    bool? changed = hasChanged(last.Key);
                    if (changed is false || (changed is null && still >= BlindRounds))
                    {
                        open.Remove(last.Key);
                        found.Add(last);
                    }
                }
            }

            earlier = ends;
        }

        return new Rechecked(found, open.Count, Halt: null)
        {
            Gone = gone,
            UndecidedKeys = open.Keys,
            BusyAndMissing = [.. open.Values.Select(one => one.Last).Where(one => alwaysMissing.Contains(one.Key))],
        };
    }

    /// <returns>For a key: whether the log has a change of it; null if it cannot tell.</returns>
    private async Task<Func<string, bool?>> ChangesSinceAsync(
        ImmutableSortedDictionary<string, string> earlier, CancellationToken stop)
    {
        ChangedRows changes = await _log
            .ReadAsync(earlier, await _log.EndsAsync(stop).ConfigureAwait(false), [Name], stop).ConfigureAwait(false);
        ImmutableArray<ComparedColumn> key = reader.Table.Key;
        (string[] Columns, IReadOnlySet<string> Values)[] lookups = [.. changes.Of(Name)];
        IReadOnlySet<string>? keys = lookups.FirstOrDefault(
            lookup => lookup.Columns.SequenceEqual(key.Select(column => column.Name), StringComparer.Ordinal)).Values;
        bool isExact = changes.WhyWhole(servers.Tables.First(table => table.Key == Name)) is null
            && lookups.Length == (keys is null ? 0 : 1)
            && (keys is null || key.All(column => column.HasOneSpelling));
        bool? otherwise = isExact ? false : null;
        return one => keys?.Contains(one) is true ? true : otherwise;
    }
}

/// <summary>What became of some keys; all others are equal.</summary>
/// <param name="Differences">Those that differ.</param>
/// <param name="Undecided">How many are not known to be either.</param>
/// <param name="Halt">Why the task did not get to these; null if they changed too often.</param>
internal sealed record Rechecked(List<Difference> Differences, int Undecided, string? Halt)
{
    /// <summary>Those that are equal because neither side has found a row.</summary>
    public IReadOnlyList<string> Gone { get; init; } = [];

    public IReadOnlyCollection<string> UndecidedKeys { get; init; } = [];

    /// <summary>The undecided keys that the source had in every round, and the target in none.</summary>
    public IReadOnlyList<Difference> BusyAndMissing { get; init; } = [];
}

/// <summary>A key with its rows on both sides.</summary>
internal sealed record Difference(string Key, KeyRows Source, KeyRows Target)
{
    /// <summary>Whether a repair writes the source's present rows, even if they have changed again.</summary>
    public bool TakesLatest { get; init; }

    public bool IsMissing => Target.Count is 0;

    public bool IsExtra => Source.Count is 0;
}
