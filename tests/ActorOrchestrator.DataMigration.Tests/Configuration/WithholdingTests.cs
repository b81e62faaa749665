using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: a block-allow-list that would move what it was written to withhold is refused.
/// Method: lists as people type them, and as DM writes them.
/// </summary>
public sealed class WithholdingTests
{
    private const string Task = """
        name: t
        target-database: { kind: memory }
        mysql-instances: [{ source-id: s1, block-allow-list: b }]
        block-allow-list:
          b:

        """;

    [Theory]
    [InlineData("", "")]
    [InlineData("do-dbs: []", "")]
    [InlineData("do-dbs:\n    # - shop", ".do-dbs")]
    [InlineData("do-dbs: [shop]\n    do-tables:\n    # - { db-name: shop, tbl-name: t }", ".do-tables")]
    [InlineData("{ do-dbs: ['*'], ignore-dbs: [hr] }", ".ignore-dbs[0]")]
    [InlineData("{ do-dbs: [~^h], ignore-dbs: [other, HR] }", ".ignore-dbs[1]")]
    [InlineData("ignore-tables: [{ db-name: hr }]", ".ignore-tables[0]")]
    [InlineData(
        "{ do-tables: [{ db-name: hr, tbl-name: '*' }], ignore-tables: [{ db-name: '*', tbl-name: pay }] }",
        ".ignore-tables[0]")]
    public void A_list_that_is_empty_or_overridden_is_refused(string list, string path)
    {
        ConfigError error = Assert.Single(TaskFile.Read($"{Task}    {list}", "t.yaml").Errors);

        Assert.Equal(("AO-CFG-4136", $"block-allow-list.b{path}"), (error.Code, error.Path));
    }

    [Fact]
    public void An_event_filter_whose_events_are_commented_out_is_refused()
    {
        const string Filter = "filters:\n  f:\n    schema-pattern: a\n    sql-pattern: [b]\n    events: # [delete]";

        Assert.Contains(
            TaskFile.Read($"{Task}    do-dbs: [a]\n{Filter}", "t.yaml").Errors,
            error => error is { Code: "AO-CFG-4136", Path: "filters.f.events" });
    }

    [Theory]
    [InlineData("{ do-dbs: [shop], do-tables: [], ignore-dbs: [], ignore-tables: [] }")]
    [InlineData("{ do-dbs: [shop], ignore-dbs: [hr] }")]
    [InlineData("{ do-dbs: ['*'], ignore-dbs: [mysql] }")]
    public void The_unused_lists_of_DM_and_exclusions_that_hold_are_accepted(string list) =>
        Assert.Empty(TaskFile.Read($"{Task}    {list}", "t.yaml").Errors);
}
