namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>Goal: a rule that can never withhold anything is refused with its file. Method: files.</summary>
public sealed class WithholdingFileTests
{
    private const string Ends =
        "name: f\nsource: { type: mysql, hosts: db, user: u }\nsink: { type: file, folder: out }\n";

    [Theory]
    [InlineData("tables: ['!shop.logins', shop.*]", "!shop.logins has no effect")]
    [InlineData("tables: [crm.*, '!shop_?.tmp_*', '*.*']", "!shop_?.tmp_* has no effect")]
    [InlineData("tables: [a.*]\ncolumns:\n- table: a.t\n  mask: [x]\n  keep:\n  # - id", "keep: It is empty")]
    [InlineData("tables: [a.*]\ncolumns: [{ table: a.t, mask: [x], drop: [] }]", "drop: It is empty")]
    [InlineData("tables: [a.*]\nrules: [{ table: a.t, key: [id], where: '' }]", "where: It is empty")]
    [InlineData("tables: [a.*]\nrules: [{ table: a.t, where: x }, { table: a.*, where: y }]", "rule for a.t has")]
    [InlineData("tables: [a.*]\nrules: [{ table: a.t, where: x }, { table: /a.*/, where: y }]", "has no effect")]
    [InlineData(
        "tables: [a.*]\nrules: [{ table: a.t*, operations: [insert] }, { table: a.*, operations: [insert, update] }]",
        "operations of the rule for a.t*")]
    [InlineData("debezium: { topic.prefix: p, table.include.list: '' }", "table.include.list: It is empty")]
    [InlineData("debezium: { topic.prefix: p, column.exclude.list: ' ' }", "column.exclude.list: It is empty")]
    public void A_rule_that_is_empty_or_overridden_is_refused(string rules, string error) => Assert.Contains(
        error, Assert.Throws<FeedException>(() => FeedDefinition.Parse(Ends + rules)).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("tables: [shop.*, '!shop.log*', shop.logos]")]
    [InlineData("tables: [shop.*, '!shop.a*', 'shop.a?']")]
    [InlineData("tables: [a.*]\nrules: [{ table: a.*, where: y }, { table: a.t, where: x }]")]
    [InlineData("tables: [a.*]\nrules: [{ table: a.t, where: x }, { table: a.*, operations: [insert] }]")]
    public void A_later_rule_may_take_back_a_part_of_an_exclusion(string rules) =>
        Assert.Equal("f", FeedDefinition.Parse(Ends + rules).Name);
}
