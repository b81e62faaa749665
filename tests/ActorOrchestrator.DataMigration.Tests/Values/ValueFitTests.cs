namespace ActorOrchestrator.DataMigration.Tests.Values;

/// <summary>
/// Goal: a value in a column is what a database in strict mode would have there, and equal values have one form.
/// Method: tables of types and what they make of values; <c>'</c> stands for <c>"</c>, and <c>no</c> for what does not
/// fit.
/// </summary>
public sealed class ValueFitTests
{
    [Theory]
    [InlineData("INT", "5 > 5; '12' > 12; ' 12 ' > 12; 2.5 > 3; -2.5 > -3; 1e2 > 100; -0 > 0; '0x1' > no; '' > no")]
    [InlineData("INT", "2147483647 > 2147483647; 2147483648 > no; '-2147483648' > -2147483648; null > null")]
    [InlineData("TINYINT", "127 > 127; 128 > no; -128 > -128; -129 > no")]
    [InlineData("TINYINT UNSIGNED", "255 > 255; 256 > no; -1 > no; '1e99999999' > no")]
    [InlineData("MEDIUMINT", "8388607 > 8388607; 8388608 > no")]
    [InlineData("BIGINT UNSIGNED", "18446744073709551615 > 18446744073709551615; 18446744073709551616 > no")]
    [InlineData("BIT(3)", "7 > 7; 8 > no; {'$b64':'AAc='} > 7; {'$b64':'/w=='} > no; {'$b64':'?'} > no; '7' > 7")]
    [InlineData("DECIMAL(5,2)", "1 > 1.00; 1.005 > 1.01; '-1.5' > -1.50; 0.1 > 0.10; 1e1 > 10.00")]
    [InlineData("DECIMAL(5,2)", "999.994 > 999.99; 999.995 > no; 1000.00 > no")]
    [InlineData("DECIMAL(2,2)", "0.50 > 0.50; 1.00 > no")]
    [InlineData("DOUBLE UNSIGNED", "0.5 > 0.5; '1.50' > 1.5; '1e-2' > 0.01; 1e399 > no; -1 > no")]
    [InlineData("DOUBLE", "100.0 > 100; 1e15 > 1e15; 1e14 > 100000000000000; 1e-15 > 0.000000000000001; 1e-16 > 1e-16")]
    [InlineData("DOUBLE", "123456789012345678 > 1.2345678901234568e17; 1234567890123456.7 > 1234567890123456.8")]
    [InlineData("DOUBLE", "1234567890123456 > 1.234567890123456e15; -0.0 > 0; -15e19 > -1.5e20; 'NaN' > no")]
    [InlineData("DOUBLE", "'Infinity' > no; '' > no; {'$b64':'MQ=='} > 1")]
    [InlineData("DOUBLE", "1.2345678901234567e-6 > 0.0000012345678901234567")]
    [InlineData("DOUBLE", "-1.2345678901234567e-6 > -1.2345678901234567e-6")]
    [InlineData("DOUBLE", "-1234567890123456.7 > -1234567890123456.8; 1.23456789e-12 > 0.00000000000123456789")]
    [InlineData("DOUBLE(5,1)", "1.25 > 1.2; 1.35 > 1.4; -1.25 > -1.2; 2 > 2.0; 9999.99 > no; -0.04 > 0.0")]
    [InlineData("FLOAT", "1e38 > 1e38; 1e39 > no; 1.10000002384185791 > 1.1; 16777217 > 16777216")]
    [InlineData("YEAR", "2024 > '2024'; '2024' > '2024'; 0 > '0000'; 1900 > no; 'x' > no; 70 > '1970'; 69 > '2069'")]
    [InlineData("YEAR", "'0' > '2000'; '000' > '2000'; '0000' > '0000'; '7' > '2007'; 2155 > '2155'; 2156 > no")]
    [InlineData("YEAR", "-1 > no")]
    public void Numbers_have_a_size_and_are_rounded(string type, string table) => Expect(type, table);

    [Theory]
    [InlineData("VARCHAR(3)", "5 > '5'; 12.5 > no; 'abc' > 'abc'; 'abcd' > no")]
    [InlineData("VARCHAR(3)", "'ab\\\\' > 'ab\\\\'; '😀😀😀' > '😀😀😀'")]
    [InlineData("VARCHAR(5)", "{'$b64':'YQ=='} > 'a'; {'$b64':'/w=='} > no; 12.50 > '12.50'")]
    [InlineData("TINYTEXT", "5 > '5'; {'$b64':'YQ=='} > 'a'; {'$b64':'/w=='} > no")]
    [InlineData("VARBINARY(2)", "{'$b64':'AAA='} > {'$b64':'AAA='}; {'$b64':'AAAA'} > no")]
    [InlineData("VARBINARY(2)", "'ö' > 'ö'; 'öö' > no; 12 > '12'; {'$b64':'YWI='} > 'ab'; {'$b64':'?'} > no")]
    [InlineData("BLOB", "'a\\u000a' > 'a\\u000a'; '\\u0000' > {'$b64':'AA=='}; {'$b64':'YQo='} > 'a\\u000a'")]
    [InlineData("BINARY(4)", "{'$b64':'AQI='} > {'$b64':'AQIAAA=='}; 'abcd' > 'abcd'; 'ab' > {'$b64':'YWIAAA=='}")]
    [InlineData("CHAR(3)", "'x  ' > 'x'; 'abc  ' > 'abc'; 'abcd' > no; '   ' > ''; 5 > '5'")]
    [InlineData("VARCHAR(3)", "'x  ' > 'x  '; 'abc  ' > no")]
    [InlineData("ENUM('a','B')", "'a' > 'a'; 'b' > 'B'; 2 > 'B'; '2' > 'B'; 3 > no; 0 > ''; '' > ''; 'c' > no")]
    [InlineData("ENUM('a','B')", "'a ' > 'a'")]
    [InlineData("ENUM('2','1')", "'2' > '2'; 2 > '1'; '0' > ''")]
    [InlineData("ENUM('a','A') COLLATE utf8mb4_bin", "'a' > 'a'; 'A' > 'A'")]
    [InlineData("ENUM('a','B') COLLATE utf8mb4_bin", "'b' > no; 'B' > 'B'")]
    [InlineData("SET('a','b','c')", "'c,A' > 'a,c'; '' > ''; 5 > 'a,c'; 8 > no; 'a,d' > no; '3' > 'a,b'; 'a,' > no")]
    [InlineData("JSON", "'{}' > '{}'; '{' > no; 5 > '5'; '' > no; {'$b64':'YQ=='} > no; null > null")]
    public void Texts_have_a_length_or_are_in_a_list(string type, string table) => Expect(type, table);

    [Theory]
    [InlineData("DATE", "'2024-02-29' > '2024-02-29'; '2023-02-29' > no; 20240102 > '2024-01-02'; 'x' > no")]
    [InlineData("DATE", "'2024-12-31 23:59:59.6' > '2025-01-01'; '0000-00-00' > '0000-00-00'")]
    [InlineData("DATETIME", "'2024-01-02' > '2024-01-02 00:00:00'; '2024-01-02T03:04:05.5' > '2024-01-02 03:04:06'")]
    [InlineData("DATE", "'2024-1-2' > '2024-01-02'; '2024/01/02' > '2024-01-02'; '24.1.2' > '2024-01-02'")]
    [InlineData("DATE", "'700102' > '1970-01-02'; 690102 > '2069-01-02'; '2024-01' > no; 102 > no; '' > no")]
    [InlineData("DATE", "'10:11:12' > no")]
    [InlineData("DATE", "'2020-00-00' > '2020-00-00'; '2020-02-00' > '2020-02-00'; '2020-13-01' > no")]
    [InlineData("DATE", "0 > '0000-00-00'")]
    [InlineData("DATETIME", "'2020-00-00 03:04:05.6' > '2020-00-00 03:04:06'; 240102030405 > '2024-01-02 03:04:05'")]
    [InlineData("DATETIME", "'2024-01-02 3:4' > '2024-01-02 03:04:00'; '2024-01-02 24:00:00' > no; '2024-01-02x' > no")]
    [InlineData("DATETIME(3)", "20240102030405.678 > '2024-01-02 03:04:05.678'")]
    [InlineData("DATETIME(3)", "'2401020304' > '2024-01-02 03:04:00.000'")]
    [InlineData("DATETIME", "'2024-01-02T03:04:05Z' > '2024-01-02 03:04:05'")]
    [InlineData("DATETIME", "'2024-01-02 03:04:05+05:30' > '2024-01-01 21:34:05'")]
    [InlineData("DATETIME", "'0000-00-00' > '0000-00-00 00:00:00'; '0000-00-00 00:00:01' > no")]
    [InlineData("DATETIME(3)", "'2024-01-02 03:04:05.0006' > '2024-01-02 03:04:05.001'")]
    [InlineData("DATETIME(3)", "'9999-12-31 23:59:59.9999' > no; '9999-12-31' > '9999-12-31 00:00:00.000'")]
    [InlineData("TIME", "'1:02:03' > '01:02:03'; '-838:59:59' > '-838:59:59'; '839:00:00' > no")]
    [InlineData("TIME", "'1:60:00' > no; 5 > '00:00:05'; '2024-01-02 03:04:05' > '03:04:05'; 'x' > no; 8395959 > no")]
    [InlineData("TIME", "'10:11' > '10:11:00'; 101112 > '10:11:12'; '-1 10:11:12' > '-34:11:12'; -12 > '-00:00:12'")]
    [InlineData("TIME", "20240102030405 > '03:04:05'; '2024-01-02' > '00:00:00'; '838:59:59.4' > no")]
    [InlineData("TIME", "'-0:0:0' > '00:00:00'")]
    [InlineData("TIME(1)", "'100:00:59.96' > '100:01:00.0'; '00:00:00' > '00:00:00.0'")]
    public void Moments_are_rounded_to_their_fraction(string type, string table) => Expect(type, table);

    [Theory]
    [InlineData("latin1", 255, 256)]
    [InlineData("gbk", 255, 256)]
    [InlineData("utf8mb4", 127, 128)]
    [InlineData("utf16", 127, 128)]
    [InlineData("utf32", 63, 64)]
    public void A_long_text_is_measured_in_bytes_of_its_charset(string charset, int fits, int doesNot)
    {
        // é has one byte in latin1, two in UTF-8 and gbk.
        string letter = charset is "gbk" ? "e" : "é";
        ColumnType type = Type($"TINYTEXT CHARACTER SET {charset}");

        Assert.NotNull(ValueFit.Fit(type, JsonText.Of(string.Concat(Enumerable.Repeat(letter, fits)))));
        Assert.Null(ValueFit.Fit(type, JsonText.Of(string.Concat(Enumerable.Repeat(letter, doesNot)))));
    }

    [Theory]
    [InlineData("ENUM('5','6')", "INT", "'5' > 1; '6' > 2; '' > 0; null > null")]
    [InlineData("ENUM('5','6')", "VARCHAR(1)", "'5' > '5'")]
    [InlineData("SET('a','b','c')", "INT", "'a,c' > 5; '' > 0")]
    [InlineData("VARCHAR(9)", "INT", "'5' > 5; '2.5' > 3; ' 12 ' > 12; '12x' > no")]
    [InlineData("VARCHAR(9)", "ENUM('a','B')", "'2' > 'B'; '' > no; 'b' > 'B'")]
    [InlineData("DOUBLE", "INT", "2.5 > 2; 3.5 > 4; -2.5 > -2")]
    [InlineData("DOUBLE", "INT UNSIGNED", "-0.4 > 0; -1 > no")]
    [InlineData("DOUBLE", "DECIMAL(5,2)", "0.125 > 0.13; 1.005 > 1.01")]
    [InlineData("DOUBLE", "YEAR", "2.5 > '2002'")]
    [InlineData("DECIMAL(5,2)", "INT", "2.50 > 3; -2.50 > -3")]
    [InlineData("FLOAT", "DOUBLE", "1.1 > 1.100000023841858; 1.2345678 > 1.2345677614212036")]
    [InlineData("FLOAT", "DECIMAL(10,8)", "1.1 > 1.10000002")]
    [InlineData("FLOAT", "VARCHAR(30)", "1.1 > '1.1'; 16777216 > '16777200'; 1.2345678 > '1.23457'")]
    [InlineData("FLOAT", "BIGINT", "16777217 > 16777216; 2.5 > 2")]
    [InlineData("DOUBLE", "VARCHAR(30)", "1e15 > '1e15'; 0.1 > '0.1'")]
    [InlineData("INT(5) ZEROFILL", "VARCHAR(9)", "42 > '00042'; 123456 > '123456'")]
    [InlineData("DECIMAL(6,2) ZEROFILL", "CHAR(9)", "4.50 > '0004.50'")]
    [InlineData("INT(5) ZEROFILL", "BIGINT", "42 > 42")]
    [InlineData("BIT(16)", "BINARY(4)", "7 > {'$b64':'NwAAAA=='}")]
    [InlineData("DATE", "INT", "'2024-01-02' > 20240102")]
    [InlineData("DATE", "YEAR", "'2024-01-02' > no")]
    [InlineData("DATE", "TIME", "'2024-01-02' > '00:00:00'")]
    [InlineData("DATETIME", "INT", "'2024-01-02 03:04:05' > no")]
    [InlineData("DATETIME(3)", "BIGINT", "'2024-01-02 03:04:59.600' > 20240102030500")]
    [InlineData("DATETIME(3)", "DECIMAL(20,3)", "'2024-01-02 03:04:05.600' > 20240102030405.600")]
    [InlineData("DATETIME(3)", "DATETIME", "'2024-01-02 03:04:05.600' > '2024-01-02 03:04:06'")]
    [InlineData("DATETIME(1)", "TIME", "'2024-12-31 23:59:59.6' > '24:00:00'")]
    [InlineData("TIME", "INT", "'10:11:12' > 101112; '-10:11:12' > -101112; '00:00:12' > 12")]
    [InlineData("TIME(2)", "INT", "'10:11:59.50' > 101200")]
    [InlineData("TIME", "DATETIME", "'10:11:12' > no")]
    [InlineData("YEAR", "INT", "'2024' > 2024; '0000' > 0")]
    [InlineData("YEAR", "DATE", "'2024' > no")]
    [InlineData("DECIMAL(9,2)", "TIME", "101112.55 > '10:11:13'")]
    [InlineData("DECIMAL(9,2)", "DATE", "240102.00 > '2024-01-02'; 240102.55 > no")]
    [InlineData("ENUM('a','12')", "YEAR", "'12' > '2002'")]
    [InlineData("SET('a','b')", "ENUM('a','b')", "'' > no; 'b' > 'b'")]
    public void A_value_becomes_what_MySQL_makes_of_it(string from, string to, string table) =>
        Expect(table, json => ValueFit.Convert(Type(from), Type(to), json));

    private static void Expect(string type, string table) => Expect(table, json => ValueFit.Fit(Type(type), json));

    private static void Expect(string table, Func<string, string?> fit)
    {
        string[] lines = table.Replace('\'', '"').Split("; ");

        Assert.Equal(lines, lines.Select(line => line.Split(" > ")[0]).Select(json => $"{json} > {fit(json) ?? "no"}"));
    }

    private static ColumnType Type(string type) => TableSchema.Parse($"CREATE TABLE t (a {type})").Columns[0].Type;
}
