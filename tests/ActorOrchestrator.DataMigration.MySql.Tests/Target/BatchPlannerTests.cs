using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: changes that may depend on each other keep their lane and order; others are merged and spread.
/// Method: a plan is shown as the numbers of its changes: groups in brackets, lanes between slashes.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class BatchPlannerTests
{
    private readonly TestTable _t = new(new TableName("d", "t"), "id INT PRIMARY KEY, u INT");

    private static ServerProfile MySql84 => ServerProfile.OfVersion("8.4.2");

    [Fact]
    public void Independent_changes_are_merged_or_spread()
    {
        RowChange[] rows = [_t.Insert("1|1"), _t.Delete("2|2"), _t.Insert("3|3"), _t.Delete("4|4")];

        Assert.Equal("[1 3][2 4]", Show(Plan(Table(), 1, rows)));
        Assert.Equal("[1][2]/[3][4]", Show(Plan(Table(), 2, rows)));
    }

    [Fact]
    public void A_changed_key_follows_the_users_of_both_values() => Assert.Equal(
        "[1][2][3][4]",
        Show(Plan(Table(), 4, _t.Insert("1|1"), _t.Delete("2|2"), _t.Update("1|1", "2|1"), _t.Insert("1|1"))));

    [Theory]
    [InlineData(">1|1 1|1>1|2 1|2>1|3", ">1|3")]
    [InlineData("1|1>1|2 1|2>1|3", "1|1>1|3")]
    [InlineData("1|1>1|2 1|2>", "1|1>")]
    [InlineData("1|1> >1|2", "1|1>1|2")]
    [InlineData("1|1>2|1 2|1>2|5", "1|1>2|5")]
    [InlineData(">1|1 1|1>", ">1|1 1|1>")] // The target may have another shard's row with this key.
    public void Changes_of_one_row_become_one_that_asks_the_same_of_the_target(string log, string written) =>
        Assert.Equal(written, Compacted(Table(), _t, log));

    [Fact]
    public void Changes_stay_apart_where_the_steps_between_them_matter()
    {
        const string Twice = "1|1>1|2 1|2>1|3";
        const string Anew = "1|1> >1|1";
        TargetTable table = Table();

        Assert.Equal(Twice, Compacted(table with { HasSideEffects = true }, _t, Twice));
        Assert.Equal(Twice, Compacted(table with { IsVersioned = true }, _t, Twice));
        Assert.Equal(Twice, Compacted(Table(keys: 2), _t, Twice));
        Assert.Equal(Anew, Compacted(table with { Columns = table.Columns.Add(new("own", "int")) }, _t, Anew));
        Assert.Equal(
            Anew, Compacted(table, new TestTable(_t.Name, "id INT PRIMARY KEY, u INT", mustExist: false), Anew));
    }

    [Fact]
    public void Lanes_get_ranges_of_sorted_keys() => Assert.Equal(
        "[4 2]/[3 1]", Show(Plan(Table(), 2, _t.Delete("9|1"), _t.Delete("2|1"), _t.Delete("7|1"), _t.Delete("-3|1"))));

    [Theory]
    [InlineData("varchar(9)", "utf8mb4_general_ci", "\"a\"", "\"b\"", "[1]/[2]")]
    [InlineData("varchar(9)", "utf8mb4_general_ci", "\"a\"", "\"A \"", "[1][2]")]
    [InlineData("varchar(9)", "utf8mb4_unicode_ci", "\"ss\"", "\"ß\"", "[1][2]")]
    [InlineData("varchar(9)", "utf8mb4_roman_ci", "\"u\"", "\"v\"", "[1][2]")]
    [InlineData("decimal(9,2)", "", "1.5", "1.50", "[1][2]")]
    public void Keys_that_a_server_may_take_for_equal_stay_together(
        string type, string collation, string old, string next, string plan) =>
        Assert.Equal(plan, Show(Plan(Table(type, collation), 2, _t.Delete($"{old}|1"), _t.Insert($"{next}|1"))));

    [Fact]
    public void An_unknown_old_value_of_a_second_key_may_be_any() => Assert.Equal(
        "[1][2][3]", Show(Plan(Table(keys: 2), 4, _t.Insert("1|1"), _t.Change("id", "2", "", ""), _t.Insert("3|3"))));

    [Fact]
    public void A_second_key_that_changes_keeps_its_table_in_one_lane() =>
        Assert.Equal("[1 2]", Show(Plan(Table(keys: 2), 2, _t.Delete("1|1"), _t.Delete("2|2"))));

    [Fact]
    public void Side_effects_keep_the_order_of_the_log() => Assert.Equal(
        "[1][2][3]",
        Show(Plan(Table() with { HasSideEffects = true }, 4, _t.Insert("1|1"), _t.Delete("2|2"), _t.Insert("3|3"))));

    [Theory]
    [InlineData("8.4.2", " AS n ON DUPLICATE KEY UPDATE `id`=n.`id`,`u`=n.`u`")]
    [InlineData("10.11.6-MariaDB", " ON DUPLICATE KEY UPDATE `id`=VALUES(`id`),`u`=VALUES(`u`)")]
    [InlineData("8.0.30-TiDB-v8.5.0", " ON DUPLICATE KEY UPDATE `id`=VALUES(`id`),`u`=VALUES(`u`)")]
    public void Updates_that_may_change_nothing_are_counted_first_in_the_servers_dialect(string version, string end)
    {
        List<RowGroup> lane = Plan(Table(), 1, _t.Update("1|2", "1|2"), _t.Update("2|1", "2|null"))[0];

        Assert.Equal(
            [
                "SELECT COUNT(*) FROM `d`.`t` FORCE INDEX (`id`) WHERE `id` IN (1,2)",
                $"INSERT INTO `d`.`t` (`id`,`u`) VALUES (1,2),(2,NULL){end}",
            ],
            new RowStatements(new(ServerProfile.OfVersion(version), 1 << 20)).Of(lane)
                .Select(statement => SqlOf(statement, version)));
    }

    [Fact]
    public void Updates_that_change_their_rows_need_one_statement()
    {
        List<RowGroup> lane = Plan(Table(), 1, _t.Update("1|1", "1|2"), _t.Update("2|1", "2|null"))[0];

        RowStatement only = Assert.Single(new RowStatements(new(MySql84, 1 << 20)).Of(lane));

        Assert.Equal((RowCheck.Changes, 4), (only.Check, only.Expected));
    }

    [Fact]
    public void Statements_have_many_rows_and_fit_a_packet()
    {
        List<RowGroup> lane = Plan(Table(), 1, [.. Enumerable.Range(0, 900).Select(id => _t.Insert($"{id}|1"))])[0];

        RowStatement[] statements = [.. new RowStatements(new(MySql84, 4096)).Of(lane)];

        Assert.InRange(statements.Length, 2, 90);
        Assert.All(statements, statement => Assert.InRange(SqlOf(statement).Length, 1, 4096));
    }

    [Fact]
    public void A_lane_survives_its_redo_record_and_a_cut_record_is_refused()
    {
        RowChange[] rows = [_t.Insert("1|\"😀\""), _t.Change("id", "1", "u", "null"), _t.Change("id", "2", "", "")];
        static string Text(RowChange row) => string.Join(
            ' ', [$"{row.Kind.Origin}{row.Kind.MustExist}", .. row.Kind.KeyNames, .. row.Key, .. row.Values]);

        byte[] bytes = RedoCodec.Encode(Plan(Table(), 1, rows)[0], rows[^1].Position, new MemoryStream()).ToArray();

        Assert.Equal(rows.Select(Text), RedoCodec.Decode(new MemoryStream(bytes)).Rows.Select(Text));
        Assert.Throws<RunnerException>(() => RedoCodec.Decode(new MemoryStream(bytes[..(bytes.Length / 2)])));
    }

    private static List<List<RowGroup>> Plan(TargetTable table, int lanes, params RowChange[] rows)
    {
        var shapes = rows.Select(row => row.Kind).Distinct()
            .ToDictionary(kind => kind, kind => new RowShape(kind, table, isSafe: false));
        return new BatchPlanner().Plan([.. rows.Select(row => new ShapedRun(shapes[row.Kind], row.AsCells()))], lanes)
            .Lanes;
    }

    /// <summary>A change is its old row, a sign, and its new row.</summary>
    private static string Compacted(TargetTable target, TestTable table, string log)
    {
        IEnumerable<RowChange> changes =
            from change in log.Split(' ')
            let rows = change.Split('>')
            select table.Change(rows[0] is "" ? "" : "id|u", rows[0], rows[1] is "" ? "" : "id|u", rows[1]);
        return string.Join(' ', Plan(target, 1, [.. changes])[0].SelectMany(group => group.Rows)
            .Select(row => $"{string.Join('|', row.Old.Texts)}>{string.Join('|', row.New.Texts)}"));
    }

    private static string SqlOf(RowStatement statement, string version = "8.4.2")
    {
        var sql = new Payload();
        new RowSql(sql, new ServerTraits(ServerProfile.OfVersion(version)).HasRowAlias).Write(statement);
        return Encoding.UTF8.GetString(sql.Head);
    }

    private static string Show(List<List<RowGroup>> plan) => string.Join('/', plan.Select(lane =>
        string.Concat(lane.Select(group => $"[{string.Join(' ', group.Rows.Select(row => row.Position.Offset))}]"))));

    private TargetTable Table(string type = "int", string collation = "", int keys = 1)
    {
        ImmutableArray<TargetColumn> columns = [new("id", type, collation), new("u", "int")];
        return new(_t.Name, columns, [.. columns.Take(keys).Select(one => new UniqueKey(one.Name, [new(one)]))]);
    }
}
