using System.Globalization;
using System.Text.RegularExpressions;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Collects the settings of one instance, which DM spreads over the task's file.</summary>
internal sealed partial class InstanceFields(TaskConfig task, int index)
{
    private readonly KeptFields _task = new(task.Unknown);

    /// <summary>Those of the instance itself.</summary>
    public KeptFields Own { get; } = new(task.Instances[index].Unknown, $"mysql-instances[{index}]");

    /// <summary>The option of <c>extra-args</c> that is heeded.</summary>
    [GeneratedRegex("""--consistency[ =]+['"]?(?<how>\w+)['"]?""", RegexOptions.ExplicitCapture, 1_000)]
    public static partial Regex Consistency { get; }

    [GeneratedRegex(@"^((?<n>[0-9]{1,6}(\.[0-9]+)?)(?<unit>ms|s|m|h)){1,4}$", RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex GoDuration { get; }

    /// <summary>Its <c>mydumper</c>, <c>loader</c> or <c>syncer</c>: named, or inline.</summary>
    public KeptFields Unit(string unit) => Own.Text($"{unit}-config-name") is { Length: > 0 } name
        ? _task.Object($"{unit}s").Object(name)
        : Own.Object(unit);

    /// <returns>Null if all have their defaults.</returns>
    public SubtaskSettings? Settings(Findings findings)
    {
        KeptFields syncer = Unit("syncer");
        var settings = new SubtaskSettings
        {
            Meta = Meta(findings),
            SafeMode = syncer.Flag("safe-mode", findings),
            SafeModeDuration = Duration(syncer, "safe-mode-duration", findings),
            DumpThreads = Threads("mydumper", "threads", findings),
            LoadThreads = Threads("loader", "pool-size", findings),
            SyncThreads = Threads("syncer", "worker-count", findings),
            Consistency = ConsistencyOf(Unit("mydumper"), findings),
            Where = WhereOf(Unit("mydumper"), findings),
            OnDuplicate = DuplicatesOf(Unit("loader"), findings),
            Validates = Validates(findings),
            AllowCascades = CheckItems.Ignored(task).Contains(CheckItems.Cascades),
            AutoRecopy = _task.Flag("auto-recopy", findings),
            FollowShards = _task.Text("follow-shards") is "" ? null : _task.Flag("follow-shards", findings),
            Accept = Accepted(findings),
            OnlineDdl = _task.Flag("online-ddl", findings) || _task.IsSet("online-ddl-scheme"),
            ShadowTableRules = TableRules("shadow-table-rules", findings),
            TrashTableRules = TableRules("trash-table-rules", findings),
        };
        return settings == new SubtaskSettings() ? null : settings;
    }

    private Dictionary<string, ImmutableArray<string>>? Accepted(Findings findings)
    {
        KeptFields tables = _task.Object(AcceptedGaps.Field);
        var accepted = tables.Names.ToDictionary(name => name, tables.Texts, StringComparer.Ordinal);
        if (accepted.Count is 0 && _task.Text(AcceptedGaps.Field) is not ("" or "{}"))
        {
            _task.Refuse(AcceptedGaps.Field, findings, $"Write {{ shop.items: [{TaskGaps.EarlierRows}] }}.");
        }

        if (CheckItems.Ignored(task).Contains(CheckItems.TargetTrigger))
        {
            accepted["*.*"] = [.. accepted.GetValueOrDefault("*.*", []), TaskGaps.TargetTriggers];
        }

        return accepted.Count is 0 ? null : accepted;
    }

    private static DumpConsistency ConsistencyOf(KeptFields dumper, Findings findings)
    {
        string how = Consistency.Match(dumper.Text("extra-args")).Groups["how"].Value;
        if (how is not ("" or "auto" or "flush" or "lock" or "none"))
        {
            findings.Add(
                dumper.PathOf("extra-args"), "AO-CFG-4110", $"has --consistency {how}.",
                "Allowed: auto, flush, lock, none.");
        }

        return how is "flush" ? DumpConsistency.Flush : how is "none" ? DumpConsistency.None : DumpConsistency.Auto;
    }

    private static string? WhereOf(KeptFields dumper, Findings findings)
    {
        string condition = dumper.Text("where").Trim();
        if (condition is not "" && !IsOneExpression(condition))
        {
            dumper.Refuse("where", findings, "Write one SQL condition without comments, such as id > 1000.");
        }

        return condition is "" ? null : condition;
    }

    /// <summary>It becomes a part of a query, which it must not end.</summary>
    private static bool IsOneExpression(string condition)
    {
        try
        {
            var reader = new DdlReader($"({condition})");
            int mark = reader.Mark;
            return reader.SkipEnclosed() && reader.IsAtEnd && reader.PlaceSince(mark).End.Value == condition.Length + 2;
        }
        catch (DdlException)
        {
            return false;
        }
    }

    private static DuplicateRows DuplicatesOf(KeptFields loader, Findings findings)
    {
        string field = loader.IsSet("on-duplicate-logical") ? "on-duplicate-logical" : "on-duplicate";
        string word = loader.Text(field).ToLowerInvariant();
        if (word is not ("" or "error" or "replace" or "ignore"))
        {
            loader.Refuse(field, findings, "Allowed: error, replace, ignore.");
        }

        return word switch
        {
            "replace" => DuplicateRows.Replace,
            "ignore" => DuplicateRows.Ignore,
            _ => DuplicateRows.Error,
        };
    }

    private static TimeSpan? Duration(KeptFields fields, string name, Findings findings)
    {
        if (!fields.IsSet(name))
        {
            return null;
        }

        if (GoDuration.Match(fields.Text(name)) is not { Success: true, Groups: var groups })
        {
            fields.Refuse(name, findings, "Write a duration such as 60s or 1h30m.");
            return null;
        }

        return TimeSpan.FromSeconds(groups["n"].Captures.Zip(groups["unit"].Captures).Sum(part =>
            double.Parse(part.First.Value, CultureInfo.InvariantCulture)
            * (part.Second.Value switch { "ms" => 0.001, "s" => 1, "m" => 60, _ => 3_600 })));
    }

    private bool Validates(Findings findings)
    {
        KeptFields validator = _task.Object("validators").Object(Own.Text("validator-config-name"));
        if (validator.Text("mode") is not ("" or "none" or "fast" or "full"))
        {
            validator.Refuse("mode", findings, "Allowed: none, fast, full.");
        }

        return validator.Text("mode") is "fast" or "full";
    }

    private BinlogMeta? Meta(Findings findings)
    {
        KeptFields meta = Own.Object(LogStart.Field);
        if (task.TaskMode is not TaskMode.Incremental || Own.Text(LogStart.Field) is "")
        {
            return null;
        }

        // A misspelt field would let the task start at another place.
        if (meta.Values is null || meta.Names.Any(name => name is not ("binlog-name" or "binlog-pos" or "binlog-gtid")))
        {
            Own.Refuse(LogStart.Field, findings, "Allowed fields: binlog-name, binlog-pos, binlog-gtid.");
        }

        long offset = Math.Max(new BinlogMeta().BinlogPos, meta.Number("binlog-pos", long.MaxValue, findings) ?? 0);
        return new BinlogMeta(meta.Text("binlog-name"), offset, meta.Text("binlog-gtid"));
    }

    private int? Threads(string unit, string field, Findings findings)
    {
        if (Own.IsSet(unit) && Own.IsSet($"{unit}-config-name"))
        {
            findings.Add(Own.PathOf(unit), "AO-CFG-4110",
                $"is set together with {unit}-config-name.", "Keep one of the two.");
        }

        return (int?)(Own.Number($"{unit}-thread", Limits.ConfiguredThreads, findings)
            ?? Unit(unit).Number(field, Limits.ConfiguredThreads, findings));
    }

    private ImmutableArray<string> TableRules(string field, Findings findings)
    {
        ImmutableArray<string> rules = _task.Texts(field);
        foreach ((int at, string rule) in rules.Index())
        {
            string? problem = Rules.PatternRules.WhyNot(rule, () => LogFilter.Expression(rule))
                ?? (LogFilter.Expression(rule).GetGroupNumbers() is [_, _] ? null : "needs exactly one group.");
            if (problem is not null)
            {
                findings.Add(
                    $"{field}[{at}]", "AO-CFG-4115", problem,
                    "Write a regular expression whose group is the real table, such as ^_(.+)_gho$.");
            }
        }

        return rules.IsEmpty ? default : rules;
    }
}
