namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>A table with all common types, with a low and a high value of each.</summary>
internal static class CommonTypes
{
    private static readonly (string Type, string Low, string High)[] Columns =
    [
        ("TINYINT", "-128", "127"), ("TINYINT UNSIGNED", "0", "255"), ("BOOL", "-3", "2"),
        ("SMALLINT", "-32768", "32767"), ("SMALLINT UNSIGNED", "0", "65535"),
        ("MEDIUMINT", "-8388608", "8388607"), ("MEDIUMINT UNSIGNED", "0", "16777215"),
        ("INT", "-2147483648", "2147483647"), ("INT UNSIGNED", "0", "4000000000"), ("INT(5) ZEROFILL", "0", "42"),
        ("BIGINT", "-9223372036854775808", "9223372036854775807"), ("BIGINT UNSIGNED", "0", "18446744073709551615"),
        ("DECIMAL(65,30)", "-0.000000000000000000000000000001", $"{new string('9', 35)}.{new string('8', 30)}"),
        ("DECIMAL(8,2) ZEROFILL", "0.5", "100"), ("DECIMAL(4)", "0", "-1000"),
        ("FLOAT", "1.2345678", "16777215"), ("FLOAT", "1.17549435e-38", "3.402823466e38"),
        ("FLOAT(7,3)", "-1.1", "9999.999"), ("DOUBLE", "0.30000000000000004", "1.7976931348623157e308"),
        ("BIT(1)", "0", "1"), ("BIT(64)", "256", "18446744073709551615"), ("YEAR", "0", "2155"),
        ("DATE", "'0000-00-00'", "'9999-12-31'"), ("DATETIME", "'2020-00-00'", "'2024-02-29 23:59:59'"),
        ("DATETIME(6)", "'1000-01-01'", "'9999-12-31 23:59:59.999999'"),
        ("TIMESTAMP(3)", "'0000-00-00'", "'2038-01-19 03:14:07.120'"),
        ("TIME", "'-838:59:59'", "'838:59:59'"), ("TIME(4)", "'-00:00:00.0001'", "'10:11:12.5'"),
        ("CHAR(100)", "''", "' a😀  '"), ("VARCHAR(300)", "'null'", @"'''""\\\0\n\t😀 '"),
        ("VARCHAR(9) CHARSET latin1", "x'81'", "'€ä'"), ("VARCHAR(9) CHARSET gbk", "''", "'数据'"),
        ("CHAR(9) CHARSET utf16", "'a '", "'😀'"), ("TINYTEXT CHARSET cp1251", "''", "'данные'"),
        ("TEXT", "''", "REPEAT('é', 300)"), ("LONGTEXT", "' '", """'{"$b64":"AA=="}'"""),
        ("BINARY(4)", "''", "x'612000'"), ("VARBINARY(9)", "'text '", "x'ff0000'"),
        ("BLOB", "''", "x'005c27fe'"), ("MEDIUMBLOB", "'ä'", "REPEAT(x'80', 300)"),
        ("ENUM('2','1','it''s','why!')", "'1'", "'why!'"), ("ENUM('a','ü') CHARSET latin1", "'a'", "'ü'"),
        ($"SET('{string.Join("','", Enumerable.Range(0, 64).Select(at => $"e{at}"))}')", "''", "'e0,e63'"),
        ("JSON", "'null'", """'{"a": [1, 2.5, 1.0, true, "é\\n"], "bb": 18446744073709551615}'"""),
        ("POINT", "POINT(0, 0)", "POINT(1.5, -2)"),
        ("GEOMETRY", "POINT(1, 1)", "ST_GeomFromText('LINESTRING(0 0, 1 1)')"),
    ];

    public static string Create =>
        $"CREATE TABLE t (id INT PRIMARY KEY, {Each((column, at) => $"c{at} {column.Type} NULL")})";

    /// <summary>Shows every bit: FLOAT as DOUBLE, and all that could hide bytes in hexadecimal.</summary>
    public static string Select => "SELECT id, " + Each((column, at) =>
    {
        string value = column.Type.StartsWith("FLOAT", StringComparison.Ordinal) ? $"c{at} + 0e0" : $"c{at}";
        return $"CONCAT('c{at}=', IFNULL(HEX(CAST({value} AS BINARY)), 'NULL'))";
    }) + " FROM t ORDER BY id";

    /// <summary>Three rows: low values, high values, and NULLs.</summary>
    public static string Insert(int id) => $"SET sql_mode = ''; INSERT INTO t VALUES ({id}, "
        + $"{Each((column, _) => column.Low)}), ({id + 1}, {Each((column, _) => column.High)}); "
        + $"INSERT INTO t (id) VALUES ({id + 2})";

    /// <summary>Copies rows, then inserts, updates, deletes and alters, and compares after each phase.</summary>
    public static async Task MoveAsync(Subtask subtask)
    {
        await subtask.WriteAsync(Insert(1));
        await subtask.AssertEqualAsync(Select);
        await subtask.WriteAsync($"""
            {Insert(4)}; {Insert(7)};
            UPDATE t SET {Each((column, at) => $"c{at} = {column.High}")} WHERE id = 1;
            UPDATE t SET {Each((column, at) => $"c{at} = {column.Low}")} WHERE id = 2;
            DELETE FROM t WHERE id = 7;
            ALTER TABLE t ADD COLUMN added INT UNSIGNED DEFAULT 7 AFTER id;
            UPDATE t SET id = 80, added = 4000000000 WHERE id = 8
            """);
        await subtask.AssertEqualAsync(Select.Replace("SELECT id,", "SELECT id, added,", StringComparison.Ordinal));
    }

    private static string Each(Func<(string Type, string Low, string High), int, string> text) =>
        string.Join(", ", Columns.Select(text));
}
