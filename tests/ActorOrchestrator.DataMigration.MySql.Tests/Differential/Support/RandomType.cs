namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

/// <summary>A column type, and the SQL that makes one of its values from the number <c>#</c>.</summary>
internal sealed record RandomType(string Sql, string Template)
{
    private const string OddTexts = @"'', ' ', 'a ', 'NULL', '\\N', 'x\ty\nz\r', 'é''\\', '007', '1e3', 'a\0b'";

    public static RandomType Number { get; } = new("INT", "#");

    /// <summary>The texts have values that only their collation takes for equal.</summary>
    public static ImmutableArray<RandomType> Keys { get; } =
    [
        Number, Number, Number, new("BIGINT", "# - 50"),
        new("BIGINT UNSIGNED", "CAST(9223372036854775790 AS UNSIGNED) + #"),
        new("VARCHAR(20) COLLATE utf8mb4_general_ci", "CONCAT(ELT(1 + # % 3, 'k', 'K', 'k_'), # DIV 2)"),
        new("VARCHAR(20) COLLATE utf8mb4_unicode_ci", "CONCAT(ELT(1 + # % 5, 'ss', 'ß', 'e', 'É', 'z'), # DIV 3)"),
        new("VARCHAR(20) CHARSET latin1", "CONCAT(ELT(1 + # % 3, 'y', 'ü', 'Z'), # DIV 2)"),
        new("BINARY(4)", "UNHEX(HEX(#))"), new("DECIMAL(12,2)", "# / 4"),
        new("DATETIME", "'2024-01-01' + INTERVAL # HOUR"),
    ];

    public static ImmutableArray<RandomType> Values { get; } =
    [
        Number, new("BIGINT UNSIGNED", "18446744073709551615 - #"), new("DECIMAL(30,10)", "-# / 7"),
        new("DOUBLE", "# / 7e0"), new("FLOAT", "# / 3e0"), new("FLOAT(12,2)", "# / 3"),
        new("VARCHAR(30)", $"ELT(1 + # % 12, {OddTexts}, '😀')"),
        new("CHAR(9) CHARSET latin1", $"ELT(1 + # % 11, {OddTexts})"),
        new("TEXT CHARSET utf8", $"ELT(1 + # % 11, {OddTexts})"), new("BLOB", "UNHEX(SHA2(#, 256))"),
        new("ENUM('2','0','1','')", "1 + # % 4"), new("SET('4','1','x')", "# % 8"), new("BIT(9)", "# % 512"),
        new("YEAR", "IF(# % 5, 1990 + # % 40, 0)"), new("TIME(3)", "SEC_TO_TIME(# % 999 / 8 - 60)"),
        new("DATE", "ELT(1 + # % 4, '0000-00-00', '2020-02-00', '2021-03-04')"),
        new("TIMESTAMP(6) NULL", "FROM_UNIXTIME(1700000000 + # / 8)"), new("JSON", "JSON_ARRAY(#, NULL)"),
        new("INT(6) ZEROFILL", "#"),
    ];

    public string Of(string number) => Template.Replace("#", $"({number})", StringComparison.Ordinal);
}
