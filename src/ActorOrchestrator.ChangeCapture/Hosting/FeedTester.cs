using System.Security.Cryptography;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Hosting;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>Sends changes to the handlers, streams and jobs of a feed in a test, without a database. It runs the
/// production code for routing, mapping and scopes, but not the feed's <c>rules</c> and <c>columns</c>.</summary>
/// <remarks>Each call is one batch, and completes when the checkpoint would move. Where a feed would retry, it throws;
/// a handler's exception is the inner exception of a <see cref="SinkException"/>. Make one call at a time.</remarks>
public sealed class FeedTester
{
    private readonly Func<HandlerSink> _createSink;
    private readonly FeedBuilder _feed;
    private long _ts;

    /// <param name="services">The application's container. Its host must be started only for routes to actors.</param>
    /// <param name="name">The name that was passed to <c>AddMySqlFeed</c> or <c>AddHandlers</c>.</param>
    /// <exception cref="ArgumentException">The container has no such feed.</exception>
    public FeedTester(IServiceProvider services, string name)
    {
        _feed = services.GetKeyedService<FeedBuilder>(name)
            ?? throw new ArgumentException($"Neither AddMySqlFeed nor AddHandlers has added '{name}'.", nameof(name));
        var context = new SinkContext(name) { Identity = (RandomNumberGenerator.GetHexString(16), 0) };

        // A sink for each call, since a feed sends a delivered change again only after a restart.
        _createSink = () => _feed.CreateSink(services, context);
    }

    /// <summary>Compares the types of the feed with the tables of a database, such as one that your migrations have
    /// just created. The other methods cannot do that, because they derive their columns from your types.</summary>
    /// <param name="connectionString">In MySqlConnector's format. The server needs no binlog.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>A sentence for each missing table, each member that would not be filled, and each member that cannot
    /// take the type or the NULL of its column. Empty if all fit.</returns>
    /// <exception cref="ArgumentException">The connection string is invalid.</exception>
    /// <exception cref="FeedException">The server cannot be read.</exception>
    public async Task<ImmutableArray<string>> CheckSchemaAsync(
        string connectionString, CancellationToken cancellationToken = default)
    {
        MySqlSpec server = SourceConnection.Parse(connectionString).Spec;
        ChangeTable[] tables = await MySqlSource
            .ReadColumnsAsync(server, new TableFilter(_feed.Tables), CaptureDefaults.Clock, cancellationToken)
            .ConfigureAwait(false);
        return [.. _feed.Routes.SelectMany(ProblemsOf).Distinct(StringComparer.Ordinal)];

        IEnumerable<string> ProblemsOf(Route route) =>
            tables.Where(table => route.Tables.Matches(table.Id)).ToArray() is [_, ..] own
                ? own.SelectMany(table => MappingGaps.Of(route.Row, table).Concat(MappingGaps.AtNull(route.Row, table))
                    .Concat(MappingGaps.AtAnyValue(route.Row, table)))
                : [$"No table matches {route.Tables}."];
    }

    /// <summary>Sends the changes of a transaction, and then its end. As in a feed, an update of the key
    /// becomes a delete and an insert.</summary>
    /// <param name="changes">Such as <c>Change.Insert(order).ToUntyped("shop.orders")</c>. They get the next
    /// <see cref="Change.Ts"/>; to test a redelivery, set that of the first one.</param>
    public Task SendTransactionAsync(params Change[] changes)
    {
        ArgumentNullException.ThrowIfNull(changes);
        long ts = changes is [{ Ts: > 0 } first, ..] ? first.Ts : _ts + 1;
        return SendAsync(ts, changes.SelectMany(SplitAtNewKey), origin => new Signal.End([]).At(origin));
    }

    /// <summary>Sends rows as a snapshot, and then its end.</summary>
    /// <param name="table">Such as <c>shop.orders</c>.</param>
    /// <param name="rows">Records, classes or anonymous objects, whose members are the columns.</param>
    public Task SendSnapshotAsync<T>(string table, params T[] rows)
        where T : class => SendAsync(
            _ts + 1, rows.Select(row => Change.Snapshot(row).ToUntyped(table)),
            origin => new Signal.SnapshotEnd().At(origin) with { Table = TableOf(table) });

    /// <summary>Sends a truncate, as a transaction of its own.</summary>
    /// <param name="table">Such as <c>shop.orders</c>.</param>
    public Task SendTruncateAsync(string table) =>
        SendTransactionAsync(new Change(ChangeKind.Truncate, TableOf(table), null, null, new ChangeOrigin(0, default)));

    private static IEnumerable<Change> SplitAtNewKey(Change change)
    {
        if (change.Before is null || change.After is null || RowKeys.Comparer.Equals(change.Before, change.After))
        {
            yield return change;
            yield break;
        }

        yield return change with { Kind = ChangeKind.Delete, After = null };
        yield return change with { Kind = ChangeKind.Insert, Before = null };
    }

    private static ChangeTable TableOf(string table) => table?.Split('.', 2) is [var schema, var name]
        ? new ChangeTable(schema, name, [], [])
        : throw new ArgumentException($"'{table}' is not of the form schema.table.", nameof(table));

    private Task SendAsync(long ts, IEnumerable<Change> changes, Func<ChangeOrigin, Change> end)
    {
        _ts = Math.Max(_ts, ts);
        var origin = new ChangeOrigin(ts, CaptureDefaults.Clock.GetUtcNow());
        Change[] batch = [.. changes.Select((change, at) => change with { Origin = origin, Number = at }), end(origin)];
        return _createSink().WriteAsync(batch, CancellationToken.None).AsTask();
    }
}
