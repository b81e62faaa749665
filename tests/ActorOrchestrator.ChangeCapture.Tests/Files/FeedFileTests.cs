using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Tests.Messages;

namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>Goal: a file means what it says, or is refused. Method: texts, and changes made by hand.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class FeedFileTests
{
    private const string Head = "name: shop\nsource: { type: mysql, hosts: db, user: u }\ntables: ['*.*']\n"
        + "sink: { type: file, folder: out }\n";

    private static readonly ChangeOrigin Origin = new(7, DateTimeOffset.UnixEpoch) { Connector = "mysql" };

    [Fact]
    public void Accepted_gaps_are_stored_with_the_feed_and_an_unknown_kind_is_refused()
    {
        FeedSpec spec = FeedDefinition.Parse(Head + "accept: { shop.items: [cascades] }").Unresolved();
        Assert.True(spec.Accept.Accepts(new("shop", "items"), GapKinds.Cascades));
        Assert.False(spec.Accept.Accepts(new("shop", "items"), GapKinds.Truncates));

        FeedException refusal = Assert.Throws<FeedException>(() => FeedDefinition.Parse(Head + "accept: { a.b: all }"));
        Assert.StartsWith(
            "line 5: accept.a.b: 'all' is not a kind of gap.", Assert.Single(refusal.Details), StringComparison.Ordinal);
    }

    [Fact]
    public void All_mistakes_are_told_at_once_with_their_lines_and_without_secrets() => Assert.Equal<string>(
        [
            "line 1: name: It must be 1 to 63 of a-z, 0-9, - and _.",
            "line 4: source.hosts: Each server must be a host with an optional port, such as db1:3306.",
            "line 2: source.user: It is missing. Write user: feed",
            "line 5: source.password: Secrets are not stored. Write password: ${env:NAME} or ${file:PATH}.",
            "line 6: tables: 'shop' is not of the form schema.table, such as shop.* or !shop.tmp_*.",
            "line 1: hash-key: It is missing. Write hash-key: ${env:HASH_KEY}",
            "line 8: sink.acks: A feed cannot change this option. Remove it.",
            "line 9: snapshots: Unknown field. Did you mean snapshot?",
        ],
        Assert.Throws<FeedException>(() => FeedDefinition.Parse("""
            name: My/Shop
            source:
              type: mysql
              hosts: db1:x
              password: hunter2
            tables: [shop]
            columns: [{ table: shop.c, hash: email }]
            sink: { type: kafka, brokers: k1, acks: 0 }
            snapshots: none
            """)).Details);

    [Theory]
    [InlineData("")]
    [InlineData("- a")]
    [InlineData(Head + "name: again")]
    [InlineData(Head + "---\nname: second")]
    [InlineData(Head + "columns:\n  - !shop.tmp")]
    [InlineData(Head + "columns: *all")]
    [InlineData(Head + "columns: [[[[[[[[[[[[]]]]]]]]]]]]")]
    [InlineData(Head + "hash-key: ${KEY}")]
    [InlineData("{ name: a, source: { type: etcd, prefix: / }, sink: { type: x } }")]
    public void What_could_be_misread_is_refused(string text) =>
        Assert.Equal("AO-CAP-8100", Assert.Throws<FeedException>(() => FeedDefinition.Parse(text)).Code);

    [Fact]
    public void An_empty_variable_is_not_a_value() => Assert.Equal(
        "hash-key: K is not set, or is empty. Set it where the feed runs.",
        Assert.Single(Assert.Throws<FeedException>(
            () => FeedDefinition.Parse(Head + "hash-key: ${env:K}").Resolve(_ => "")).Details));

    [Theory]
    [InlineData("shop.* !shop.*_tmp", "Shop.Orders", true)]
    [InlineData("shop.* !shop.*_tmp", "shop.a_tmp", false)]
    [InlineData("*.*", "mysql.user", false)]
    [InlineData("shop.*", "shop._t_gho", false)]
    [InlineData("shop._t_old", "shop._t_old", true)]
    [InlineData("shop.`a*`", "shop.ab", false)]
    public void The_last_rule_that_matches_decides(string rules, string table, bool passes) => Assert.Equal(
        passes, new TableFilter(rules.Split(' ')).Passes(new(table.Split('.')[0], table.Split('.')[1])));

    [Fact]
    public void Column_rules_apply_to_both_images_and_to_the_key()
    {
        FeedSpec spec =
            Spec("hash-key: ${env:K}\ncolumns: [{ table: s.*, hash: [ID], mask: [phone, fax], keep: name }]");
        ChangeRow row =
            Row("id,name,phone,fax,password", "The quick brown fox jumps over the lazy dog", "Ann", "1", null, "x");
        const string Hash = "f7bc83f430538424b13298e6aa6fb143ef4d59a14946175997479dbc2d1a3cd8";
        const string Sent = $$"""{"id":"{{Hash}}","name":"Ann","phone":"****","fax":null}""";

        Change change = new ColumnRules(spec).Apply(new Change(ChangeKind.Update, row.Table, row, row, Origin));

        Message message = Assert.Single(Written.Messages(spec, change));
        Assert.Equal(("shop.s.t", $$"""{"id":"{{Hash}}"}"""), (message.Topic, Encoding.UTF8.GetString(message.Key!)));
        Assert.StartsWith(
            $$"""{"before":{{Sent}},"after":{{Sent}},"source":{""",
            Encoding.UTF8.GetString(message.Value!), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("columns: [{ table: s.t, drop: id }]", "part of the primary key")]
    [InlineData("columns: [{ table: s.t, drop: pasword }]", "has no column pasword")]
    [InlineData("columns: [{ table: s.tt, drop: password }]", "No table of the feed matches")]
    [InlineData("format: outbox", "lacks aggregatetype, aggregateid, type, payload")]
    public void A_rule_that_does_not_fit_is_found(string rule, string finding) => Assert.Contains(
        finding, Assert.Single(TableCheck.Of(Spec(rule), [Row("id,password", "", "").Table])).Reason,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("row", ChangeKind.Delete,
        """{"topic":"shop.s.t","key":{"id":"e1"},"value":null,"headers":{"op":"d","ts":"7"}}""")]
    [InlineData("outbox", ChangeKind.Delete, null)]
    [InlineData("outbox", ChangeKind.Insert,
        """{"topic":"outbox.event.big_order","key":"12","value":{"a":1},"""
        + "\"headers\":{\"id\":\"e1\",\"type\":\"paid\",\"ts\":\"7\"}}")]
    public void Other_formats_carry_topic_key_and_headers_on_one_line(string format, ChangeKind kind, string? line)
    {
        ChangeRow row =
            Row("id,aggregatetype,aggregateid,type,payload", "e1", "big order", "12", "paid", "{\n \"a\": 1}");
        var change = new Change(
            kind, row.Table, kind is ChangeKind.Delete ? row : null, kind is ChangeKind.Insert ? row : null, Origin);

        Assert.Equal(line, Written.Lines(Spec($"format: {format}"), change).SingleOrDefault());
    }

    private static FeedSpec Spec(string more) => FeedDefinition.Parse(Head + more).Resolve(_ => "key");

    private static ChangeRow Row(string columns, params object?[] values) => new(
        new ChangeTable("s", "t", [.. columns.Split(',').Select(name => new ChangeColumn(name, ColumnKind.Text))], [0]),
            values);
}
