using System.Collections.Concurrent;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers.Deploys;

/// <summary>One run of <see cref="RandomDeployTests"/>.</summary>
/// <remarks>No value is NULL, and each tells which column it was written to, whatever that is called by then.
/// </remarks>
internal sealed class RandomDeploy : IAsyncDisposable
{
    private const int Releases = 4;
    private const int ValuesOfColumn = 100_000;

    private static readonly string[] ColumnNames = ["a", "b", "c", "d"];

    private readonly LocalServer _server;
    private readonly string _database;
    private readonly Random _random;
    private readonly TestHosts _hosts;
    private readonly ReadModel _model = new();
    private readonly ConcurrentQueue<string> _log = [];
    private readonly Dictionary<string, ServiceVersion> _running = new(StringComparer.Ordinal);

    // The number of each column, by its present name.
    private readonly SortedDictionary<string, int> _columns = new(StringComparer.Ordinal) { ["a"] = 1, ["b"] = 2 };
    private string _table = "t0";
    private ServiceVersion _starting = null!;
    private int _counter = 2;

    private RandomDeploy(LocalServer server, int seed)
    {
        (_server, _database, _random) = (server, $"deploy{Guid.NewGuid():N}", new Random(seed));
        _hosts = new TestHosts(services => _starting.AddTo(
            services.AddSingleton(_model).AddSingleton(_log), _hosts!.Etcd,
            $"{server.ConnectionString};Database={_database}"));
    }

    private FeedClient Feeds => new(_hosts.Etcd);

    /// <returns>What the run has ended with, in one line.</returns>
    public static async Task<string> RunAsync(LocalServer server, int seed)
    {
        await using var run = new RandomDeploy(server, seed);
        try
        {
            return $"{seed}: {await run.PlayAsync()} entities wait with an error that names a member";
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"{failure.Message}\n{string.Join('\n', run._log)}", failure);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _hosts.DisposeAsync();
        await _server.ExecuteAsync($"DROP DATABASE IF EXISTS {_database}");
    }

    private async Task<int> PlayAsync()
    {
        await _server.ExecuteAsync($"CREATE DATABASE {_database}");
        await SqlAsync($"CREATE TABLE {_table} (id BIGINT PRIMARY KEY, owner INT NOT NULL, a INT, b INT)");
        await WriteAsync(6);
        var version = new ServiceVersion(_table, [.. _columns.Keys]);
        await StartAsync(version);
        await Feeds.WaitForSnapshotAsync("app");
        for (int release = 0; release < Releases; release++)
        {
            version = await ReleaseAsync(version);
        }

        // A last row for each entity shows when all earlier changes are handled.
        foreach (int owner in Enumerable.Range(0, ServiceVersion.Owners))
        {
            await SqlAsync(Insert(-1 - owner, owner));
        }

        int waiting = 0;
        string difference = "";
        await RealTime.UntilAsync(
            async () => ((difference, waiting) = await CompareAsync()) is ("", _), () => difference);
        return waiting;
    }

    private async Task<ServiceVersion> ReleaseAsync(ServiceVersion old)
    {
        (string sql, Action apply) = NextMigration(out string[] columns, out string table);
        bool isRename = !table.Equals(_table, StringComparison.Ordinal);
        var next = new ServiceVersion(table, columns, isRename ? _table : null);

        switch (_random.Next(3))
        {
            case 0:
                await MigrateAsync();
                await DeployAsync(next);
                break;
            case 1:
                await StopAllAsync([.. _running.Keys]);
                await MigrateAsync();
                await DeployAsync(next);
                break;
            default:
                await DeployAsync(next);
                await MigrateAsync();
                break;
        }

        if (!isRename && _random.Next(4) is 0)
        {
            await DeployAsync(old with { Removed = null });
            await DeployAsync(next);
        }

        return next;

        async Task MigrateAsync()
        {
            await StirAsync();
            await SqlAsync(sql);
            apply();
            await StirAsync();
        }
    }

    private (string Sql, Action Apply) NextMigration(out string[] columns, out string table)
    {
        string[] used = [.. _columns.Keys];
        _random.Shuffle(used);
        string? free = _random.GetItems([.. ColumnNames.Except(used, StringComparer.Ordinal), null], 1)[0];
        var after = new SortedDictionary<string, int>(_columns, StringComparer.Ordinal);
        string name = _table;
        string change;
        switch (_random.Next(5), used, free)
        {
            case (0 or 1, [var from, ..], { } to):
                after.Remove(from);
                after[to] = _columns[from];
                change = $"RENAME COLUMN {from} TO {to}";
                break;
            case (0 or 2, [var one, var other, ..], _):
                (after[one], after[other]) = (after[other], after[one]);
                change = $"RENAME COLUMN {one} TO {other}, RENAME COLUMN {other} TO {one}";
                break;
            case (3, [var dropped, _, ..], _):
                after.Remove(dropped);
                change = $"DROP {dropped}";
                break;
            case (_, _, { } added) when _random.Next(3) > 0:
                after[added] = ++_counter;
                change = $"ADD {added} INT DEFAULT {after[added] * ValuesOfColumn}";
                break;
            default:
                name = $"t{++_counter}";
                change = $"RENAME {name}";
                break;
        }

        (columns, table) = ([.. after.Keys], name);
        return ($"ALTER TABLE {_table} {change}", Apply);

        void Apply()
        {
            _table = name;
            _columns.Clear();
            after.ToList().ForEach(column => _columns.Add(column.Key, column.Value));
        }
    }

    /// <summary>The new replica starts beside the old ones, or after them.</summary>
    private async Task DeployAsync(ServiceVersion version)
    {
        string[] old = [.. _running.Keys];
        if (_random.Next(2) is 0)
        {
            await StopAllAsync(old);
        }

        await StartAsync(version);
        await StirAsync();
        await StopAllAsync([.. _running.Where(host => !ReferenceEquals(host.Value, version)).Select(host => host.Key)]);
        await StirAsync();
    }

    private async Task StartAsync(ServiceVersion version)
    {
        string name = $"h{++_counter}";
        _log.Enqueue($"-- starts {name}: {version}");
        _running[name] = _starting = version;
        await _hosts.StartAsync(name);
        await RealTime.UntilAsync(async () => !(await Feeds.ListAsync()).IsEmpty);
    }

    private async Task StopAllAsync(string[] names)
    {
        foreach (string name in names)
        {
            _log.Enqueue($"-- stops {name}");
            _running.Remove(name);
            await _hosts.StopAsync(_hosts[name]);
        }
    }

    /// <summary>Writes, and then waits a little, kills a host, or does neither.</summary>
    private async Task StirAsync()
    {
        await WriteAsync(2);
        int choice = _random.Next(10);
        if (choice is 0 && _running.Count > 0)
        {
            (string name, ServiceVersion version) = _running.ElementAt(_random.Next(_running.Count));
            _log.Enqueue($"-- kills {name}");
            _running.Remove(name);
            await _hosts.KillAsync(_hosts[name]);
            await StartAsync(version);
        }
        else if (choice < 7)
        {
            await RealTime.DelayAsync(TimeSpan.FromMilliseconds(_random.Next(600)));
        }
    }

    private async Task WriteAsync(int count)
    {
        for (int at = 0; at < count; at++)
        {
            int id = _random.Next(12);
            int owner = _random.Next(ServiceVersion.Owners);
            await SqlAsync(_random.Next(5) switch
            {
                0 => $"DELETE FROM {_table} WHERE id = {id}",
                1 => $"UPDATE {_table} SET owner = {owner} WHERE id = {id}",
                _ => Insert(id, owner),
            });
        }
    }

    private string Insert(int id, int owner) =>
        $"REPLACE {_table} (id, owner, {string.Join(", ", _columns.Keys)}) VALUES ({id}, {owner}, "
        + $"{string.Join(", ", _columns.Values.Select(column => (column * ValuesOfColumn) + ++_counter))});";

    private Task SqlAsync(string sql)
    {
        _log.Enqueue(sql);
        return _server.ExecuteAsync($"USE {_database}; {sql}");
    }

    private async Task<(string Difference, int Waiting)> CompareAsync()
    {
        FeedView feed = await Feeds.GetAsync("app");
        string query = $"SELECT id, owner, {string.Join(", ", _columns.Keys)} FROM {_database}.{_table}";
        string?[][] rows = [.. await _server.QueryAsync(query)];
        string difference = Compare("the handler", _model, rows);
        int waiting = 0;
        IEntities<ReadModel> owners = _hosts.Entities<ReadModel>();
        foreach (string owner in Enumerable.Range(0, ServiceVersion.Owners).Select(number => $"{number}"))
        {
            // A command that was stored before a migration cannot know of it. It is kept, and its error says so.
            InboxStatus inbox = await owners.GetInboxAsync(owner);
            if (inbox.Entries.Any(entry => entry.Attempts > 3 && IsAboutColumn(entry.LastError)))
            {
                waiting++;
                continue;
            }

            ReadModel state = await owners.GetStateAsync(owner) ?? new ReadModel();
            string?[][] own = [.. rows.Where(row => owner.Equals(row[1], StringComparison.Ordinal))];
            difference += Compare($"entity {owner}", state, own);
        }

        bool isSettled = difference is "" && feed is { State: FeedState.Normal, Snapshot: null };
        string status = $"{feed.State} {feed.Reason}\n{string.Join('\n', feed.Notes)}";
        return (isSettled ? "" : $"{difference}\n{status}", waiting);

        static bool IsAboutColumn(string? error) => error?.Contains(" column ", StringComparison.Ordinal) is true;
    }

    /// <summary>A row may have a value under an earlier name of its column, which an application would migrate.
    /// </summary>
    private string Compare(string subject, ReadModel model, string?[][] rows)
    {
        long[] ids = [.. rows.Select(row => long.Parse(row[0]!, provider: null))];
        IEnumerable<string> extra = model.Keys.Except(ids).Select(id => $"{subject} has the deleted row {id}. ");
        IEnumerable<string> wrong =
            from row in rows.Zip(ids)
            let stored = model.GetValueOrDefault(row.Second) ?? []
            from column in _columns.Keys.Zip(row.First[2..])
            let value = int.Parse(column.Second!, provider: null)
            where stored.TryGetValue(column.First, out int? own) ? own != value : !stored.ContainsValue(value)
            select $"{subject} has {string.Join(' ', stored)} for {row.Second}, not {column}. ";
        return string.Concat(extra.Concat(wrong));
    }
}
