namespace ActorOrchestrator.DataMigration.MySql.Tests.Reading;

/// <summary>Tables whose keys sort, compare or print in an unusual way. Each has the column <c>id</c>, which numbers
/// its rows from 0, and each value of <c>k</c> twice.</summary>
internal static class OddKeys
{
    /// <summary>A second unique index that comes first by name, and that no query may force.</summary>
    public const string AddHiddenIndex = "ALTER TABLE hidden ADD UNIQUE a (id) /*!80000 INVISIBLE */ /*M! IGNORED */";

    private const string Numbers = "-1|0|9|10";
    private const string Letters = "ENUM('z','m','2','1')";
    private const string Long = "CONCAT(REPEAT('x',1500),'c')|CONCAT(REPEAT('x',1500),'a')|'y'|"
        + "CONCAT(REPEAT('x',1500),'b')";

    private static readonly string LargeSet = $"SET('e{string.Join("','e", Enumerable.Range(0, 64))}')";

    public static ImmutableArray<OddKey> All { get; } =
    [
        new("signed", "BIGINT", "-9223372036854775808|-1|9223372036854775806|9223372036854775807"),
        new("unsigned", "BIGINT UNSIGNED", "9|9223372036854775808|18446744073709551614|18446744073709551615"),
        new("zerofill", "INT(5) ZEROFILL", "0|9|10"),
        new("decimal", "DECIMAL(40,30)", "-1|1.000000000000000000000000000001|1.000000000000000000000000000002"),
        new("float", "FLOAT", "-1e-30|0.1|1.0000001|1.0000002|3e30"),
        new("float_rounded", "FLOAT(7,3)", "-1.1|0.1|0.101|9999.999"),
        new("double", "DOUBLE", "-1.2345678901234567e-300|0.3|0.30000000000000004|1.7976931348623157e308"),
        new("bit", "BIT(64)", "0|49|300|9223372036854775808|18446744073709551615"),
        new("year", "YEAR", "0|1901|2000|2155"),
        new("date", "DATE", "'0000-00-00'|'2020-00-00'|'2020-02-30'|'2020-02-31'|'2020-03-01'"),
        new("time", "TIME(3)", "'-100:00:00'|'-00:00:00.001'|'20:00:00'|'100:00:00'"),
        new("datetime", "DATETIME(6)", "'0000-00-00'|'2020-01-01'|'2020-01-01 00:00:00.000001'"),
        new("timestamp", "TIMESTAMP(1) DEFAULT 0", "0|'2020-11-01 05:30:00'|'2020-11-01 06:30:00.1'"),
        new("enum", Letters, "0|1|2|3|4"),
        new("enum_last", Letters, "0|1|2|3|4", "PRIMARY KEY (n, k)"),
        new("enum_descending", Letters, "0|1|2|4", "PRIMARY KEY (k DESC, n)"),
        new("enum_empty", "ENUM('b','','a,c')", "1|2|3"),
        new("set", "SET('z','m','a')", "0|1|3|4|7"),
        new("set_large", LargeSet, "''|'e1'|'e62'|'e0,e62'|'e63'|'e0,e63'"),
        new("binary", "BINARY(3)", "''|X'0001'|X'20'|X'FF'"),
        new("varbinary", "VARBINARY(9)", "''|X'00'|X'0000'|X'20'|X'FF'"),
        new("padded", "VARCHAR(9) COLLATE utf8mb4_general_ci", @"''|'a\t'|'a '|'B'|'c,''%41\\+'|'😀'"),
        new("nopad", $"VARCHAR(9) COLLATE {TestServers.NoPadCollation}", @"'a'|'a\t'|'a '|'b'"),
        new("nopad_char", $"CHAR(9) COLLATE {TestServers.NoPadCollation}", @"'a\t'|'a'|'b'"),
        new("czech", "VARCHAR(9) COLLATE utf8mb4_czech_ci", "'ch'|'d'|'č'|'H'|'i'"),
        new("latin1", "VARCHAR(9) COLLATE latin1_german2_ci", "'ä'|'ad'|'af'|'_'|X'81'"),
        new("cp932", "VARCHAR(9) COLLATE cp932_bin", "X'ED40'|X'EE40'|X'FA5C'"),
        new("utf16", "CHAR(9) COLLATE utf16_bin", "''|'a'|'😀'|'ｚ'"),
        new("long", "VARCHAR(2000) CHARSET latin1", Long),
        new("long_mixed", "VARCHAR(2000) CHARSET latin1", Long, "PRIMARY KEY (n DESC, k)"),
        new("long_memory", "VARCHAR(2000) CHARSET latin1", Long, Options: "ENGINE = MEMORY"),
        new("descending", "INT", Numbers, "PRIMARY KEY (k DESC, n DESC)"),
        new("mixed", "INT", Numbers, "PRIMARY KEY (k, n DESC)"),
        new("three", "INT", Numbers, "PRIMARY KEY (n, k, id)"),
        new("prefix", "TEXT", "'abz'|'aba'|'ab'|'b'|'abm'", "PRIMARY KEY (k(2), id)"),
        new("prefix_long", "BLOB", Long, "PRIMARY KEY (k(2), id)"),
        new("unique", "INT", Numbers, "UNIQUE z (k, n), UNIQUE a (id)"),
        new("unique_prefix", "TEXT", "'abz'|'b'|'a'", "UNIQUE (k(2), n)"),
        new("hash", "INT", Numbers, "UNIQUE (k, n) USING HASH"),
        new("primary_hash", "INT", Numbers, "PRIMARY KEY (k, n) USING HASH"),
        new("memory", "INT", Numbers, Options: "ENGINE = MEMORY"),
        new("partitioned", "INT", Numbers, Options: "PARTITION BY HASH (k) PARTITIONS 3"),
        new("keyless", "INT", Numbers, "KEY (k)"),
        new("hidden", "INT", Numbers, "UNIQUE z (k, n)"),
#if !MYSQL
        new("hash_long", "TEXT", Long, "UNIQUE (k, n)"),
        new("uuid", "UUID", "'00000002-0000-1000-8000-000000000001'|'00000001-0000-1000-8000-000000000002'|"
            + "'ffffffff-0000-4000-8000-000000000000'|'00000003-0000-7000-8000-000000000000'"),
        new("inet4", "INET4", "'9.0.0.0'|'10.0.0.0'|'255.0.0.1'"),
        new("inet6", "INET6", "'::'|'::ffff:1.2.3.4'|'9::'|'10::'"),
#endif
    ];
}

/// <summary>One such table. Its values are SQL, separated by bars.</summary>
internal sealed record OddKey(
    string Name, string Type, string Values, string Key = "PRIMARY KEY (k, n)", string Options = "")
{
    public int Rows => 2 * Values.Split('|').Length;

    public string Sql => $"CREATE TABLE `{Name}` (id INT NOT NULL, n INT NOT NULL, k {Type} NOT NULL, v INT, {Key}) "
        + $"{Options}; INSERT `{Name}` VALUES "
        + string.Join(',', Enumerable.Range(0, Rows).Select(id => $"({id}, {id % 2}, {Values.Split('|')[id / 2]}, 0)"));
}
