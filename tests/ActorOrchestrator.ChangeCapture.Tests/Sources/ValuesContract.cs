using System.Globalization;
using System.Text;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sources;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a value is the same from the log and from a snapshot, and is what Debezium's manual says. Method: one
/// row of all types is inserted before a feed starts, and again afterwards.</summary>
public sealed class ValuesContract(FeedServer fixture) : IClassFixture<FeedServer>
{
    private const string AcceptZeroDates = "accept: { '*.t': [inexact-values] }";

    private static readonly (string Type, string Sql, string Json)[] Columns =
    [
        ("TINYINT", "-128", "-128"), ("BOOLEAN", "TRUE", "1"), ("SMALLINT UNSIGNED", "65535", "65535"),
        ("MEDIUMINT", "-8388608", "-8388608"), ("INT(6) ZEROFILL", "42", "42"),
        ("BIGINT", "-9223372036854775808", "-9223372036854775808"),
        ("BIGINT UNSIGNED", "~0", "18446744073709551615"), ("FLOAT", "16777215.1", "16777215"),
        ("FLOAT(7,3)", "1.125", "1.125"), ("DOUBLE", "1e-1 + 2e-1", "0.30000000000000004"),
        ("DECIMAL(8,2) ZEROFILL", "20.5", "\"20.50\""),
        ("DECIMAL(65,30)", "-1.000000000000000000000000000001", "\"-1.000000000000000000000000000001\""),
        ("BIT(1)", "1", "true"), ("BIT(12)", "258", "\"AgE=\""), ("CHAR(5)", "'a  '", "\"a\""),
        ("VARCHAR(9) CHARSET utf8mb4", "'\"ü\\n'", "\"\\\"ü\\n\""), ("VARCHAR(9) CHARSET latin1", "'€é'", "\"€é\""),
        ("TEXT CHARSET utf16", "'中'", "\"中\""), ("LONGTEXT", "''", "\"\""), ("BINARY(3)", "X'01'", "\"AQAA\""),
        ("VARBINARY(3)", "X'FF00'", "\"/wA=\""), ("BLOB", "'hi'", "\"aGk=\""), ("DATE", "'1969-12-31'", "-1"),
        ("DATE", "'0000-00-00'", "null"), ("DATETIME NOT NULL", "'0000-00-00'", "0"),
        ("DATETIME", "'2018-06-20 06:37:03'", "1529476623000"),
        ("DATETIME(3)", "'2018-06-20 06:37:03.12'", "1529476623120"),
        ("DATETIME(6)", "'2018-06-20 06:37:03.000001'", "1529476623000001"),
        ("TIMESTAMP NULL", "'2018-06-20 06:37:03'", "\"2018-06-20T13:37:03Z\""),
        ("TIMESTAMP(3) NULL", "'2018-06-20 06:37:03.1'", "\"2018-06-20T13:37:03.100Z\""),
        ("TIME(6)", "'-838:59:58.000001'", "-3020398000001"), ("YEAR", "2024", "2024"),
        ("ENUM('a', 'ü') CHARSET utf8mb4", "'ü'", "\"ü\""), ("SET('a', 'b', 'c')", "'c,a'", "\"a,c\""),
        ("JSON", "'{\"a\": [1, null]}'", "\"{\\\"a\\\": [1, null]}\""), ("INT INVISIBLE", "7", "7"),
        ("POINT", "POINT(1, 2)", """{"x":1,"y":2,"wkb":"AQEAAAAAAAAAAADwPwAAAAAAAABA","srid":null}"""),
        ("GEOMETRY", "ST_GeomFromText('POINT(1 2)', 3857)", """{"wkb":"AQEAAAAAAAAAAADwPwAAAAAAAABA","srid":3857}"""),
        ("INT", "NULL", "null"), ("ENUM('a', 'b') CHARSET binary", "'b'", "\"b\""),
        ("CHAR(5) CHARSET utf32", "'a  '", "\"a\""), ("CHAR(5) CHARSET cp1250", "X'8120'", "\"\\u0081\""),
    ];

    [Theory]
    [InlineData("FULL")]
    [InlineData("DEFAULT")]
    public async Task All_types_are_the_same_in_a_snapshot_and_in_the_log(string metadata)
    {
        string All(Func<int, string> part) => string.Join(',', Columns.Select((_, at) => part(at)));
        string insert = $"SET sql_mode = '', time_zone = '-07:00'; REPLACE v.t (id, {All(at => $"c{at}")}) "
            + $"VALUES (1, {All(at => Columns[at].Sql)})";
        await fixture.Server.ExecuteAsync(
            $"SET GLOBAL binlog_row_metadata = {metadata}; DROP DATABASE IF EXISTS v; CREATE DATABASE v;"
            + $"CREATE TABLE v.t (id INT PRIMARY KEY, {All(at => $"c{at} {Columns[at].Type}")});"
            + insert);
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(fixture.Server)}tables: [v.t]\n{AcceptZeroDates}");
        await rig.StoryAsync(1);

        await fixture.Server.ExecuteAsync($"DELETE FROM v.t; {insert}");

        await rig.StoryAsync(3);
        Assert.Equal(
            [ChangeKind.Snapshot, ChangeKind.Delete, ChangeKind.Insert], rig.Consumer.Changes.Select(one => one.Kind));
        Assert.All(rig.Consumer.Changes, change => Assert.Equal(
            $"{{\"id\":1,{All(at => $"\"c{at}\":{Columns[at].Json}")}}}",
            Encoding.UTF8.GetString(OutputBuffer.Once(json => ValueJson.WriteRow(json, change.Row)))));
        ChangeRow row = rig.Consumer.Changes[2].After!;
        Assert.Equal((true, 20.5m, null), (row.Get<bool>("C1"), row.Get<decimal>("c10"), row.Get<int?>("c38")));
    }

    [Fact]
    public async Task A_snapshot_finds_its_way_through_every_kind_of_key()
    {
        (string Type, string Value)[] keys =
        [
            ("VARCHAR(9) CHARSET latin1", "CONCAT(ELT(n % 3 + 1, 'a', 'B', 'é'''), n)"),
                ("VARBINARY(9)", "CHAR(255 - n, 0)"),
            ("ENUM('z', 'a', 'm')", "n % 3 + 1"), ("BIGINT UNSIGNED", "~n"),
                ("DECIMAL(30,20)", "1 + n * 0.00000000000000000001"),
            ("FLOAT", "n DIV 5 / 7"), ("DATETIME(3)", "'2020-01-01' + INTERVAL n * 1000 MICROSECOND"), ("BIT(9)", "n"),
            ("TIMESTAMP", "FROM_UNIXTIME(n + 99999)"), ("TIME", "SEC_TO_TIME(n - 99)"),
            TestServers.IsMariaDb ? ("UUID", "UUID()") : ("YEAR", "n + 1901"),
        ];
        await fixture.Server.ExecuteAsync(
            "CREATE DATABASE k; CREATE TABLE k.`n` (n INT PRIMARY KEY); INSERT k.n VALUES "
            + string.Join(',', Enumerable.Range(0, 200).Select(n => $"({n})")) + string.Concat(keys.Select((key, at) =>
                $"; CREATE TABLE k.`t``{at}` (k {key.Type} NOT NULL, n INT NOT NULL, UNIQUE (k, n));"
                + $"INSERT k.`t``{at}` SELECT {key.Value}, n FROM k.n")));

        // The index has these rows in another order than their values, and in several partitions.
        await fixture.Server.ExecuteAsync("""
            CREATE TABLE k.u (k VARCHAR(20), n INT, PRIMARY KEY (k(2), n DESC)) PARTITION BY HASH (n) PARTITIONS 3
            SELECT CONCAT(n % 2, '-', n * 37 % 101) AS k, n FROM k.n
            """);

        await using Rig rig = await Rig.StartAsync($"{Rig.Source(fixture.Server)}tables: ['K.*', '!k.n']");

        await rig.LiveAsync();
        Assert.Equal(
            keys.Select((_, at) => $"t`{at} 200 200").Append("u 200 200").Order(StringComparer.Ordinal),
            rig.Consumer.Changes.GroupBy(one => one.Table.Name, one => one.After!["n"])
                .Select(table => $"{table.Key} {table.Count()} {table.Distinct().Count()}"));
    }

    [Theory]
    [InlineData("DATE", "'2020-02-30', '2020-02-31', '2020-03-01'")]
    [InlineData("DATETIME", "'0000-00-00', '2020-00-00', '2020-04-31'")]
    [InlineData($"CHAR(9) COLLATE {TestServers.NoPadCollation}", @"'a\t', 'a', 'b'")]
    [InlineData("VARCHAR(9) COLLATE cp932_bin", "X'ED40', X'EE40', X'FA5C'")]
    [InlineData("VARCHAR(9) COLLATE cp1250_bin", "'a', X'81', X'83'")]
    public async Task A_snapshot_passes_keys_that_are_hard_to_compare(string type, string values)
    {
        await fixture.Server.ExecuteAsync(
            "SET sql_mode = 'ALLOW_INVALID_DATES'; DROP DATABASE IF EXISTS odd; CREATE DATABASE odd;"
            + $"CREATE TABLE odd.t (k {type}, n INT, PRIMARY KEY (k, n)); INSERT odd.t VALUES "
            + string.Join(',', Enumerable.Range(0, 300).Select(n => $"({values.Split(',')[n % 3]}, {n})")));

        await using Rig rig = await Rig.StartAsync($"{Rig.Source(fixture.Server)}tables: [odd.t]\n{AcceptZeroDates}");

        await rig.LiveAsync();
        Assert.Equal(Enumerable.Range(0, 300), rig.Consumer.Changes.Select(one => one.After!.Get<int>("n")).Order());
    }

    [Fact]
    public async Task The_check_warns_of_each_table_whose_snapshot_is_one_query()
    {
        await fixture.Server.ExecuteAsync(
            "CREATE DATABASE whole; USE whole; CREATE TABLE a (n INT PRIMARY KEY); CREATE TABLE b (n INT);"
            + $"CREATE TABLE c (k CHAR(9) COLLATE {TestServers.NoPadCollation} PRIMARY KEY)");
        await using Rig rig = await Rig.StartAsync(null);
        var feed = FeedDefinition.Parse(
            $"name: f\n{Rig.Source(fixture.Server)}tables: [whole.*]\nsink: {{ type: memory }}");
        var context = new SourceContext(feed.Resolve(Environment.GetEnvironmentVariable), rig.Etcd, RealTime.Clock)
        {
            ServerId = 1,
            IsVisitor = true,
        };

        ImmutableArray<Finding> found = await context.Open().CheckAsync(CancellationToken.None);

        string[] unpadded = TestServers.IsMariaDb ? ["whole.c has a CHAR with a NO PAD collation in its key"] : [];
        Assert.Equal(
            ["whole.b has no primary key", .. unpadded],
            found.Where(one => one is { Code: "AO-CAP-8204", IsWarning: true })
                .Select(one => one.Reason.Split(", so its snapshot is one query")[0]).Order(StringComparer.Ordinal));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_snapshot_reads_no_row_more_than_twice_whatever_the_index()
    {
        const int Rows = 9_000;
        (string Type, string Value, string Key)[] keys =
        [
            ("ENUM('z', 'a', 'm')", "n % 3 + 1", "k, n"), ("ENUM('z', 'a', 'm')", "n % 3 + 1", "k DESC, n"),
            ("SET('a', 'b', 'c', 'd')", "n % 13", "k, n"), ("INT", "n % 3", "k, n DESC"),
            ($"SET({string.Join(',', "abcdefghijklmnopqrst".Select(one => $"'{one}'"))})", "n % 7 * 99999", "k, n"),
            ("VARCHAR(300)", "CONCAT(n * 7919 % 9001, 'x')", "k(9)"),
            ("TEXT", "CONCAT(n DIV 3, '....', -n)", "k(4), n"),
        ];
        await fixture.Server.ExecuteAsync(
            "CREATE DATABASE o; CREATE TABLE o.n (n INT PRIMARY KEY); INSERT o.n VALUES "
            + string.Join(',', Enumerable.Range(0, Rows).Select(n => $"({n})")) + string.Concat(keys.Select((key, at) =>
                $"; CREATE TABLE o.t{at} (k {key.Type}, n INT, PRIMARY KEY ({key.Key}));"
                + $"INSERT o.t{at} SELECT {key.Value}, n FROM o.n; ANALYZE TABLE o.t{at}")));
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(fixture.Server)}tables: [o.t*]\nsnapshot: none");
        await rig.LiveAsync();

        foreach ((int at, (string type, _, string key)) in keys.Index())
        {
            long before = await ReadAsync();
            await rig.Feeds.SnapshotAsync(Rig.Feed, [$"o.t{at}"]);
            await rig.UntilAsync(_ => rig.Consumer.Changes.Length >= (at + 1) * Rows);
            bool isTwice = key.Contains('(', StringComparison.Ordinal) || type.Length > 50;
            double reads = (await ReadAsync() - before) / (double)Rows;

            // The counters include the feed's polls of the data dictionary, whose number depends on the time taken.
            Assert.True(reads < (isTwice ? 2.5 : 1.5), $"{type} ({key}): each row was read {reads} times.");
        }

        Assert.Equal(
            keys.Length * Rows, rig.Consumer.Changes.DistinctBy(one => (one.Table.Name, one.After![1])).Count());

        async Task<long> ReadAsync() => (await fixture.Server.QueryAsync(
            "SHOW GLOBAL STATUS WHERE Variable_name RLIKE '^Handler_read_(next|prev|rnd)$'"))
            .Sum(row => long.Parse(row[1]!, CultureInfo.InvariantCulture));
    }

#if MYSQL
    [Fact]
    public async Task A_generated_key_that_the_server_hides_is_used()
    {
        await fixture.Server.ExecuteAsync("""
            SET GLOBAL show_gipk_in_create_table_and_information_schema = OFF;
            SET sql_generate_invisible_primary_key = ON;
            CREATE DATABASE h; CREATE TABLE h.t (a INT); INSERT h.t VALUES (7)
            """);

        await using Rig rig = await Rig.StartAsync($"{Rig.Source(fixture.Server)}tables: [h.t]");

        await rig.LiveAsync();
        Assert.Equal(["Snapshot t 1,7"], rig.Consumer.Story);
    }
#endif
}
