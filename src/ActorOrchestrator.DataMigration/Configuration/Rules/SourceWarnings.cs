using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Finds what a source says in vain today.</summary>
internal static class SourceWarnings
{
    /// <summary>Why other sources than event logs are not relayed.</summary>
    public const string NoRelay = "tasks read the binlog directly from the server, so keep it there for long enough";

    /// <summary>A sentence for each, with its code.</summary>
    /// <param name="source">Without errors.</param>
    public static ImmutableArray<string> Of(SourceConfig source)
    {
        if (source.Flavor is not Flavors.EventLog)
        {
            return [.. IdleField.Sentences(OfServer(source)).Select(warning => $"AO-CFG-4129  {warning}")];
        }

        string[] fields =
        [
            .. new KeptFields[] { new(source.Unknown), new(source.From.Unknown, "from") }
                .SelectMany(kept => kept.Names.Where(kept.IsSet).Select(kept.PathOf)),
        ];
        return fields is [] ? [] : [$"AO-CFG-4129  No effect on an event log: {string.Join(", ", fields)}."];
    }

    private static IEnumerable<IdleField> OfServer(SourceConfig source)
    {
        var kept = new KeptFields(source.Unknown);
        (bool IsSet, IdleField Field)[] typed =
        [
            (source.EnableRelay, new("enable-relay", NoRelay)),
            (source.Purge with { Form = Stored.Newest } != new SourcePurge(), new("purge", NoRelay)),
            (source.From.Server?.MaxAllowedPacket > 0, new("from.max-allowed-packet", "it only limits writes")),
        ];
        return typed.Where(one => one.IsSet).Select(one => one.Field)
            .Concat(kept.Names.Where(kept.IsSet).Select(name => new IdleField(name, Why(name))))
            .Concat(ServerRules.Idle("from", source.From.Server));
    }

    private static string Why(string field) => field switch
    {
        "relay-dir" or "relay-binlog-name" or "relay-binlog-gtid" => NoRelay,
        "checker" => "a task always retries after a temporary error, with backoff",
        "charset" => "each column is read in its own character set",
        _ => IdleSettings.Retired,
    };
}
