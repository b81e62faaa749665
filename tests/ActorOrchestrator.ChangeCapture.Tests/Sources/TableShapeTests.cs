using System.Collections.Immutable;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a snapshot asks for what the index serves, and reads values as the log does. Method: the answers
/// to SHOW, written by hand.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class TableShapeTests
{
    [Theory]
    [InlineData("int", "A", "A", " WHERE ((`a` > 2) OR (`a` = 2 AND `b` > 7))")]
    [InlineData("int", "A", "D", " WHERE ((`a` > 2) OR (`a` = 2 AND `b` < 7))")]
    [InlineData("enum('w','x','y','z')", "A", "A", " WHERE ((`a` IN (3, 4)) OR (`a` = 2 AND `b` > 7))")]
    [InlineData("enum('w','x','y','z')", "D", "A", " WHERE ((`a` IN (0, 1)) OR (`a` = 2 AND `b` > 7))")]
    [InlineData("enum('w','x')", "A", "A", " WHERE ((FALSE) OR (`a` = 2 AND `b` > 7))")]
    public void The_next_chunk_follows_the_index(string type, string first, string second, string where)
    {
        SnapshotKey key = Shape(type, null, first, second).Key;
        KeyScan scan = key.Scan([key.Form, "32", "37"], []);

        Assert.Equal(where, scan.Where());
        Assert.Equal(where.Contains("FALSE", StringComparison.Ordinal), scan.OrderBy is " ORDER BY `b`");
    }

    [Fact]
    public void A_place_that_version_0_2_has_stored_is_continued_in_its_order()
    {
        ImmutableArray<string> stored = ["`a` int, `b` int", "32", "37"];
        SnapshotKey key = Shape("int", null, "A", "D").Key;
        KeyScan continued = key.Continuing(stored).Scan(stored, []);

        Assert.Equal(" ORDER BY `a`, `b` DESC", key.Continuing([]).Scan([], []).OrderBy);
        Assert.Equal(" ORDER BY `a`, `b`", continued.OrderBy);
        Assert.Equal(" WHERE ((`a` > 2) OR (`a` = 2 AND `b` > 7))", continued.Where());
        Assert.Equal("", Shape("bigint", null, "A", "A").Key.Scan(stored, []).Where());
    }

    [Theory]
    [InlineData("utf8mb3_bin", "61EDA0BDEDB880", "a😀")]
    [InlineData("latin1_bin", "80", "€")]
    [InlineData("utf8mb3_bin", "EDA0BD", null)]
    [InlineData("ascii_bin", "E9", null)]
    public void A_text_is_exact_or_refused_in_a_snapshot_as_in_the_log(string collation, string hex, string? text)
    {
        var log = new WrittenLog();
        byte[] stored = Convert.FromHexString(hex);
        ChangeRow Selected() => Shape("text", collation, "A", "A").RowOf([stored, "1"u8.ToArray()], new(log.Spec));
        void Logged() => log.Commit(WrittenLog.Row("t", "a", stored, collation));

        if (text is null)
        {
            Assert.Contains("b = 1)", Assert.Throws<FeedException>(Selected).Reason, StringComparison.Ordinal);
            Assert.Throws<FeedException>(Logged);
            return;
        }

        Logged();
        Assert.Equal((text, $"Insert t 1,{text}"), (Selected()[0], log.Sent[0]));
    }

    [Theory]
    [InlineData("char(9)", "utf8mb4_0900_ai_ci", true, false)]
    [InlineData("char(9)", "utf8mb4_0900_ai_ci", false, true)]
    [InlineData("char(9)", "utf8mb4_uca1400_ai_ci", true, true)]
    [InlineData("varchar(9)", "utf8mb4_nopad_bin", true, true)]
    public void Only_MariaDBs_CHAR_without_padding_rules_out_chunks(
        string type, string collation, bool isMariaDb, bool hasChunks) => Assert.Equal(
        hasChunks,
        new TableShape(new("shop", "t"), [["a", type, collation, "NO"]], [Part("a", "A")], isMariaDb).HasChunks);

    [Fact]
    public void What_is_not_sent_is_not_selected()
    {
        var shape = new TableShape(
            new("shop", "t"),
            [["id", "int", null, "NO"], ["a", "text", "latin1_bin", "YES"], ["b", "blob", null, "YES"]],
            [Part("id", "A")]);
        var rules = new ColumnRules(WrittenLog.SpecOf("columns: [{ table: shop.t, mask: [a], drop: [b] }]"));

        Assert.StartsWith(
            "SELECT `id`, IF(`a` IS NULL, NULL, ''), NULL, `id` FROM",
            shape.Select("", 1, rules.NeedsOf(shape.Table)),
            StringComparison.Ordinal);
    }

    private static string?[] Part(string column, string order) =>
        ["t", "0", "PRIMARY", "1", column, order, "0", null, null, "", "BTREE"];

    private static TableShape Shape(string type, string? collation, string first, string second) => new(
        new("shop", "t"),
        [["a", type, collation, "NO"], ["b", "int", null, "NO"]],
        [Part("a", first), Part("b", second)]);
}
