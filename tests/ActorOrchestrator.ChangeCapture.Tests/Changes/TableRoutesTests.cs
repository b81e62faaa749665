using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Tests.Changes;

/// <summary>Goal: a check says what will move, and finds slips in rules. Method: a list of tables by hand.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class TableRoutesTests
{
    [Fact]
    public void Each_rule_that_matches_nothing_is_named_and_each_table_has_its_target()
    {
        var routes = TableRoutes.Of(
            WrittenLog.SpecOf("tables: [shop.*, '!shop.pays*', '!shop.x', crmm.t]", "{ type: kafka, brokers: 'b:1' }"),
            [new("shop", "pay"), new("shop", "x"), new("crm", "t")]);

        Assert.Equal(["shop.pay → topic f.shop.pay"], routes.Lines.AsEnumerable());
        Assert.Equal(["!shop.pays*", "crmm.t"], routes.Warnings.Select(warning => warning.Reason.Split(' ')[2]));
    }

    [Theory]
    [InlineData("plain", 1)]
    [InlineData("escaped", 0)]
    [InlineData("shared", 0)]
    public void Tables_that_would_share_a_topic_are_named(string names, int warnings) => Assert.Equal(
        warnings,
        TableRoutes.Of(
            WrittenLog.SpecOf($"topic-names: {names}", "{ type: kafka, brokers: 'b:1' }"),
            [new("shop", "a b"), new("shop", "a_b"), new("shop", "c")]).Warnings.Length);

    [Fact]
    public void A_long_list_is_cut_and_shows_no_token()
    {
        var routes = TableRoutes.Of(
            WrittenLog.SpecOf("", "{ type: http, url: 'http://localhost:1/token' }"),
            [.. Enumerable.Range(0, 60).Select(number => new QualifiedName("shop", $"t{number}"))]);

        Assert.Equal(
            (60, "shop.t0 → webhook localhost:1", "and 10 more"), (routes.Count, routes.Lines[0], routes.Lines[^1]));
    }
}
