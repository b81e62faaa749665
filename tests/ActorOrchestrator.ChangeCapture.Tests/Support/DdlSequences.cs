namespace ActorOrchestrator.ChangeCapture.Tests.Support;

/// <summary>Short deployments, each in a database of its own, with the server as the judge of the last row.</summary>
internal static class DdlSequences
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, a CHAR(3) DEFAULT 'é', b INT DEFAULT -2)";
    private const string Other = "(b INT UNSIGNED DEFAULT 4000000000, a CHAR(3) DEFAULT 'ü', id INT PRIMARY KEY)";
    private const string Parts = "PARTITION BY LIST (id) (PARTITION p VALUES IN (1), PARTITION q VALUES IN (2))";

    // What exists before the feed, and the deployment. Each ends with a table t. @ is a database outside the feed.
    private static readonly (string Before, string Deployment)[] Common =
    [
        ("DO 0", $"CREATE TABLE IF NOT EXISTS t {Other}"),
        (Table, $"CREATE TABLE IF NOT EXISTS t {Other}"),
        (Table, $"DROP TABLE IF EXISTS t, u; CREATE TABLE IF NOT EXISTS u {Other}; CREATE TABLE t LIKE u"),
        (Table, "ALTER TABLE t ADD x INT DEFAULT 7 AFTER c, CHANGE a c CHAR(3) CHARSET utf16 DEFAULT 'я'"),
        (Table, "ALTER TABLE t CHANGE a b CHAR(3) DEFAULT 'b', CHANGE b a INT DEFAULT 9"),
        (Table, $"CREATE TABLE _t_gho {Other}; RENAME TABLE t TO _t_del, _t_gho TO t; DROP TABLE _t_del"),
        (Table, "ALTER TABLE t ADD j JSON; ALTER TABLE t CONVERT TO CHARSET utf8mb4"),
        (Table, "ALTER TABLE t ADD j JSON; ALTER TABLE t CONVERT TO CHARSET cp1250"),
        (Table, "ALTER TABLE t ADD e ENUM('süß') CHARSET utf8 NOT NULL; ALTER TABLE t CONVERT TO CHARSET utf8mb4"),
        (Table, "ALTER TABLE t ADD e ENUM('ok', 'süß') NOT NULL; ALTER TABLE t CONVERT TO CHARSET cp1251"
            + ", ALTER a SET DEFAULT 'a'"),
        ("DO 0", $"CREATE TEMPORARY TABLE m {Other}; CREATE TABLE t LIKE m; DROP TEMPORARY TABLE m"),
        (Table, "CREATE PROCEDURE p() BEGIN CREATE TEMPORARY TABLE m (n INT); INSERT m VALUES (1); "
            + "ALTER TABLE t DROP a; END; CALL p()"),
        ($"CREATE DATABASE @; CREATE TABLE @.s {Other}", "RENAME TABLE @.s TO t"),
        ($"CREATE DATABASE @; CREATE TABLE @.s {Other}", "CREATE TABLE t LIKE @.s; DROP DATABASE @"),
        ("DO 0", $"CREATE DATABASE IF NOT EXISTS @ CHARSET cp850; CREATE TABLE IF NOT EXISTS @.s {Other}; "
            + "ALTER TABLE @.s DROP b, RENAME t"),
        ("CREATE DATABASE @ CHARSET cp850", $"CREATE DATABASE IF NOT EXISTS @ CHARSET utf8; CREATE TABLE @.s {Other}; "
            + "RENAME TABLE @.s TO t"),
        ("DO 0", $"ALTER DATABASE DEFAULT CHARSET cp850; CREATE TABLE t {Other}; ALTER DATABASE DEFAULT CHARSET utf8"),
        ($"CREATE TABLE t {Other} {Parts}; CREATE TABLE u {Other}", "ALTER TABLE t EXCHANGE PARTITION p WITH TABLE u"),
        (Table, "ALTER TABLE t ADD KEY (b), ADD KEY (b); ALTER TABLE t RENAME INDEX b_2 TO k"),
        (Table, "ALTER TABLE t DROP PRIMARY KEY, ADD UNIQUE (a), ADD UNIQUE (id)"),
    ];

    private static readonly (string Before, string Deployment)[] OldSyntax =
    [
        (Table, "ALTER TABLE t MODIFY t.b INT DEFAULT 5 FIRST"),
        (Table, "ALTER TABLE .`t` DROP a"),
    ];

    private static readonly (string Before, string Deployment)[] MariaDb =
    [
        (Table, $"CREATE OR REPLACE TABLE t {Other}; ALTER TABLE t ADD IF NOT EXISTS a INT FIRST, DROP IF EXISTS z"),
        (Table, "RENAME TABLE IF EXISTS missing TO t"),
        ($"CREATE TABLE u {Other} {Parts}", "ALTER TABLE u CONVERT PARTITION p TO TABLE t"),
        ($"CREATE TABLE t {Other} {Parts}; CREATE TABLE u {Other}",
            "ALTER TABLE t CONVERT TABLE u TO PARTITION r VALUES IN (3)"),
    ];

    /// <param name="server">Has its defaults.</param>
    /// <param name="isDown">Whether the feed is paused meanwhile, and each table is altered once more.</param>
    public static async Task RunAsync(LocalServer server, bool isDown)
    {
        (string Before, string Deployment)[] all = For((await server.ScalarAsync("SELECT VERSION()"))!, isDown);
        string prefix = isDown ? "down" : "live";
        Task ExecuteAsync(int at, string sql) =>
            server.ExecuteAsync($"USE {prefix}{at}; {sql.Replace("@", $"x{prefix}{at}", StringComparison.Ordinal)}");
        for (int at = 0; at < all.Length; at++)
        {
            await server.ExecuteAsync($"CREATE DATABASE {prefix}{at} CHARSET latin1");
            await ExecuteAsync(at, all[at].Before);
        }

        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(server)}tables: ['{prefix}*.t']\nsnapshot: none\n{Rig.AcceptMovedRows}");
        await rig.LiveAsync();
        await (isDown ? rig.PauseAsync() : Task.CompletedTask);
        string start = await Rig.PositionAsync(server);
        List<string> expected = [];
        for (int at = 0; at < all.Length; at++)
        {
            await ExecuteAsync(at, $"{all[at].Deployment}; INSERT t (id) VALUES (1)");
            IEnumerable<string?> names = (await server.QueryAsync($"DESCRIBE {prefix}{at}.t")).Select(row => row[0]);
            string?[] values = (await server.QueryAsync($"SELECT * FROM {prefix}{at}.t"))[0];
            expected.Add($"{prefix}{at} id {string.Join(',', names)} {string.Join(',', values)}");
        }

        if (isDown)
        {
            await PlainServer.AlterAllAsync(server, $"{prefix}%");
            await rig.Feeds.ResumeAsync(Rig.Feed);
        }

        await AssertSentAsync(rig, expected);

        // The feed has not seen these statements when it is told to go back.
        await rig.PauseAsync();
        await PlainServer.AlterAllAsync(server, $"{prefix}%");
        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.After(start));
        await AssertSentAsync(rig, [.. expected, .. expected]);
    }

    private static (string Before, string Deployment)[] For(string version, bool isDown)
    {
        const string Temporary = $"CREATE TEMPORARY TABLE m {Other} CHARSET utf8";
        bool isMariaDb = version.Contains("MariaDB", StringComparison.Ordinal);
        bool isMySql57 = version.StartsWith("5.7", StringComparison.Ordinal);
        List<(string, string)> all =
            [.. Common, .. isMariaDb || isMySql57 ? OldSyntax : [], .. isMariaDb ? MariaDb : []];

        // MySQL 5.7 refuses this with GTIDs.
        if (!isMySql57)
        {
            all.Add(("DO 0", $"{Temporary}; CREATE TABLE t (PRIMARY KEY (id)) SELECT * FROM m"));
        }

        // These two do not log this character set, so only the server can tell it.
        if (!(isMariaDb || isMySql57) || !isDown)
        {
            all.Add(("DO 0", $"{Temporary}; CREATE TABLE t LIKE m"));
        }

        return [.. all];
    }

    private static async Task AssertSentAsync(Rig rig, List<string> expected)
    {
        await rig.StoryAsync(expected.Count);
        Assert.Equal(
            expected,
            from change in rig.Consumer.Changes
            let names = change.Table.Columns.Select(column => column.Name).ToArray()
            let key = string.Join(',', change.Table.Key.Select(at => names[at]))
            select $"{change.Table.Schema} {key} {string.Join(',', names)} {Consumer.Text(change.Row!)}",
            StringComparer.Ordinal);
    }
}
