using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration;

/// <summary>One upstream, as <c>source.yaml</c> describes it.</summary>
/// <param name="SourceId">Its name; 1 to 32 characters.</param>
/// <param name="Flavor">
/// <c>event-log</c>, <c>mysql</c> or <c>mariadb</c>. The last two are equivalent: the actual flavor is detected from
/// the server.
/// </param>
/// <param name="Enable">Whether it is served at all.</param>
/// <param name="EnableRelay">Whether the worker that serves it copies its log first.</param>
public sealed record SourceConfig(
    string SourceId, string Flavor = "event-log", bool Enable = true, bool EnableRelay = false) : Stored
{
    /// <summary>The location of the upstream.</summary>
    public Upstream From { get => field ?? new Upstream(); init; }

    /// <summary>Which workers may serve it.</summary>
    [JsonInclude]
    internal SourcePlacement Placement { get => field ?? new SourcePlacement(); init; }

    /// <summary>When the oldest relay log files are purged. It can be changed at any time.</summary>
    [JsonInclude]
    internal SourcePurge Purge { get => field ?? new SourcePurge(); init; }

    /// <summary>
    /// Event filters for all tasks on this source. A task that is already running keeps the filters that it started
    /// with.
    /// </summary>
    [JsonInclude]
    internal ImmutableArray<EventFilter> Filters { get => field.IsDefault ? [] : field; init; }

    /// <summary>Whether schema and table patterns are case-sensitive in all tasks on this source.</summary>
    /// <value>The default is false: each task's own setting applies.</value>
    [JsonConverter(typeof(StoredFlag))]
    public bool CaseSensitive { get; init; }

    /// <summary>The same source, with the directory as its file means it: from the file's folder on.</summary>
    /// <param name="folder">An absolute path.</param>
    internal SourceConfig ResolvedAgainst(string folder) => From.Directory is ""
        ? this
        : this with { From = From with { Directory = Path.GetFullPath(From.Directory, folder) } };
}

/// <summary>The location of an upstream.</summary>
/// <param name="Directory">The directory of the event log.</param>
public sealed record Upstream(string Directory = "") : Stored
{
    /// <summary>The MySQL or MariaDB server.</summary>
    /// <value>The default is null, as for an event log.</value>
    public DatabaseServer? Server { get; init; }

    /// <summary>The server id that the binlog is read under.</summary>
    /// <value>The default is 0: one is chosen.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public uint ServerId { get; init; }

    /// <summary>Whether tasks must resume by GTID, so that they survive a failover to another server.</summary>
    /// <value>The default is false.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool EnableGtid { get; init; }
}

/// <summary>When a worker purges its oldest relay log files. Files that a task may still read are kept.</summary>
/// <param name="Interval">Seconds between checks; 1 to 86,400.</param>
/// <param name="Expires">Hours after which a file that was copied is deleted; 87,600 at most, 0 for never.</param>
/// <param name="RemainSpace">Gigabytes: while the disk has less free space, files are deleted whatever their age; 0 for
/// never.</param>
internal sealed record SourcePurge(int Interval = 3_600, int Expires = 0, int RemainSpace = 15) : Stored;

/// <summary>Which workers may serve a source, until a command changes it.</summary>
/// <param name="Weight">How much of a worker's capacity it takes; 1 at least.</param>
/// <param name="Pin">The only worker that may serve it; empty for any.</param>
internal sealed record SourcePlacement(int Weight = 1, string Pin = "") : Stored
{
    /// <summary>Labels that its worker must have.</summary>
    public ImmutableSortedDictionary<string, string> Require
    {
        get => field ?? ImmutableSortedDictionary<string, string>.Empty;
        init;
    }

    /// <summary>Workers that must not serve it.</summary>
    public ImmutableArray<string> Avoid { get => field.IsDefault ? [] : field; init; }
}
