using ActorOrchestrator.MySql.Files;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>Goal: the field accept covers what it names, and nothing else. Method: texts.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class AcceptedGapsTests
{
    private readonly List<string> _mistakes = [];

    [Theory]
    [InlineData("shop", "items", "cascades", true)]
    [InlineData("Shop", "ITEMS", "cascades", true)]
    [InlineData("shop", "items", "truncates", false)]
    [InlineData("shop", "orders", "cascades", false)]
    [InlineData("shop", "", "cascades", false)]
    [InlineData("logs_1", "days", "truncates", true)]
    [InlineData("logs_1", "", "truncates", true)]
    public void A_gap_is_accepted_only_for_its_table_and_kind(string schema, string table, string kind, bool expected)
    {
        AcceptedGaps gaps = Read("accept: { shop.items: [cascades], logs_?.*: truncates }");
        Assert.Equal(expected, gaps.Accepts(new QualifiedName(schema, table), kind));
    }

    [Theory]
    [InlineData("shop.items: [cascade]", "2: 'cascade' is not a kind of gap. Allowed: cascades, truncates.")]
    [InlineData("shop.items: []", "2: It must list kinds of gaps, such as [cascades]. Allowed: cascades, truncates.")]
    [InlineData("items: [cascades]", "2: 'items' is not of the form schema.table, such as shop.items or shop.*.")]
    [InlineData("'!a.b': [cascades]", "2: '!a.b' is not of the form schema.table, such as shop.items or shop.*.")]
    [InlineData("cascades", "2: It must list tables. Write accept: { shop.items: [cascades] }")]
    public void A_mistake_is_reported_with_its_line(string entry, string expected)
    {
        Assert.Empty(Read($"accept:\n  {entry}").Entries);
        Assert.Equal(expected, Assert.Single(_mistakes));
    }

    [Theory]
    [InlineData("shop", "items")]
    [InlineData("my-shop", "it's a.`b`*")]
    [InlineData("shop", "")]
    public void The_printed_line_accepts_the_gap_and_keeps_what_was_accepted(string schema, string table)
    {
        var name = new QualifiedName(schema, table);
        AcceptedGaps pasted = Read(Read("accept: { '*.logs': [cascades] }").LineWith(name, "truncates"));
        Assert.Empty(_mistakes);
        Assert.True(pasted.Accepts(name, "truncates"));
        Assert.True(pasted.Accepts(new QualifiedName("other", "logs"), "cascades"));
    }

    private AcceptedGaps Read(string text) => AcceptedGaps.Read(
        YamlReader.Read(text, 1000).Fields[0].Value,
        ["cascades", "truncates"],
        (place, problem) => _mistakes.Add($"{place.Line}: {problem}"));
}
