using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.DataMigration.Tests.Schemas.Ddl;

/// <summary>
/// Goal: no text does harm: it is read, or refused by a <see cref="DdlException"/>; what is read has a normal form.
/// Method: statements cut at every place, random words of SQL, and random texts.
/// </summary>
public sealed class DdlFuzzTests
{
    private const string Create =
        "CREATE TABLE `a``b`.t (a DECIMAL(4,2) DEFAULT -1.5, b ENUM('x','''') CHARSET latin1, "
        + "c TEXT AS (f(`a`, \"\\0\")) STORED, PRIMARY KEY (a), UNIQUE KEY u (b(3))) CHARSET=utf8 /* x */ COMMENT='y'";

    private const string Alter =
        "ALTER TABLE t ADD (a TIMESTAMP(3) NOT NULL DEFAULT NOW(3)), CHANGE a b BIT(3) DEFAULT b'1' AFTER c, "
        + "DROP KEY i, ALTER a SET DEFAULT 1e5, RENAME INDEX i TO j, ADD UNIQUE (a), CONVERT TO CHARACTER SET utf8";

    private static readonly string[] Words =
    [
        "CREATE TABLE t (", "ALTER TABLE t", "ADD", "DROP", "MODIFY", "CHANGE", "COLUMN", "a", "b", "`c`", "INT",
        "VARCHAR(3)", "ENUM('x')", "DEFAULT", "NULL", "NOT NULL", "UNIQUE", "PRIMARY KEY", "KEY", "(", ")", "(a)", ",",
        ",", "1", "-", "'x'", "CHARSET utf8", "COLLATE", "AS", "RENAME", "TO", "b'1'", "0x1F", "1e999", "99999999999",
        ";", ".", "SET", "COMMENT",
    ];

    [Theory]
    [InlineData(Create)]
    [InlineData(Alter)]
    public void A_statement_may_end_anywhere(string sql) =>
        Assert.All(Enumerable.Range(0, sql.Length), end => Assert.True(IsReadOrRefused(sql[..end])));

    [Fact]
    public void Words_in_any_order_are_read_or_refused() =>
        Prop.ForAll(Gen.Elements(Words).ArrayOf().ToArbitrary(), words => IsReadOrRefused(string.Join(' ', words)))
            .QuickCheckThrowOnFailure();

    [Fact]
    public void Columns_of_any_words_are_read_or_refused() =>
        Prop.ForAll(
            Gen.Elements(Words).ArrayOf(4).ToArbitrary(),
            words => IsReadOrRefused($"ALTER TABLE t ADD a {string.Join(' ', words)}")).QuickCheckThrowOnFailure();

    [Fact]
    public void Any_text_is_read_or_refused() =>
        Prop.ForAll(ArbMap.Default.ArbFor<string?>(), text => IsReadOrRefused(text ?? "")).QuickCheckThrowOnFailure();

    [Fact]
    public void No_nesting_is_too_deep() =>
        Assert.True(IsReadOrRefused($"ALTER TABLE t ADD a INT AS {new string('(', 20_000)}1{new string(')', 20_000)}"));

    private static bool IsReadOrRefused(string sql)
    {
        ImmutableArray<DdlStatement> statements;
        try
        {
            statements = DdlStatement.Parse(sql);
        }
        catch (DdlException refused)
        {
            return refused.Code is "AO-DDL-5203" or "AO-DDL-5204" or "AO-DDL-5205";
        }

        return statements.All(one => one.ToSql(one.Table) is var normal
            && DdlStatement.Parse(normal) is [var again] && again.ToSql(again.Table).Is(normal));
    }
}
