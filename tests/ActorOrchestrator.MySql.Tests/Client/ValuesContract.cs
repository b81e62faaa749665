using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Tests.Support;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: rows arrive as the server has them. Method: compare the log with the server's SELECT.</summary>
public sealed class ValuesContract(BinlogServer fixture) : BinlogRig(fixture)
{
    /// <summary>A type and three values.</summary>
    private static readonly string[][] Columns = [.. """
        YEAR|0|1901|2155
        TINYINT|-128|127|0
        TINYINT UNSIGNED|255|128|0
        BIT(1)|0|1|1
        SMALLINT|-32768|32767|-1
        SMALLINT UNSIGNED|65535|1|0
        MEDIUMINT|-8388608|8388607|-1
        MEDIUMINT UNSIGNED|16777215|1|0
        FLOAT|-1.5|1e10|3.4e38
        DOUBLE|1.7976931348623157e308|-1.25e-15|1e15
        DOUBLE|1e-16|1234567890123456.5|123456789012345678
        DECIMAL(65,30)|CONCAT('-', REPEAT('12345', 7), '.', REPEAT('98765', 6))|0|1e-30
        DECIMAL(9,9)|-0.5|0.999999999|0
        DECIMAL(18,0)|1000000000|-1|0
        INT|-2147483648|2147483647|-1
        INT UNSIGNED|4000000000|1|0
        BIGINT|-9223372036854775808|9223372036854775807|-1
        BIGINT UNSIGNED|18446744073709551615|1|0
        BIT(13)|8191|256|0
        BIT(64)|18446744073709551615|256|0
        DATE|'0000-00-00'|'9999-12-31'|'2024-00-10'
        TIME|'-838:59:59'|'838:59:59'|'00:00:00'
        TIME(1)|'-00:00:00.1'|'-01:02:03.9'|'100:00:00.5'
        TIME(4)|'-00:00:01.0001'|'-01:00:00'|'23:59:59.9999'
        TIME(6)|'-00:00:00.000001'|'-838:59:58.999999'|'01:02:03.456789'
        DATETIME|'0000-00-00'|'9999-12-31 23:59:59'|'1000-01-01'
        DATETIME(3)|'2024-02-29 01:02:03.004'|'0000-00-00'|'2024-01-01'
        DATETIME(6)|'9999-12-31 23:59:59.999999'|'2024-01-01 00:00:00.000001'|'0001-01-01'
        TIMESTAMP|'0000-00-00'|'1970-01-01 05:00:01'|'2038-01-19 08:14:07'
        TIMESTAMP(5)|'0000-00-00'|'2024-03-01 01:02:03.00001'|'2024-01-01'
        GEOMETRY|POINT(1, 2)|ST_GeomFromText('LINESTRING(0 0,1 1)')|POINT(0, 0)
        ENUM('a','ü') CHARSET latin1|'a'|'ü'|'other'
        SET('a','b','c','d','e','f','g','h','i')|''|'a,i'|'b'
        CHAR(5)|'a  '|''|'😀'
        CHAR(255)|REPEAT('😀', 255)|' a'|''
        CHAR(4) CHARSET utf16|'a '|'😀'|'Ġ'
        VARCHAR(255) CHARSET latin1|'€ü '|REPEAT('x', 255)|''
        VARCHAR(64)|REPEAT('😀', 64)|'a\0''\\'|''
        BINARY(4)|X'6100'|''|X'20202020'
        VARBINARY(300)|X'00FF00'|''|REPEAT('x', 300)
        JSON|'{"a": [1, 2.5, null], "bb": "ü"}'|'null'|'[]'
        TINYTEXT CHARSET gbk|'中文'|''|'a'
        TEXT|REPEAT('ü', 1000)|''|'a'
        MEDIUMBLOB|REPEAT(X'FF00', 40000)|''|X'00'
        LONGTEXT|'a'|''|'\n'
        """.Split('\n').Select(line => line.Split('|'))];

    public static TheoryData<string, bool, bool> Settings => TestServers.IsMariaDb
        ? new() { { "FULL", false, false }, { "MINIMAL", true, false }, { "NO_LOG", false, false },
            { "NO_LOG", true, true } }
        : new() { { "FULL", false, false }, { "MINIMAL", false, false }, { "MINIMAL", true, false } };

    [Theory]
    [MemberData(nameof(Settings))]
    public async Task Every_type_reads_as_select_shows_it(string metadata, bool isCompressed, bool hasOldTimes)
    {
        string Each(Func<string[], int, string> text) => string.Join(", ", Columns.Select(text));
        string Times(bool areOld) => ByFlavor($"SET GLOBAL mysql56_temporal_format = {!areOld};", "");
        await RunAsync($"""
            SET GLOBAL binlog_row_metadata = {metadata}, GLOBAL {Compression} = {isCompressed}; {Times(hasOldTimes)}
            CREATE TABLE a ({Each((column, at) => $"c{at} {column[0]} NULL")}); {Times(false)}
            """);
        ColumnHint[]? hints = metadata is "NO_LOG" ? await HintsAsync() : null;
        string[] before = [];

        foreach (string sql in (string[])
        [
            $"INSERT a VALUES ({Each((column, _) => column[1])})",
            $"UPDATE a SET {Each((column, at) => $"c{at} = {column[2]}")}",
            $"UPDATE a SET {Each((_, at) => $"c{at} = NULL")}",
            $"UPDATE a SET {Each((column, at) => $"c{at} = {column[3]}")}",
            "DELETE FROM a",
        ])
        {
            List<BinlogEvent> log = await LogOfAsync($"SET sql_mode = '', time_zone = '+05:00'; {sql}");

            string select = $"SELECT {Each((column, at) => $"CAST({Shown(column[0], $"c{at}")} AS CHAR)")} FROM d.a";
            string[] after = [.. (await Server.QueryAsync($"SET time_zone = '+00:00'; {select}"))
                .SelectMany(values => values).Select(value => value ?? "NULL")];
            var row = Assert.Single(log.Images(hints));
            Assert.Equal(before, row.Before.Select(value => value.ToString()));
            Assert.Equal(after, row.After.Select(value => value.ToString()));
            RowsEvent rows = log.OfType<RowsEvent>().Single();
            Assert.Equal(isCompressed, rows.Images.IsCompressed || rows.Position == log[^1].Position);
            Assert.Equal(hasOldTimes, rows.Table.Columns.Any(column => column.Type == BinlogType.OldTime));
            before = after;
        }
    }

    [Fact]
    public async Task Typed_getters_give_the_value_or_refuse()
    {
        List<BinlogEvent> log = await LogOfAsync("""
            SET sql_mode = '', time_zone = '+01:00';
            CREATE TABLE a (a BIGINT UNSIGNED, b DECIMAL(40,30), c DECIMAL(40,30), d TIMESTAMP(3), e DATE, f TIME(1));
            INSERT a VALUES (~0, -1.5, 1e-30, '2024-02-29 01:02:03.004', '0000-00-00', '-100:00:00.5')
            """);

        BinlogValue[] row = log.Images().Single().After;
        Assert.Equal((ulong.MaxValue, -1.5m), (row[0].GetUInt64(), row[1].GetDecimal()));
        Assert.Equal("2024-02-29T00:02:03.0040000Z", row[3].GetDateTime().ToString("O"));
        Assert.Equal(TimeSpan.FromSeconds(-360_000.5), row[5].GetTimeSpan());
        Assert.Throws<OverflowException>(() => row[0].GetInt64());
        Assert.Throws<OverflowException>(() => row[2].GetDecimal());
        Assert.Throws<InvalidCastException>(() => row[4].GetDateTime());
        Assert.Throws<InvalidCastException>(() => row[1].GetDouble());
    }

    [Fact]
    public async Task Full_metadata_describes_the_table()
    {
        List<BinlogEvent> log = await LogOfAsync("""
            CREATE TABLE a (ä INT, b TEXT, e ENUM('x','ü') CHARSET latin1, s SET('ö'), p POINT, PRIMARY KEY (b(3), ä));
            INSERT a (ä, b) VALUES (1, 'b')
            """);

        TableMap table = log.OfType<RowsEvent>().Single().Table;
        Assert.Equal(["ä", "b", "e", "s", "p"], table.Columns.Select(column => column.Name));
        Assert.Equal([(1, 3), (0, 0)], table.PrimaryKey.Zip(table.PrimaryKeyPrefixes));
        Assert.Equal(["x", "ü", "ö"], table.Columns.SelectMany(column => column.Elements));
        Assert.Equal([false, false, true, true, true], table.Columns.Select(column => column.IsNullable));
        Assert.Equal(("d.a", 1), (table.ToString(), table.Columns[4].GeometryType));
    }

    [Fact]
    public async Task A_minimal_image_tells_absent_from_null()
    {
        await RunAsync("CREATE TABLE a (id INT PRIMARY KEY DEFAULT 7, b INT, c INT); INSERT a VALUES (1, 2, 3)");

        List<BinlogEvent> log =
            await LogOfAsync("SET binlog_row_image = MINIMAL; UPDATE a SET c = NULL; INSERT a VALUES ()");

        Assert.Equal("[ 1,-,->-,-,NULL ] [ >-,-,- ]", log.Story().Replace("(absent)", "-", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_row_of_20_megabytes_arrives_whole_unless_the_limit_is_lower(bool isCompressed)
    {
        await RunAsync($"CREATE TABLE a (b LONGBLOB); SET GLOBAL {Compression} = {isCompressed}");
        var start = await EndAsync();
        await RunAsync("INSERT a VALUES (REPEAT('1234567', 3000000)); FLUSH BINARY LOGS");
        async Task<string> HashAsync(BinlogOptions options) => Convert.ToHexStringLower(System.Security.Cryptography
            .SHA256.HashData((await ReadAsync(start, options)).Images().Single().After[0].GetBytes().Span));

        Assert.Equal(await Server.ScalarAsync("SELECT SHA2(b, 256) FROM d.a"), await HashAsync(Options()));
        await FailsAsync(BinlogErrorKind.TooLarge, "limit", HashAsync(Options() with { EventBytesMax = 20_000_000 }));
    }

    [Fact]
    public async Task Each_character_decodes_as_the_server_converts_it_and_is_reversible_only_if_the_server_agrees()
    {
        await RunAsync($"""
            SET sql_log_bin = 0; CREATE TABLE a (b VARBINARY(4)); INSERT a SELECT CHAR(n) FROM {Numbers} x;
            INSERT a SELECT CHAR(x.n, y.n) FROM {Numbers} x, {Numbers} y WHERE x.n > 128 AND y.n > 63;
            INSERT a SELECT CONCAT(X'8F', b) FROM a WHERE b >= X'A1A1' AND LENGTH(b) = 2 AND RIGHT(b, 1) >= X'A1';
            INSERT a SELECT CHAR(129, x.n, y.n, 55) FROM {Numbers} x, {Numbers} y WHERE x.n BETWEEN 48 AND 57
            """);
        List<string> wrong = [];

        foreach (string?[] known in await Server.QueryAsync("SHOW CHARSET WHERE Charset NOT RLIKE '^(u[tc]|bin)'"))
        {
            CharacterSet set = CharacterSet.FromName(known[0])!;
            IReadOnlyList<string?[]> rows = await Server.QueryAsync($"""
                SELECT b, c, HEX(CONVERT(c USING {set})) FROM (
                    SELECT b, CONVERT(CONVERT(b USING {set}) USING utf8mb4) c FROM d.a WHERE LENGTH(b) <= {known[3]}
                    AND CHAR_LENGTH(CONVERT(b USING {set})) = 1 AND HEX(CONVERT(b USING {set})) = HEX(b)) x
                """);
            Assert.True(rows.Count > 100);
            foreach ((string code, string? converted, string? back) in rows.Select(row => (row[0]!, row[1], row[2])))
            {
                set.TryDecode(Convert.FromHexString(code), out string? text);
                bool isConverted = code is "3F" || converted is not (null or "" or "?" or "\ufffd");
                if (isConverted && !string.Equals(text, converted, StringComparison.Ordinal))
                {
                    wrong.Add($"{set} {code}: {(int?)text?[0]:x4}, not {(int)converted![0]:x4}");
                }
                else if (text is not null && set.IsReversible(text) && !code.Equals(back, StringComparison.Ordinal))
                {
                    wrong.Add($"{set} {code} comes back as {back}");
                }
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong.Take(100)));
    }

    private async Task<ColumnHint[]> HintsAsync() =>
    [
        .. (await Server.QueryAsync("""
            SELECT COLUMN_TYPE LIKE '%unsigned', IFNULL(COLLATION_NAME, 'binary'), DATETIME_PRECISION
            FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = 'd' AND TABLE_NAME = 'a' ORDER BY ORDINAL_POSITION
            """)).Select(row => new ColumnHint(row[0] is "1", CharacterSet.FromName(row[1]), row[2]?[0] - '0')),
    ];

    private static string Shown(string type, string name) => type.Split('(')[0] switch
    {
        "BIT" or "ENUM" or "SET" => $"CAST({name} AS UNSIGNED)",
        "GEOMETRY" or "BINARY" or "VARBINARY" or "MEDIUMBLOB" => $"HEX({name})",
        _ => name,
    };
}
