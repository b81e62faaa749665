using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Configuration.Rules;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Reads <c>source.yaml</c>.</summary>
internal static class SourceFile
{
    /// <param name="text">The document.</param>
    /// <param name="file">Its name, for messages.</param>
    public static Parsed<SourceConfig> Read(string text, string file) => Read(text, file, new FileContext());

    /// <summary>The same, with the passwords and certificates that it names.</summary>
    public static Parsed<SourceConfig> Read(string text, string file, FileContext context)
    {
        var findings = new Findings(file, text);
        SourceConfig? source = Document.Open(text, findings) is { } root ? Read(root, findings, context) : null;
        ImmutableArray<ConfigError> errors = findings.All;
        return new Parsed<SourceConfig>(errors.IsEmpty ? source : null, errors);
    }

    private static SourceConfig Read(Fields root, Findings findings, FileContext context)
    {
        Fields? from = root.Object("from");
        string flavor = Flavor(root, from);
        var source = new SourceConfig(
            root.Text("source-id"), flavor, root.Flag("enable", true), root.Flag("enable-relay"))
        {
            From = Flavors.IsServer(flavor) ? Server(root, from, context) : Upstream(from),
            Placement = Placement(root.Object("placement")),
            Purge = Purge(root.Object("purge")),
            Filters = [.. root.Objects("filters").Select(TaskFile.Filter)],
            CaseSensitive = root.Flag("case-sensitive"),
            Unknown = root.Keep(
                "enable-gtid", "relay-dir", "relay-binlog-name", "relay-binlog-gtid", "charset", "server-id",
                "checker", "auto-fix-gtid", "meta-dir", "tracer"),
        };
        root.End();
        SourceRules.Check(source, findings);
        return source;
    }

    private static string Flavor(Fields root, Fields? from) =>
        root.Word("flavor", "AO-CFG-4122", Flavors.All) is { Length: > 0 } word ? word
        : from is not null && !from.Has("directory") && (from.Has("host") || from.Has("user")) ? Flavors.MySql
        : Flavors.EventLog;

    private static Upstream Server(Fields root, Fields? from, FileContext context)
    {
        long id = root.Number("server-id", 0L);
        if (id is < 0 or > uint.MaxValue)
        {
            root.Refuse("server-id", "AO-CFG-4130", $"is {id}.", $"Write 1 to {uint.MaxValue}, or leave it out.");
        }

        var upstream = new Upstream
        {
            Server = from is null ? null : ServerFields.Read(from, context),
            ServerId = uint.CreateSaturating(id),
            EnableGtid = root.Flag("enable-gtid"),
        };
        from?.End();
        return upstream;
    }

    private static Upstream Upstream(Fields? from)
    {
        if (from is null)
        {
            return new Upstream();
        }

        // A password is refused: kept fields stand in the store as they are.
        var upstream = new Upstream(from.Text("directory")) { Unknown = from.Keep("host", "port", "user", "security") };
        from.End();
        return upstream;
    }

    private static SourcePlacement Placement(Fields? placement)
    {
        if (placement is null)
        {
            return new SourcePlacement();
        }

        var place = new SourcePlacement(placement.Number("weight", 1), placement.Text("pin"))
        {
            Require = placement.Named("require", (labels, name) => labels.Text(name)),
            Avoid = placement.Texts("avoid"),
        };
        placement.End();
        return place;
    }

    private static SourcePurge Purge(Fields? purge)
    {
        var usual = new SourcePurge();
        if (purge is null)
        {
            return usual;
        }

        var rules = new SourcePurge(
            purge.Number("interval", usual.Interval), purge.Number("expires", usual.Expires),
            purge.Number("remain-space", usual.RemainSpace));
        purge.End();
        return rules;
    }
}
