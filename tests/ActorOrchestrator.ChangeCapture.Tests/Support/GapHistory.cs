namespace ActorOrchestrator.ChangeCapture.Tests.Support;

/// <summary>One random history with cascades, truncates, changed keys and converted columns. Whenever the feed is
/// healthy and has caught up, the consumer must have the rows of the tables, except for what the file accepts.
/// </summary>
internal sealed class GapHistory(LocalServer server, Rig rig, int seed)
{
    private const string Partitions =
        "PARTITION BY LIST (id MOD 2) (PARTITION a VALUES IN (0), PARTITION b VALUES IN (1))";

    private static readonly string[] Tables = ["parent", "child", "prices", "codes"];

    private readonly Random _random = new(seed);
    private readonly string _database = $"gaps{seed}";
    private readonly List<string> _story = [];
    private string _settings = "";
    private string _accept = "";
    private bool _hasKey;
    private bool _hasOperated;
    private int _emptiedAt;
    private int _counter;

    /// <returns>The seed, its settings, and whether it has needed an operator.</returns>
    public static async Task<string> RunAsync(LocalServer server, int seed)
    {
        await using Rig rig = await Rig.StartAsync(null);
        var history = new GapHistory(server, rig, seed);
        try
        {
            await history.PlayAsync();
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"{failure.Message}\n{string.Join('\n', history._story)}", failure);
        }

        return $"Seed {seed}, {history._settings}: {(history._hasOperated ? "an" : "no")} operator";
    }

    private async Task PlayAsync()
    {
        await server.ExecuteAsync($"CREATE DATABASE {_database}");
        await SqlAsync($"""
            CREATE TABLE mark (id INT PRIMARY KEY); CREATE TABLE parent (id INT PRIMARY KEY, v INT);
            CREATE TABLE child (id INT PRIMARY KEY, v INT);
            CREATE TABLE prices (id INT PRIMARY KEY, v DECIMAL(9, 3), g INT AS (id + 1) STORED) {Partitions};
            CREATE TABLE codes (
              id VARCHAR(9) PRIMARY KEY, n INT NOT NULL, a VARCHAR(9), b VARCHAR(9), e ENUM('x', 'y'), s SET('x', 'y'))
            """);
        await WriteAsync();
        _settings = seed % 2 is 0 ? "truncate: true" : "truncate: false";
        await ApplyAsync();
        await rig.LiveAsync();
        for (int round = 0; round < 2; round++)
        {
            bool isPaused = _random.Next(2) is 0;
            await (isPaused ? rig.PauseAsync() : Task.CompletedTask);
            for (int step = 0; step < 2; step++)
            {
                await SqlAsync(NextStatement());
                await WriteAsync();
            }

            await (isPaused ? rig.Feeds.ResumeAsync(Rig.Feed) : Task.CompletedTask);
            await CatchUpAsync();
            foreach (string table in Tables)
            {
                await JudgeAsync(table);
            }
        }
    }

    private string NextStatement() => _random.Next(14) switch
    {
        0 => "TRUNCATE child",
        1 => "TRUNCATE prices",
        2 => "ALTER TABLE prices TRUNCATE PARTITION a",
        3 => $"ALTER TABLE prices MODIFY g INT AS (id + {++_counter}) STORED",
        4 => "ALTER TABLE prices MODIFY v DECIMAL(9, 0); ALTER TABLE prices MODIFY v DECIMAL(9, 3)",
        5 => "CREATE TABLE _prices_gho LIKE prices; INSERT _prices_gho (id, v) SELECT id, v + 1 FROM prices LIMIT 2; "
            + "RENAME TABLE prices TO _prices_del, _prices_gho TO prices; DROP TABLE _prices_del",
        6 => ToggleKey(),
        7 => "ALTER TABLE codes MODIFY id INT; ALTER TABLE codes MODIFY id VARCHAR(9)",
        8 => $"ALTER TABLE codes DROP PRIMARY KEY, ADD PRIMARY KEY ({Either("n", "id, n")})",
        9 => $"ALTER TABLE codes MODIFY {Either("e ENUM('X', 'Y')", "s SET('y', 'x')")}",
        10 => "ALTER TABLE codes MODIFY a CHAR(9); ALTER TABLE codes MODIFY a VARCHAR(9)",
        11 => "ALTER TABLE codes CHANGE a b VARCHAR(9) AFTER e, CHANGE b a VARCHAR(9) AFTER n; "
            + "ALTER TABLE codes MODIFY b VARCHAR(9) AFTER a",
        12 => "CREATE TABLE scratch (id INT); RENAME TABLE scratch TO spare; DROP TABLE spare",
        _ => "DELETE FROM parent ORDER BY id LIMIT 2",
    };

    private string Either(string one, string other) => _random.Next(2) is 0 ? one : other;

    private string ToggleKey()
    {
        _hasKey = !_hasKey;
        return _hasKey
            ? "DELETE FROM child WHERE v NOT IN (SELECT id FROM parent); ALTER TABLE child ADD CONSTRAINT k "
                + "FOREIGN KEY (v) REFERENCES parent (id) ON DELETE CASCADE; DELETE FROM parent ORDER BY id LIMIT 1"
            : "ALTER TABLE child DROP FOREIGN KEY k";
    }

    private async Task WriteAsync()
    {
        for (int count = 0; count < 3; count++)
        {
            int parent = _random.Next(4);
            await SqlAsync(
                $"INSERT parent VALUES ({parent}, 0) ON DUPLICATE KEY UPDATE v = {++_counter}; "
                + $"REPLACE child VALUES ({_random.Next(8)}, {parent}); "
                + $"REPLACE prices (id, v) VALUES ({_random.Next(8)}, {_counter}.25); "
                + $"INSERT codes VALUES ('0{_counter}', {_counter}, 'a ', 'b', 'x', 'x,y')");
        }
    }

    private async Task CatchUpAsync()
    {
        while (true)
        {
            int mark = ++_counter;
            await SqlAsync($"INSERT mark VALUES ({mark})");
            FeedView feed = await rig.UntilAsync(view => view.State is FeedState.Failed || HasPassed(view, mark));
            if (feed.State is not FeedState.Failed)
            {
                return;
            }

            _story.Add($"-- {feed.Reason}");
            Assert.Equal("AO-CAP-8119", feed.Code);
            await OperateAsync(feed.Reason!);
        }
    }

    private bool HasPassed(FeedView feed, int mark) => feed is { State: FeedState.Normal, Snapshot: null }
        && rig.Consumer.Changes.Any(change => change.Table.Name is "mark" && change.Ts <= feed.CheckpointTs
            && change.Row is { } row && Consumer.Text(row).Equals($"{mark}", StringComparison.Ordinal));

    /// <summary>Does one of the two things that the error advises.</summary>
    private async Task OperateAsync(string reason)
    {
        _hasOperated = true;
        if (_random.Next(2) is 0)
        {
            _accept = reason[reason.IndexOf("accept: {", StringComparison.Ordinal)..];
            await ApplyAsync();
            await rig.Feeds.ResumeAsync(Rig.Feed);
            return;
        }

        if (_hasKey && !Accepts("child", "cascades"))
        {
            await SqlAsync(ToggleKey());
        }

        // A feed that sends truncates empties the consumer by itself.
        _story.Add("-- resumes with a snapshot");
        _emptiedAt = _settings is "truncate: true" ? 0 : rig.Consumer.Changes.Length;
        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);
    }

    private async Task JudgeAsync(string table)
    {
        Dictionary<string, string> held = new(StringComparer.Ordinal);
        Change[] changes = rig.Consumer.Changes[_emptiedAt..];
        foreach (Change change in changes.Where(one => one.Table.Name.Equals(table, StringComparison.Ordinal)))
        {
            if (change.Kind is ChangeKind.Truncate)
            {
                held.Clear();
            }
            else if (change.After is { } row)
            {
                held[KeyOf(row, row.Table.Key)] = Normalize(Consumer.Text(row));
            }
            else
            {
                held.Remove(KeyOf(change.Before!, change.Table.Key));
            }
        }

        string? key = await server.ScalarAsync(
            "SELECT GROUP_CONCAT(COLUMN_NAME ORDER BY SEQ_IN_INDEX) FROM information_schema.STATISTICS "
            + $"WHERE TABLE_SCHEMA = '{_database}' AND TABLE_NAME = '{table}' AND INDEX_NAME = 'PRIMARY'");
        var rows = (await server.QueryAsync($"SELECT CONCAT_WS(',', {key}), t.* FROM {_database}.{table} t"))
            .ToDictionary(row => row[0]!, row => Normalize(string.Join(',', row[1..])), StringComparer.Ordinal);
        bool mayKeepRows = Accepts(table, "truncates") || Accepts(table, "cascades");
        bool mayKeepValues = Accepts(table, "unlogged-changes");
        Assert.Equal(Compared(rows), Compared(held.Where(row => !mayKeepRows || rows.ContainsKey(row.Key))));

        string Compared(IEnumerable<KeyValuePair<string, string>> all) => $"{table}: "
            + string.Join(' ', all.Select(row => mayKeepValues ? row.Key : row.Value).Order(StringComparer.Ordinal));
    }

    private static string KeyOf(ChangeRow row, IEnumerable<int> key) => string.Join(',', key.Select(at => row[at]));

    /// <summary>A wider scale adds zeros, and keeps the value.</summary>
    private static string Normalize(string row) => string.Join(
        ',', row.Split(',').Select(value => value.Contains('.') ? value.TrimEnd('0').TrimEnd('.') : value));

    private bool Accepts(string table, string kind) =>
        _accept.Split(']').Any(entry => entry.Contains($"{_database}.{table}: [", StringComparison.Ordinal)
            && entry.Contains(kind, StringComparison.Ordinal));

    private Task ApplyAsync()
    {
        _story.Add($"-- applies {_settings} {_accept}");
        return rig.ApplyAsync($"{Rig.Source(server)}tables: [{_database}.*]\n{_settings}\n{_accept}");
    }

    private Task SqlAsync(string sql)
    {
        _story.Add(sql);
        return server.ExecuteAsync($"USE {_database}; {sql}");
    }
}
