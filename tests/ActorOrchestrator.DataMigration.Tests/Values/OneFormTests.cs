using System.Globalization;
using System.Text;
using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.DataMigration.Tests.Values;

/// <summary>
/// Goal: what is equal to MySQL has one form in a column, whoever wrote it, and what is different has another one.
/// Method: random values of each type, and the ways in which dumps, logs and people write them.
/// </summary>
public sealed class OneFormTests
{
    private const int Values = 1_000;

    /// <summary>For a type: the spellings of the value of a number.</summary>
    private static readonly (string Type, Func<int, string[]> Spellings)[] Kinds =
    [
        ("INT", n => [$"{n}", $"'{n}'", $"{n}.0", $"'{n}e0'", $"' {n} '"]),
        ("BIGINT UNSIGNED", n => [$"{ulong.MaxValue - (ulong)n}", $"'{ulong.MaxValue - (ulong)n}'"]),
        ("BIT(16)", n => [$"{n}", Bytes((byte)(n >> 8), (byte)n), Bytes(0, 0, (byte)(n >> 8), (byte)n)]),
        ("DECIMAL(9,2)", n => [Text(n / 4m), $"'{Text(n / 4m)}'", Text(n / 4.000m), $"{n * 25}e-2"]),
        ("DOUBLE", n => [Text(n / 8.0), (n / 8m).ToString("F5", Plain), $"'{n * 125}e-3'",
            (n / 8.0).ToString("E16", Plain)]),
        ("FLOAT", n => [Text(n / 10m), Text((double)(n / 10f)), $"'{n}e-1'"]),
        ("YEAR", n => [$"{1901 + (n % 255)}", $"'{1901 + (n % 255)}'"]),
        ("DATE", n => [Day(n, "yyyy-MM-dd"), Day(n, "yyyy/M/d"), Day(n, "yyyyMMdd"), Day(n, "yyyy-MM-dd 00:00:00")]),
        ("DATETIME(3)", n => [Moment(n, "yyyy-MM-dd HH:mm:ss.fff"), Moment(n, "yyyy-MM-ddTHH:mm:ss.ffffff"),
            Moment(n, "yyyyMMddHHmmss.fff"), Moment(n, "yyyy-M-d H:m:s.fffZ")]),
        ("TIMESTAMP", n => [Moment(n * 1000, "yyyy-MM-dd HH:mm:ss"), Moment(n * 1000, "yyyy-MM-dd HH:mm:ss.000")]),
        ("TIME(1)", n => [$"'{n % 800}:01:02.5'", $"'{n % 800:D3}:01:02.50'", $"{n % 800}0102.5",
            $"'{n % 800 / 24} {n % 800 % 24}:1:02.5'"]),
        ("CHAR(9)", n => [$"'x{n}'", $"'x{n}  '", Bytes(Encoding.ASCII.GetBytes($"x{n}"))]),
        ("VARCHAR(9)", n => [$"'x{n} '", Bytes(Encoding.ASCII.GetBytes($"x{n} "))]),
        ("TEXT", n => [$"'{n}'", $"{n}", Bytes(Encoding.ASCII.GetBytes($"{n}"))]),
        ("BINARY(4)", n => [Bytes(7, (byte)n, (byte)(n >> 8)), Bytes(7, (byte)n, (byte)(n >> 8), 0)]),
        ("BINARY(5)", n => [$"'{n + 10_000}'", Bytes(Encoding.ASCII.GetBytes($"{n + 10_000}"))]),
        ("VARBINARY(9)", n => [$"'ä{n}'", Bytes(Encoding.UTF8.GetBytes($"ä{n}"))]),
        ("BLOB", n => [$"'\\u0000{n}'", Bytes(Encoding.ASCII.GetBytes($"\0{n}"))]),
        ("ENUM('a','B','c')", n => [$"{(n % 3) + 1}", $"'{(n % 3) + 1}'", $"'{"abc"[n % 3]}'", $"'{"ABC"[n % 3]}'"]),
        ("SET('a','b')", n => n % 2 is 0 ? ["'a,b'", "'B,a'", "3", "'3'"] : ["'b'", "2", "'B '"]),
        ("TINYINT(1)", n => [$"{n % 2}", $"'{n % 2}'", $"{n % 2}.0"]),
        ("JSON", n => [$"{n}", $"'{n}'"]),
    ];

    private static CultureInfo Plain => CultureInfo.InvariantCulture;

    [Fact]
    public void Equal_values_have_one_form_and_different_ones_have_not() => Prop.ForAll(
        (from kind in Gen.Elements(Kinds)
         from one in Gen.Choose(0, Values)
         from other in Gen.Choose(0, Values)
         select (kind.Type, One: kind.Spellings(one), Other: kind.Spellings(other))).ToArbitrary(),
        sample =>
        {
            ColumnType type = TableSchema.Parse($"CREATE TABLE t (a {sample.Type})").Columns[0].Type;
            string?[] one = [.. sample.One.Select(json => ValueFit.Fit(type, json.Replace('\'', '"'))).Distinct()];
            string?[] other = [.. sample.Other.Select(json => ValueFit.Fit(type, json.Replace('\'', '"'))).Distinct()];
            bool isSame = sample.One[0].Equals(sample.Other[0], StringComparison.Ordinal);
            return one is [{ } form] && other is [{ } second] && isSame == form.Equals(second, StringComparison.Ordinal)
                && form.Equals(ValueFit.Fit(type, form), StringComparison.Ordinal);
        }).Check(Config.QuickThrowOnFailure.WithMaxTest(2_000));

    private static string Bytes(params byte[] bytes) => $"{{'$b64':'{Convert.ToBase64String(bytes)}'}}";

    private static string Text(IFormattable number) => number.ToString(null, Plain);

    private static string Day(int n, string form) => $"'{new DateTime(2000, 1, 1).AddDays(n).ToString(form, Plain)}'";

    private static string Moment(int n, string form) =>
        $"'{new DateTime(2024, 2, 28, 23, 59, 59).AddMilliseconds(n).ToString(form, Plain)}'";
}
