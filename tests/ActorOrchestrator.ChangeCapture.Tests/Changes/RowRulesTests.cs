using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.ChangeCapture.Tests.Changes;

/// <summary>Goal: a consumer has exactly the rows that the rules choose, under their keys and topics, and a rule that
/// cannot work is refused. Method: changes by hand.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class RowRulesTests
{
    private const string Kafka = "{ type: kafka, brokers: k }";

    private static readonly ChangeTable Table =
        new("shop", "t", [new("id", ColumnKind.Integer), new("v", ColumnKind.Integer)], [0]);

    [Theory]
    [InlineData("where: v > 0", 1L, 2L, "Update 1,2")]
    [InlineData("where: v > 0", 1L, 0L, "Delete 1,1")]
    [InlineData("where: v > 0", null, 2L, "Insert 1,2")]
    [InlineData("where: v > 0", 0L, null, "")]
    [InlineData("key: [V]", 1L, 2L, "Delete 1,1 Insert 1,2")]
    [InlineData("key: [v]", 1L, 1L, "Update 1,1")]
    [InlineData("key: [v], operations: [insert]", 1L, 2L, "Insert 1,2")]
    [InlineData("operations: [insert, delete]", 1L, 2L, "")]
    [InlineData("where: v > 0 }, { table: shop.t, key: [v] }, { table: shop.u, where: v < 0", 0L, 2L, "Insert 1,2")]
    [InlineData("where: v > 5 }, { table: shop.t, where: v > 0", 1L, 2L, "Update 1,2")]
    public void An_update_becomes_what_the_consumer_needs(string rule, long? before, long? after, string sent) =>
        Assert.Equal(sent, string.Join(' ', Apply($"rules: [{{ table: shop.*, {rule} }}]", Update(before, after))
            .Select(one => $"{one.Kind} {Consumer.Text(one.Row!)}")));

    [Fact]
    public void A_snapshot_follows_the_condition_but_not_the_operations()
    {
        const string Rules = "rules: [{ table: shop.t, where: v > 0, operations: [delete] }]";
        int Count(long value) =>
            Apply(Rules, Update(0, value) with { Kind = ChangeKind.Snapshot, Before = null }).Count;

        Assert.Equal((1, 0), (Count(1), Count(0)));
    }

    [Fact]
    public void Each_kind_of_value_is_compared_as_in_SQL()
    {
        (ColumnKind Kind, object Value, string Literal, string Other)[] cases =
        [
            (ColumnKind.Integer, ulong.MaxValue, "18446744073709551615", "18446744073709551614"),
            (ColumnKind.Bits, 5UL, "b'101'", "4"),
            (ColumnKind.Decimal, "-10.50", "-10.5", "-10.51"),
            (ColumnKind.Double, 1e-7, "0.0000001", "0"),
            (ColumnKind.Text, "10", "'10'", "'010'"),
            (ColumnKind.Date, new DateOnly(2024, 2, 29), "'2024-02-29'", "'2024-02-29 00:00:01'"),
            (ColumnKind.Timestamp, DateTimeOffset.UnixEpoch.AddTicks(10), "'1970-01-01 00:00:00.000001'",
                "'1970-01-01'"),
            (ColumnKind.Time, -new TimeSpan(100, 2, 3), "'-100:02:03'", "'100:02:03'"),
        ];

        Assert.All(cases, one =>
        {
            var row = new ChangeRow(new ChangeTable("s", "t", [new("v", one.Kind)], []), one.Value);
            bool Holds(string literal) =>
                new RowCondition($"v = {literal}", _ => 0, _ => TextCollation.Exact).Holds(row);
            Assert.Equal((true, false), (Holds(one.Literal), Holds(one.Other)));
        });
    }

    [Theory]
    [InlineData("key: [w] }]", "shop.t has no such column")]
    [InlineData("partition: [v] }]", "not part of its key")]
    [InlineData("key: [v] }]\ncolumns: [{ table: shop.t, mask: [v] }]", "a column rule masks, hashes or drops")]
    [InlineData("where: v = 1 }]\ncolumns: [{ table: shop.t, hash: [v] }]", "a column rule masks, hashes or drops")]
    [InlineData("where: \"v = 'a'\" }]", "cannot be evaluated for the row (id = 1) of shop.t")]
    [InlineData("where: 'v >' }]", "Write an SQL condition")]
    [InlineData("where: 'v > NOW()' }]", "Use a fixed date")]
    [InlineData("operations: [] }]", "The list is empty")]
    [InlineData("operations: [upsert] }]", "not one of insert")]
    [InlineData("topic: '{db}' }]", "It can have letters")]
    [InlineData("key: [v] }]\nformat: outbox", "not apply to an outbox")]
    [InlineData("}]", "A rule needs")]
    public void A_rule_that_cannot_work_says_why(string rule, string why) => Assert.Contains(
        why, Assert.Throws<FeedException>(() => Apply($"rules: [{{ table: shop.t, {rule}", Update(1, 2))).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("orders", "orders orders", 0)]
    [InlineData("{feed}-{table}", "f-b_c f-c", 0)]
    [InlineData("{schema}_{table}", "a_b_c a_b_c", 1)]
    public void Tables_share_a_topic_only_on_purpose(string topic, string topics, int warnings)
    {
        var routes = TableRoutes.Of(
            WrittenLog.SpecOf($"tables: ['a*.*']\nrules: [{{ table: '*.*', topic: '{topic}' }}]", Kafka),
            [new("a", "b_c"), new("a_b", "c")]);

        Assert.Equal(
            (topics, warnings),
            (string.Join(' ', routes.Lines.Select(line => line.Split(' ')[^1]).Order()), routes.Warnings.Length));
    }

    [Fact]
    public void The_two_halves_of_a_change_stay_in_one_batch()
    {
        var gathered = new Gathering();
        const string Rules = "rules: [{ table: shop.t, key: [v] }]";
        gathered.Add([.. Apply(Rules, Update(1, 2)), .. Apply(Rules, Update(2, 3) with { Number = 1 })], null, null);

        Assert.Equal([0, 0], gathered.Take(1, cuts: true).Changes.Select(one => one.Number));
    }

    [Fact]
    public void Rules_that_change_after_the_start_leave_a_note()
    {
        var log = new WrittenLog("rules: [{ table: shop.t, where: id > 0 }]");
        log.Insert("t", "a");
        log.Insert("t", "a");
        Assert.Empty(log.Status.Notes);

        log.Spec = WrittenLog.SpecOf("rules: [{ table: shop.t, where: id > 1 }]");
        log.Open();

        Assert.StartsWith("AO-CAP-8209", Assert.Single(log.Status.Notes), StringComparison.Ordinal);
    }

    [Fact]
    public void A_rename_out_of_a_rule_stops_the_feed_until_the_new_name_has_it()
    {
        const string Rename = "RENAME TABLE t TO u";

        Assert.Throws<FeedException>(() => new WrittenLog("rules: [{ table: shop.t, where: id > 0 }]").Run(Rename));
        Assert.NotEmpty(
            new WrittenLog("truncate: true\nrules: [{ table: shop.?, where: id > 0 }]").Run(Rename).Snapshots);
    }

    [Theory]
    [InlineData("v", 1)]
    [InlineData("v, id", 0)]
    public void The_check_warns_of_a_key_that_may_not_be_unique(string key, int warnings) => Assert.Equal(
        warnings,
        TableCheck.Of(WrittenLog.SpecOf($"rules: [{{ table: shop.t, key: [{key}] }}]"), [Table])
            .Count(one => one.IsWarning));

    private static Change Update(long? before, long? after) => new(
        ChangeKind.Update, Table, new(Table, 1L, before), new(Table, 1L, after), new(1, DateTimeOffset.UnixEpoch));

    private static List<Change> Apply(string file, Change change)
    {
        List<Change> sent = [];
        new RowRules(WrittenLog.SpecOf(file, Kafka)).Apply(change, sent);
        return sent;
    }
}
