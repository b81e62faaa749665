using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>The steps of a cut-over up to the stop of the task. Each finds what an earlier run has done.</summary>
/// <remarks>All that takes time in proportion to the rows is done while the sources still take writes: the whole
/// comparison, the changes since, and the objects that do not disturb the task.</remarks>
internal sealed class CutOverJob(Call call, ConnectedTask task, CutOverSetting setting)
{
    public const string HeldCode = "AO-CHK-4841";

    /// <summary>read_only does not stop accounts with SUPER, nor a transaction that is committing.</summary>
    private const int MaxLateWrites = 3;

    private readonly TaskWaiting _waiting = new(call, TimeSpan.FromMinutes(5));

    /// <summary>What a person has to finish.</summary>
    public List<string> Left { get; } = [];

    /// <summary>When the sources were found read-only, as a timestamp; null before.</summary>
    public long? ClosedAt { get; private set; }

    private TaskServers Servers => task.Servers;

    /// <summary>The last whole comparison, if it is about the task as it is.</summary>
    private VerifyResult? Verified => task.Record.Last is { IsWhole: true } last
        && last.Rules.Equals(task.Rules, StringComparison.Ordinal) ? last : null;

    private bool NeedsWhole => Verified is not { } last || !VerifyJob.IsRecent(last, task.Time);

    /// <summary>What holds it up, as far as that is known without comparing.</summary>
    public async Task<ImmutableArray<string>> HoldsAsync(CancellationToken stop)
    {
        IEnumerable<string?> holds =
        [
            .. task.View.Subtasks.Select(HoldOf),
            task.View.Verified?.Findings.Any(one => one.HasWrongRows) is true ? task.View.Difference : null,
            .. setting.SetsReadOnly ? await ReadOnlyHoldsAsync(stop) : [],
        ];
        if (setting.SkipsObjects)
        {
            return [.. holds.OfType<string>()];
        }

        SchemaObjects objects = await ObjectsAsync(stop);
        MissingObject[] created = [.. objects.Missing.Where(one => one.Problem is null)];
        return
        [
            .. holds.OfType<string>(),
            .. objects.Blind.Select(blind => $"{blind} Or create the objects yourself, and add --skip-objects."),
            .. await ObjectPrivileges.MissingAsync(Servers.Target, created, stop),
        ];
    }

    /// <summary>What it would do.</summary>
    public async Task<ImmutableArray<string>> PlanAsync(CancellationToken stop)
    {
        ImmutableArray<MissingObject> objects = setting.SkipsObjects ? [] : (await ObjectsAsync(stop)).Missing;
        string[] open = [.. (await OpenSourcesAsync(stop)).Select(source => source.Config.Source)];
        string[] keyless = [.. await KeylessAsync(stop)];
        IEnumerable<string?> lines =
        [
            NeedsWhole
                ? "All rows are compared first, while the sources still take writes."
                : "The rows that have changed since the last verify are compared.",
            open is []
                ? null
                : $"It {(setting.SetsReadOnly ? "sets" : "waits for")} read_only on {string.Join(", ", open)}.",
            keyless is []
                ? null
                : $"If they have changed, these are compared whole during the outage: {string.Join(", ", keyless)}.",
            $"{VerifyText.Count(objects.Count(one => one.Problem is null), "object")} to create; then the task stops.",
            .. objects.Where(one => one.Problem is not null).Select(LeftText),
            await WayBack.WhyNotAsync(Servers, stop) is { } why ? $"There is no way back: {why}." : null,
        ];
        return [.. lines.OfType<string>()];
    }

    /// <exception cref="CliException">AO-CHK-4841, or what it has waited for has not come.</exception>
    public async Task RunAsync(CancellationToken stop)
    {
        Say("1. No error, lock or known difference is open. Comparing while the sources take writes.");
        await _waiting.UntilCaughtUpAsync(task, stop);
        bool isFresh = NeedsWhole;
        if (isFresh)
        {
            using var bar = new ProgressBar(call);
            var whole = new VerifyJob(task, setting.Verify, bar.Show);
            Judge(await whole.AllAsync(whole.Interrupted, stop), whole, isFinal: false);
        }

        // Definitions are judged first: a cascade that was missing has left wrong rows behind.
        await CompareChangesAsync(isFinal: false, retries: !isFresh, stop);
        await CreateAsync(one => one.IsHarmless, stop);
        await CompareChangesAsync(isFinal: false, retries: false, stop);

        await CloseSourcesAsync(stop);
        for (int round = 1; round is 1 || await HasNewWritesAsync(stop); round++)
        {
            if (round > MaxLateWrites)
            {
                throw Held("A source still takes writes, from an account that read_only does not stop. End them.");
            }

            Say("3. Waiting until the task has committed the end of each log.");
            await _waiting.UntilCaughtUpAsync(task, stop);
            Say("4. Comparing what has changed.");
            await CompareChangesAsync(isFinal: true, retries: false, stop);
        }

        Say("5. Raising counters, and creating events and triggers.");
        await Servers.ListAsync(stop);
        await CreateAsync(_ => true, stop);
        if (await HasNewWritesAsync(stop))
        {
            throw Held(
                "A source was written to while the triggers were created, which may have fired in the target too. End "
                + "those writes, drop the target's triggers, and type `ao task verify --repair`.");
        }
    }

    private static string? HoldOf(SubtaskView subtask) => subtask switch
    {
        { Config.Mode: TaskMode.Full } => "The task does not follow the log. Start it again as incremental.",
        { Alert: { } alert } => alert,
        _ when ConnectedTask.HaltOf(subtask) is { } halt => $"On {subtask.Config.Source} the task {halt}.",
        _ when !ConnectedTask.IsLoaded(subtask) => $"The full copy of {subtask.Config.Source} is not loaded yet.",
        _ => null,
    };

    private static string AdviceFor(TableResult[] tables, bool isFinal) => tables switch
    {
        _ when tables.Any(one => one.HasWrongRows) =>
            "`ao task verify` shows all, and with --repair copies rows again.",
        _ when tables.Any(one => !one.Mismatches.IsEmpty) =>
            "Alter the target's tables; if they are meant to be so, add --rows-only.",
        _ when isFinal && tables.Any(one => one.Undecided > 0) =>
            "End all writes to the sources, let the task run, and type the command again.",
        _ => "To go on although not all can be compared, add --allow-incomplete.",
    };

    private static string LeftText(MissingObject one) => $"Not created: {one}. {one.Problem}";

    private CliException Held(params IEnumerable<string> reasons) =>
        new(HeldCode, $"The cut-over of task {task.View.Name} is held up.", details: [.. reasons]);

    private void Say(string step) => call.Progress(step);

    private Task<SchemaObjects> ObjectsAsync(CancellationToken stop) =>
        SchemaObjects.FindAsync(Servers, setting.KeepsDefiners, stop);

    private async Task<List<string>> KeylessAsync(CancellationToken stop)
    {
        List<string> names = [];
        foreach (TableName name in Servers.Tables.Select(table => table.Key))
        {
            if (await Servers.FindAsync(name, stop) is { } table && LogChanges.LoggedKey(table).IsEmpty)
            {
                names.Add($"{name}");
            }
        }

        return names;
    }

    private async Task<List<ComparedSource>> OpenSourcesAsync(CancellationToken stop)
    {
        List<ComparedSource> open = [];
        foreach (ComparedSource source in Servers.Sources)
        {
            if (await source.Server.QueryAsync("SELECT @@GLOBAL.read_only", stop) is [["0" or "OFF"]])
            {
                open.Add(source);
            }
        }

        return open;
    }

    private async Task<List<string>> ReadOnlyHoldsAsync(CancellationToken stop)
    {
        List<string> holds = [];
        foreach (ComparedSource source in await OpenSourcesAsync(stop))
        {
            if (!await ObjectPrivileges.MaySetReadOnlyAsync(source.Server, stop))
            {
                holds.Add($"The account may not set read_only on the {source.Server.Name}. Grant it "
                    + $"{ObjectPrivileges.ReadOnlyPrivilege(source.Server)}; or leave out --set-read-only, and set it "
                    + "yourself when the cut-over waits for it.");
            }
        }

        return holds;
    }

    private async Task CloseSourcesAsync(CancellationToken stop)
    {
        Say($"2. {(setting.SetsReadOnly ? "Setting" : "Waiting for")} read_only on the sources.");
        await _waiting.UntilAsync(
            "A source does not become read-only: a statement or a lock on it has to end first.",
            async token =>
            {
                foreach (ComparedSource source in setting.SetsReadOnly ? await OpenSourcesAsync(token) : [])
                {
                    long began = task.Time.GetTimestamp();
                    await source.Server.QueryAsync("SET GLOBAL read_only = ON", token);
                    ClosedAt ??= began;
                }

                return await OpenSourcesAsync(token) is [var open, ..]
                    ? $"Source {open.Config.Source} takes writes. Stop the applications, and type there: SET GLOBAL "
                        + "read_only = ON;"
                    : null;
            },
            stop);
        ClosedAt ??= task.Time.GetTimestamp();
    }

    private async Task CompareChangesAsync(bool isFinal, bool retries, CancellationToken stop)
    {
        VerifyOptions options = isFinal ? setting.Verify with { MaxLoad = 100 } : setting.Verify;
        var job = new VerifyJob(task, options, (_, _, _) => { });
        VerifyResult result = await job.ChangesAsync(
            Verified!, retries, (table, why) => Say($"   {table} is compared whole: {why}."), stop);
        Say($"   {VerifyText.Count(job.Tables.Sum(table => table.Rows), "row")} compared.");
        Judge(result, job, isFinal);
    }

    /// <summary>A key that does not stand still is no obstacle while it is written to.</summary>
    private void Judge(VerifyResult result, VerifyJob job, bool isFinal)
    {
        TableResult[] tables =
        [
            .. job.Tables.Concat(result.Findings).Where(one => one.Verdict is Verdict.Differs
                    || (isFinal && one.Undecided > 0) || (!setting.AllowsGaps && !one.Gaps.IsEmpty))
                .DistinctBy(one => one.Table),
        ];
        string[] reasons =
        [
            .. tables.SelectMany(one =>
                VerifyText.Details(one with { Remarks = [] }).Select(detail => $"{one.Table}: {detail}")),
        ];
        if (reasons is not [])
        {
            throw Held([.. reasons.Take(Limits.FaultsShown), AdviceFor(tables, isFinal)]);
        }
    }

    private async Task<bool> HasNewWritesAsync(CancellationToken stop)
    {
        var log = new LogChanges(Servers);
        IEnumerable<TableName> tables = Servers.Tables.Select(table => table.Key);
        return !(await log.ReadAsync(Verified!.Logs, await log.EndsAsync(stop), tables, stop)).IsEmpty;
    }

    private async Task CreateAsync(Func<MissingObject, bool> isDue, CancellationToken stop)
    {
        ImmutableArray<MissingObject> missing = (await ObjectsAsync(stop)).Missing;
        foreach (MissingObject one in missing.Where(isDue))
        {
            if (one.Kind is not ObjectKind.Counter && (setting.SkipsObjects || one.Problem is not null))
            {
                Leave(one.Problem is null ? $"Not created: {one}." : LeftText(one));
                continue;
            }

            try
            {
                foreach (string warning in await one.CreateAsync(Servers.Target, stop))
                {
                    Leave($"{warning}. Create that account in the target: {one} needs it.");
                }

                Say($"   {(one.Kind is ObjectKind.Counter ? "Raised" : "Created")} {one}.");
            }
            catch (RunnerException refused) when (ComparedServer.IsRefusal(refused))
            {
                throw Held(
                    $"It cannot create {one}. {refused.Reason}",
                    "Create it yourself from the SQL of `ao task objects`, or add --skip-objects.");
            }
        }

        void Leave(string sentence)
        {
            if (!Left.Contains(sentence, StringComparer.Ordinal))
            {
                Left.Add(sentence);
            }
        }
    }
}

/// <summary>What was asked of a cut-over.</summary>
/// <param name="Verify">How it compares.</param>
/// <param name="SetsReadOnly">Whether it closes the sources itself.</param>
/// <param name="AllowsGaps">Whether it goes on although not all can be compared.</param>
/// <param name="SkipsObjects">Whether it only raises counters.</param>
/// <param name="KeepsDefiners">Whether objects belong to the same accounts as in the sources.</param>
internal sealed record CutOverSetting(
    VerifyOptions Verify, bool SetsReadOnly, bool AllowsGaps, bool SkipsObjects, bool KeepsDefiners);
