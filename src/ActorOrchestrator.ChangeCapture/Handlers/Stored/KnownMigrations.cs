using System.Collections.Concurrent;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>The column histories of the feeds that a host declares, for the changes that its actors get. The feeds may
/// run in other replicas. Thread-safe.</summary>
internal sealed class KnownMigrations
{
    private readonly ConcurrentDictionary<string, (TableRule Rule, RoutedTables History)[]> _byFeed =
        new(StringComparer.Ordinal);

    private long _version;

    /// <summary>Grows after each change.</summary>
    public long Version => Interlocked.Read(ref _version);

    public void Set(string feed, IEnumerable<RoutedTables> tables)
    {
        _byFeed[feed] = [.. tables.Select(history => (TableRule.Parse(history.Rule), history))];
        Interlocked.Increment(ref _version);
    }

    /// <returns>Null also if several feeds have such a table, since a stored change does not name its feed.</returns>
    public RoutedTables? Of(QualifiedName table) =>
        _byFeed.Values.Select(rules => rules.Where(one => one.Rule.Matches(table)).ToArray())
            .Where(rules => rules is not []).ToArray() is [var ofFeed]
            ? ofFeed.MaxBy(one => one.Rule.IsOneTable).History
            : null;
}
