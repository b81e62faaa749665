using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Compares the rows that a source has changed lately with the target, in the background of its subtask: DM's
/// <c>validators</c>. It has connections of its own, and its failures never stop the subtask.</summary>
internal sealed class Validator : IAsyncDisposable
{
    private const int MaxNamed = 3;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    /// <summary>It cannot see the verify that it advises, so that warning ends by itself.</summary>
    private static readonly TimeSpan SkipWarning = TimeSpan.FromHours(1);

    /// <summary>More than a quiet subtask lets pass between two checkpoints.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(45);

    private readonly SubtaskConfig _config;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    /// <summary>Keys that differ are compared again in each round, so that the warning ends with a repair.</summary>
    private readonly Dictionary<TableName, (string[] Columns, IReadOnlySet<string> Values)> _differing = [];

    /// <summary>When changes of a table were last passed over.</summary>
    private readonly Dictionary<TableName, long> _skipped = [];

    private ImmutableSortedDictionary<string, string>? _from;
    private volatile string[] _warnings = [];
    private volatile TableName[] _differingNames = [];

    /// <param name="config">With its secrets in clear.</param>
    /// <param name="from">Where its subtask reads on.</param>
    /// <param name="time">The clock.</param>
    public Validator(SubtaskConfig config, LogPosition from, TimeProvider time)
    {
        (_config, _time) = (config, time);
        _running = Task.Run(() => RunAsync(from, _stop.Token));
    }

    public IEnumerable<string> Warnings => _running.Exception is { } defect
        ? [$"The validator has stopped: {defect.GetBaseException().Message}"]
        : _warnings;

    /// <summary>By their names in the target.</summary>
    public ImmutableArray<TableName> Differing => [.. _differingNames];

    public async ValueTask DisposeAsync()
    {
        // A failure was a warning for as long as the subtask ran.
        await _stop.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private static string Names(IEnumerable<TableName> tables) => string.Join(", ", tables.Order().Take(MaxNamed))
        + (tables.Count() > MaxNamed ? $" and {tables.Count() - MaxNamed} more" : "");

    private async Task RunAsync(LogPosition from, CancellationToken stop)
    {
        while (true)
        {
            try
            {
                await Task.Delay(Interval, _time, stop).ConfigureAwait(false);
                TaskServers servers = await TaskServers.OpenAsync([_config], stop).ConfigureAwait(false);
                await using (servers.ConfigureAwait(false))
                {
                    _from ??= LogPlace.Of(from, servers.Sources[0].Server.Profile.Flavor) is { } start
                        ? ImmutableSortedDictionary<string, string>.Empty.Add(_config.Source, $"{start}")
                        : await new LogChanges(servers).EndsAsync(stop).ConfigureAwait(false);
                    while (true)
                    {
                        Warn(await RoundAsync(servers, stop).ConfigureAwait(false));
                        await Task.Delay(Interval, _time, stop).ConfigureAwait(false);
                    }
                }
            }
            catch (RunnerException failure)
            {
                Warn($"The validator cannot compare rows, and will retry. {failure.Reason}");
            }
        }
    }

    /// <returns>Why it has not got on; null if it has.</returns>
    private async Task<string?> RoundAsync(TaskServers servers, CancellationToken stop)
    {
        var log = new LogChanges(servers);
        ImmutableSortedDictionary<string, string> to = await log.EndsAsync(stop).ConfigureAwait(false);
        ChangedRows changes = await log.ReadAsync(_from!, to, servers.Tables.Select(one => one.Key), stop)
            .ConfigureAwait(false);
        if (changes.HasDdls)
        {
            await servers.ListAsync(stop).ConfigureAwait(false);
        }

        // Other sources have rows in a merged table, which are not seen from here.
        var options = new VerifyOptions
        {
            MaxLoad = 50,
            ComparesOnlyRows = true,
            WhyShared = _ => _config.ShardMode is ShardMode.None ? null : "other shards write to it",
        };
        var verifier = new Verifier(servers, new TaskProgress(servers, _time) { Patience = Patience }, options, _time);
        bool isBehind = false;
        foreach (IGrouping<TableName, (ComparedSource, TableName)> table in servers.Tables)
        {
            bool isWhole = changes.WhyWhole(table) is not null;
            if (isWhole && !_differing.ContainsKey(table.Key))
            {
                // Comparing it whole is for ao task verify.
                _skipped[table.Key] = _time.GetTimestamp();
                continue;
            }

            List<(string[], IReadOnlySet<string>)> lookups = [.. changes.Of(table.Key)];
            if (_differing.TryGetValue(table.Key, out (string[], IReadOnlySet<string>) known))
            {
                lookups.Add(known);
            }

            if (lookups is not [])
            {
                // After a DDL the keys that have differed may mean something else.
                TableResult result = await (isWhole
                    ? verifier.CompareAsync(table.Key, begun: null, stop)
                    : verifier.CompareAsync(table.Key, lookups, stop)).ConfigureAwait(false);
                isBehind |= result is { Undecided: > 0, Gaps.IsEmpty: false };
                Remember(table.Key, verifier.LastDifferences, isDecided: result.Undecided is 0);
            }
        }

        Forget(servers);
        _from = isBehind ? _from : to;
        return isBehind ? "The validator waits for the task to catch up." : null;
    }

    private void Forget(TaskServers servers)
    {
        foreach (TableName gone in _differing.Keys.Where(table => !servers.Tables.Contains(table)).ToArray())
        {
            _differing.Remove(gone);
        }

        foreach ((TableName old, _) in _skipped.Where(one => _time.GetElapsedTime(one.Value) > SkipWarning).ToArray())
        {
            _skipped.Remove(old);
        }
    }

    private void Remember(TableName table, (string[], IReadOnlySet<string>)? differences, bool isDecided)
    {
        if (differences is { } keys)
        {
            _differing[table] = keys;
        }
        else if (isDecided)
        {
            _differing.Remove(table);
        }
    }

    private void Warn(string? trouble)
    {
        string verify = $"ao task verify {ShellWord.Of(_config.Task)}";
        string?[] sentences =
        [
            _differing.Count is 0
                ? null
                : $"The validator has found rows that differ in {Names(_differing.Keys)}. Run {verify} --repair.",
            _skipped.Count is 0
                ? null
                : $"The validator has skipped changes of {Names(_skipped.Keys)}, because of a missing key, a DDL, or "
                    + $"an unreadable binlog. {verify} compares them.",
            trouble,
        ];
        _warnings = [.. sentences.OfType<string>()];
        _differingNames = [.. _differing.Keys];
    }
}
