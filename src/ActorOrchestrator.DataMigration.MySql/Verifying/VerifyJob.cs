using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>One comparison of a task: compares table after table, and stores its progress in etcd.</summary>
internal sealed class VerifyJob(ConnectedTask task, VerifyOptions options, IProgress<MigrationProgress>? progress)
{
    public static readonly TimeSpan StoreInterval = TimeSpan.FromSeconds(4);

    /// <summary>What was compared earlier than this is no news any more.</summary>
    private static readonly TimeSpan Validity = TimeSpan.FromDays(1);

    private readonly List<TableResult> _tables = [];

    /// <summary>The tables of this run, and the findings of the one that it continues.</summary>
    public IReadOnlyList<TableResult> Tables => _tables;

    /// <summary>An interrupted run that a whole one would continue; null for none.</summary>
    public VerifyResult? Interrupted => task.Record.Unfinished is { } run
        && run.Rules.Equals(task.Rules, StringComparison.Ordinal)
        && IsRecent(run, task.Time)
        && !(options.Repairs && (run.Differing.Any() || run.Current is { Verdict: Verdict.Differs }))
            ? run
            : null;

    private long Now => task.Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Whether what a run has found can be built on: no log tells what was done to the target since.</summary>
    public static bool IsRecent(VerifyResult run, TimeProvider time) =>
        time.GetUtcNow() - DateTimeOffset.FromUnixTimeMilliseconds(run.StartedAt) < Validity;

    /// <summary>Compares all tables.</summary>
    /// <param name="begun">Null to begin anew.</param>
    /// <param name="stop">Gives up; what was stored last can be continued.</param>
    public async Task<VerifyResult> AllAsync(VerifyResult? begun, CancellationToken stop)
    {
        RefuseUnlessLoaded();
        VerifyResult result = begun ?? new VerifyResult(Now, task.Rules)
        {
            IsWhole = true,
            Logs = await new LogChanges(task.Servers).EndsAsync(stop).ConfigureAwait(false),
        };

        // Tables that are created from here on are in the log behind those ends.
        await task.Servers.ListAsync(stop).ConfigureAwait(false);
        _tables.AddRange(result.Findings);
        TableResult? current = result.Current;
        TableName[] left =
        [
            .. task.Servers.Tables.Select(table => table.Key)
                .Where(name => current is null || name > current.Table || (name == current.Table && IsOpen(current))),
        ];
        long total = result.Rows + left.Sum(task.Servers.RowsOf);
        long storedAt = task.Time.GetTimestamp();
        Verifier verifier = VerifierOf(async (table, token) =>
        {
            progress?.Report(MigrationProgress.Comparing(table.Table, result.Rows + table.Rows, total));
            if (IsOpen(table))
            {
                await StoreNowAndThenAsync(table, token).ConfigureAwait(false);
            }
        });
        foreach (TableName name in left)
        {
            TableResult? partial = current?.Table == name ? current : null;
            _tables.Add(await verifier.CompareAsync(name, partial, stop).ConfigureAwait(false));
            result = result.Add(_tables[^1]);
            await StoreNowAndThenAsync(new TableResult(name), stop).ConfigureAwait(false);
        }

        return await EndAsync(result with { Current = null }, stop).ConfigureAwait(false);

        async Task StoreNowAndThenAsync(TableResult table, CancellationToken token)
        {
            if (task.Time.GetElapsedTime(storedAt) >= StoreInterval)
            {
                VerifyResult unfinished = result with { Current = table.Brief() };
                await task.StoreAsync(task.Record with { Unfinished = unfinished }, token).ConfigureAwait(false);
                storedAt = task.Time.GetTimestamp();
            }
        }
    }

    /// <summary>Compares some tables. What is stored about the others stays.</summary>
    public async Task<VerifyResult> SomeAsync(IReadOnlyList<TableName> names, CancellationToken stop)
    {
        RefuseUnlessLoaded();
        var result = new VerifyResult(Now, task.Rules);
        long total = names.Sum(task.Servers.RowsOf);
        Verifier verifier = VerifierOf((table, _) =>
        {
            progress?.Report(MigrationProgress.Comparing(table.Table, result.Rows + table.Rows, total));
            return Task.CompletedTask;
        });
        foreach (TableName name in names)
        {
            _tables.Add(await verifier.CompareAsync(name, begun: null, stop).ConfigureAwait(false));
            result = result.Add(_tables[^1]);
        }

        result = result with { EndedAt = Now };
        VerifyResult merged = task.Record.Last is { } last
            ? _tables.Aggregate(last, (earlier, table) => earlier.Replace(table))
            : result;

        // The time of "equal" stays that of the run that has seen all tables.
        merged = result.Verdict is Verdict.Differs ? merged with { EndedAt = result.EndedAt } : merged;
        await task.StoreAsync(task.Record with { Last = merged }, stop).ConfigureAwait(false);
        return result;
    }

    /// <summary>Compares one of <see cref="Tables"/> again. Its result keeps the repairs of both comparisons.</summary>
    public async Task<TableResult> AgainAsync(TableName name, CancellationToken stop)
    {
        int at = _tables.FindIndex(table => table.Table == name);
        TableResult again =
            await VerifierOf((_, _) => Task.CompletedTask).CompareAsync(name, begun: null, stop).ConfigureAwait(false);
        await task.StoreAsync(task.Record with { Last = task.Record.Last?.Replace(again) }, stop).ConfigureAwait(false);
        return _tables[at] = again with
        {
            Repaired = _tables[at].Repaired + again.Repaired,
            Samples = [.. _tables[at].Samples.Union(again.Samples, StringComparer.Ordinal)],
        };
    }

    /// <summary>Compares all definitions, and the rows that have changed since a whole run began.</summary>
    /// <param name="last">That run.</param>
    /// <param name="retries">Whether the tables that it could not compare completely are tried whole again.</param>
    /// <param name="tell">Is told of each table that is compared whole, and why.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<VerifyResult> ChangesAsync(
        VerifyResult last, bool retries, Action<TableName, string> tell, CancellationToken stop)
    {
        var log = new LogChanges(task.Servers);
        ImmutableSortedDictionary<string, string> ends = await log.EndsAsync(stop).ConfigureAwait(false);
        VerifyResult result = last with { Findings = [], Omitted = 0, Logs = ends };
        ChangedRows changes = await log.ReadAsync(
            last.Logs, result.Logs, task.Servers.Tables.Select(table => table.Key), stop).ConfigureAwait(false);
        if (changes.HasDdls)
        {
            await task.Servers.ListAsync(stop, changes.MayHaveRedefined).ConfigureAwait(false);
        }

        Verifier verifier = VerifierOf((_, _) => Task.CompletedTask);
        _tables.Clear();
        foreach (IGrouping<TableName, (ComparedSource, TableName)> table in task.Servers.Tables)
        {
            // A key that never stood still has changed since, so the log has it.
            TableResult? found = last.Findings.FirstOrDefault(one => one.Table == table.Key);
            bool isOpen = last.Omitted > 0 || found is { Gaps.IsEmpty: false } or { Verdict: Verdict.Differs };
            string? why = changes.WhyWhole(table)
                ?? (retries && isOpen ? "the last verify did not find it equal" : null);
            if (why is not null)
            {
                tell(table.Key, why);
            }

            _tables.Add(why is null
                ? await verifier.CompareAsync(table.Key, [.. changes.Of(table.Key)], stop).ConfigureAwait(false)
                : await verifier.CompareAsync(table.Key, begun: null, stop).ConfigureAwait(false));
            result = result.Replace(why is null && found is not null
                ? found.Gaps.Aggregate(_tables[^1], (one, gap) => one.WithGap(gap))
                : _tables[^1]);
        }

        return await EndAsync(result, stop).ConfigureAwait(false);
    }

    /// <summary>The tables whose definitions differ. It compares no rows, and stores nothing.</summary>
    public async Task<ImmutableArray<TableResult>> DefinitionsAsync(CancellationToken stop)
    {
        Verifier verifier = VerifierOf((_, _) => Task.CompletedTask);
        List<TableResult> differing = [];
        foreach (TableName name in task.Servers.Tables.Select(table => table.Key))
        {
            if (await verifier.FindMismatchesAsync(name, stop).ConfigureAwait(false) is [_, ..] mismatches)
            {
                differing.Add(new TableResult(name) { Mismatches = mismatches });
            }
        }

        return [.. differing];
    }

    private static bool IsOpen(TableResult table) => table.Bound is not null;

    private Verifier VerifierOf(Func<TableResult, CancellationToken, Task> onProgress) => new(
        task.Servers,
        task.Progress,
        options with
        {
            EquivalentObjects = task.Record.EquivalentObjects,
            WhyShared = task.WhyShared,
            OnProgress = onProgress,
        },
        task.Time);

    private async Task<VerifyResult> EndAsync(VerifyResult result, CancellationToken stop)
    {
        ImmutableArray<TableResult> unreadable = task.Servers.Unreadable;
        _tables.AddRange(unreadable);
        result = unreadable.Aggregate(result, (all, schema) => all.Replace(schema));
        result = result with { EndedAt = Now, Rules = task.Rules };
        await task.StoreAsync(task.Record with { Last = result, Unfinished = null }, stop).ConfigureAwait(false);
        return result;
    }

    private void RefuseUnlessLoaded()
    {
        if (task.View.Subtasks.FirstOrDefault(one => !TaskGoals.IsLoaded(one)) is { } early)
        {
            throw new RunnerException(
                ComparedServer.FailureCode,
                $"The full copy of {early.Config.Source} is not in the target yet. Run `ao task wait "
                + $"{ShellWord.Of(task.View.Name)}` first.");
        }
    }
}
