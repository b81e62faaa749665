using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>What a source needs.</summary>
internal static class SourceRules
{
    public static void Check(SourceConfig source, Findings findings)
    {
        if (source.SourceId.Length is 0 or > Limits.SourceIdLength)
        {
            findings.Add(
                "source-id", "AO-CFG-4121",
                source.SourceId is "" ? "is missing." : $"has {source.SourceId.Length} characters.",
                $"Write source-id: with 1 to {Limits.SourceIdLength} characters.");
        }

        string missing = source.Flavor is Flavors.EventLog ? "directory" : "host";
        if ((source.Flavor is Flavors.EventLog ? source.From.Directory : source.From.Server?.Host) is null or "")
        {
            findings.Add(
                $"from.{missing}", "AO-CFG-4123", $"is missing. A source of flavor {source.Flavor} needs it.",
                source.Flavor is Flavors.EventLog
                    ? "Write from: { directory: ./events }, with the folder of the log."
                    : "Write from: { host: db1, port: 3306, user: repl }.");
        }

        if (source.From.Server is { } server)
        {
            ServerRules.Check("from", server, findings);
        }

        foreach ((int index, EventFilter filter) in source.Filters.Index())
        {
            FilterRules.Check($"filters[{index}]", filter, findings);
        }

        CheckPurge(source.Purge, findings);
        if (source.Placement.Weight < 1)
        {
            findings.Add(
                "placement.weight", "AO-CFG-4124", $"is {source.Placement.Weight}.",
                "Write 1 or more: it is how much of a worker's capacity the source uses.");
        }

        if (source.Placement.Avoid.Contains(source.Placement.Pin, StringComparer.Ordinal))
        {
            findings.Add(
                "placement.avoid", "AO-CFG-4124", $"has {source.Placement.Pin}, which the source is pinned to.",
                "Remove one of the two: no worker could serve the source.");
        }
    }

    private static void CheckPurge(SourcePurge purge, Findings findings)
    {
        (string Field, string Unit, int Value, int Least, int Most)[] numbers =
        [
            ("interval", "seconds", purge.Interval, 1, Limits.PurgeInterval),
            ("expires", "hours", purge.Expires, 0, Limits.PurgeExpires),
            ("remain-space", "gigabytes", purge.RemainSpace, 0, int.MaxValue),
        ];
        foreach ((string field, string unit, int value, int least, int most) in numbers)
        {
            if (value < least || value > most)
            {
                findings.Add(
                    $"purge.{field}", "AO-CFG-4128", $"is {value}.",
                    $"Write {least} {(most is int.MaxValue ? "or more" : $"to {most}")} {unit}.");
            }
        }
    }
}
