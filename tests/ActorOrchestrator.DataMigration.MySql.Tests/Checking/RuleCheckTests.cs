using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Checking;

/// <summary>
/// Goal: the check says what will move, and names each rule that does nothing.
/// Method: task files, and the tables of two shards by their names.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class RuleCheckTests
{
    private const string List = "block-allow-list: b";
    private const string Pay = "{ db-name: shop, tbl-name: pay }";

    [Theory]
    [InlineData(List, "block-allow-list: { b: { do-dbs: [shop, crm], ignore-dbs: [mysql] } }", null)]
    [InlineData(List, "block-allow-list: { b: { do-dbs: [shop, crmm] } }", "b.do-dbs[1] (crmm)")]
    [InlineData(List, "block-allow-list: { b: { ignore-dbs: ['crm?'] } }", "b.ignore-dbs[0] (crm?)")]
    [InlineData(List, "block-allow-list: { b: { do-tables: [{ db-name: crm, tbl-name: pay }] } }", "(crm.pay)")]
    [InlineData(List, "block-allow-list: { b: { ignore-tables: [{ db-name: shop, tbl-name: pays }] } }", "(shop.pays)")]
    [InlineData(List, $"block-allow-list: {{ b: {{ ignore-tables: [{Pay}] }} }}", null)]
    [InlineData("route-rules: [r]", "routes: { r: { schema-pattern: shops, target-schema: a } }", "routes.r (shops)")]
    [InlineData("route-rules: [r]", "routes: { r: { schema-pattern: SHOP, target-schema: a } }", null)]
    [InlineData(
        "filter-rules: [f]",
        "filters: { f: { schema-pattern: shop, table-pattern: x, events: [all], action: Ignore } }",
        "filters.f (shop.x)")]
    [InlineData(
        "expression-filters: [e]", "expression-filter: { e: { schema: crm, table: x, insert-value-expr: a = 1 } }",
        "expression-filter.e (crm.x)")]
    public void A_rule_that_does_nothing_on_any_of_its_sources_is_named(string uses, string rules, string? named)
    {
        TaskConfig task = Read(uses, rules);

        ImmutableArray<CheckFinding> findings =
            Check(task, Tables(task, 0, "shop.t", "shop.pay"), Tables(task, 1, "crm.t"));

        Assert.Equal(named is null ? 0 : 1, findings.Length);
        Assert.All(findings, one => Assert.Contains(named!, one.Message, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("ignore-dbs: [“crm”]", true)]
    [InlineData("ignore-dbs: [crm, empty, 'tmp_*']", false)]
    [InlineData("do-dbs: ['~.'], ignore-dbs: ['~^crm$']", true)]
    [InlineData("ignore-tables: [{ db-name: shop, tbl-name: pays }]", true)]
    [InlineData("ignore-tables: [{ db-name: shops, tbl-name: '*' }]", true)]
    [InlineData("ignore-tables: [{ db-name: 's*', tbl-name: pays }]", true)]
    [InlineData("ignore-tables: [{ db-name: shop, tbl-name: 'tmp_*' }, { db-name: 'x*', tbl-name: t }]", false)]
    [InlineData("ignore-tables: [{ db-name: shop, tbl-name: a_view }]", false)]
    [InlineData("do-tables: [{ db-name: '~s', tbl-name: '~.' }], ignore-tables: [{ db-name: ~s, tbl-name: ~y }]", true)]
    public void An_exclusion_that_is_misspelt_or_overridden_is_an_error(string list, bool isError)
    {
        TaskConfig task = Read(List, $"block-allow-list: {{ b: {{ {list} }} }}");
        RoutedTables east = Tables(task, 0, "shop.t", "shop.pay");
        east = new RoutedTables(east.Config, east.All) { OtherNames = [new("empty", ""), new("shop", "a_view")] };

        Assert.Equal(isError, Check(task, east, Tables(task, 1, "crm.t")).Any(one => one.IsError));
    }

    [Theory]
    [InlineData("pays", true)]
    [InlineData("'tmp_*'", false)]
    public void An_event_filter_for_a_table_that_does_not_exist_is_an_error(string table, bool isError)
    {
        TaskConfig task = Read(
            "filter-rules: [f]",
            $"filters: {{ f: {{ schema-pattern: shop, table-pattern: {table}, events: [delete] }} }}");

        Assert.Equal(isError, Assert.Single(Check(task, Tables(task, 0, "shop.pay"), Tables(task, 1))).IsError);
    }

    [Fact]
    public void An_expression_filter_for_a_table_that_does_not_exist_is_an_error()
    {
        TaskConfig task = Read(
            "expression-filters: [e]",
            "expression-filter: { e: { schema: shop, table: pays, insert-value-expr: a = 1 } }");

        Assert.True(Assert.Single(Check(task, Tables(task, 0, "shop.pay"), Tables(task, 1))).IsError);
    }

    [Theory]
    [InlineData("east a.t, east b.t", "extract-schema")]
    [InlineData("east a.t1, east a.t2", "extract-table")]
    [InlineData("east a.t, west b.t", "extract-source or extract-schema")]
    [InlineData("east a.t, east b.t, west a.t", "extract-source and extract-schema")]
    public void The_advised_columns_of_a_route_tell_its_shards_apart(string shards, string advice)
    {
        var schema = TableSchema.Parse("CREATE TABLE t (id INT)");
        MovedTable[] tables =
        [
            .. shards.Split(", ").Select(shard => shard.Split(' '))
                .Select(words => new MovedTable(words[0], TableName.Parse(words[1]), new("all", "t"), schema)),
        ];

        Assert.Equal(advice, MovedTable.ExtractFieldsFor(tables));
    }

    [Fact]
    public void A_rule_is_not_judged_while_one_of_its_sources_is_unknown()
    {
        TaskConfig task = Read(List, "block-allow-list: { b: { do-dbs: [shop, crm] } }");

        Assert.Empty(Check(task, Tables(task, 0, "shop.t")));
    }

    [Fact]
    public void The_list_of_tables_is_limited_and_shards_do_not_fill_it()
    {
        TaskConfig task = Read(
            "route-rules: [r]", "routes: { r: { schema-pattern: s, table-pattern: '*', target-table: all } }");
        IEnumerable<int> many = Enumerable.Range(0, 100);

        ImmutableArray<string> lines = MoveList.Of(
            "t", [Tables(task, 0, [.. many.Select(at => $"s.t{at}"), "mysql.user", .. many.Select(at => $"u.t{at}")])]);

        Assert.Equal<string>(
            [
                "Task t moves 200 tables of east:", "  east `s`.`t0` → `s`.`all`", "  east `s`.`t1` → `s`.`all`",
                "  east `s`.`t2` → `s`.`all`", "  and 97 more → `s`.`all`", "  east `u`.`t0` → `u`.`t0`",
            ],
            lines[..6]);
        Assert.Equal((55, "  and 51 tables more"), (lines.Length, lines[^1]));
    }

    private static TaskConfig Read(string uses, string rules)
    {
        Parsed<TaskConfig> parsed = TaskFile.Read(
            "name: t\ntarget-database: { host: db, user: u }\n"
            + $"mysql-instances: [{{ source-id: east, {uses} }}, {{ source-id: west, {uses} }}]\n{rules}",
            "t.yaml");
        Assert.Empty(parsed.Errors);
        return parsed.Value!;
    }

    private static RoutedTables Tables(TaskConfig task, int instance, params string[] names) => new(
        TaskSplitter.Split(task, id => new SourceConfig(id, "mysql"))[instance], [.. names.Select(TableName.Parse)]);

    private static ImmutableArray<CheckFinding> Check(TaskConfig task, params RoutedTables[] sources)
    {
        var report = new CheckReport([]);
        new RuleCheck(task, sources.ToDictionary(one => one.Config.Source, StringComparer.Ordinal), report).Run();
        return report.Findings;
    }
}
