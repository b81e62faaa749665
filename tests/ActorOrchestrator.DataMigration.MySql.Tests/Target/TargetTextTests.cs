using System.Text;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using Payload = ActorOrchestrator.MySql.Wire.Payload;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: names and values stay text, in SQL and in messages.
/// Method: hostile inputs, and the exact text that they become.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class TargetTextTests
{
    [Theory]
    [InlineData("int", "\"1);DROP TABLE t\"", null)]
    [InlineData("int", "\"\"", null)]
    [InlineData("decimal(9,2)", "\"1.--\"", null)]
    [InlineData("decimal(9,2)", "1.505", null)]
    [InlineData("decimal(9,2)", "1.500", "1.500")]
    [InlineData("double", "\"NaN\"", null)]
    [InlineData("float", "1e39", null)]
    [InlineData("date", "\"' OR ''='\"", @"'\' OR \'\'=\''")]
    [InlineData("text", "\"\\u0027\\\\\"", @"'\'\\'")]
    [InlineData("text", "{\"$b64\":\"/w==\"}", null)]
    [InlineData("blob", "{\"$b64\":\"');--\"}", null)]
    [InlineData("text", """{"$hex":"5C","charset":"sjis"}""", "_sjis x'5C'")]
    [InlineData("text", """{"$hex":"5C');--","charset":"sjis"}""", """'{"$hex":"5C'');--","charset":"sjis"}'""")]
    [InlineData("json", "\"[1.5, 12345678901234567890]\"", "'[1.5, 12345678901234567890]'")]
    [InlineData("json", "\"[1.50, 1e-7, \\\"'\\\"]\"", "CAST(JSON_ARRAY(1.50,0.0000001e0,'''') AS JSON)")]
    [InlineData("json", "\"[1.00000000000000000001e99]\"", null)]
    [InlineData("json", """{"$json":"\"')\"","opaque":[0]}""", "CAST(CAST(''')' AS DATE) AS JSON)")]
    public void A_value_is_one_literal_or_is_refused(string type, string json, string? literal) =>
        Assert.Equal(literal, LiteralOf(new TargetColumn("v", type), json));

    [Theory]
    [InlineData("\"[19.90]\"", true)]
    [InlineData("\"[0.12345678901234567890123]\"", false)]
    public void A_server_without_decimals_in_documents_gets_only_what_a_double_holds(string json, bool fits) =>
        Assert.Equal(fits, LiteralOf(new TargetColumn("v", "json") { KeepsDecimals = false }, json) is not null);

    [Fact]
    public void Only_collations_are_translated_not_names_and_texts()
    {
        const string Quotes = @"`COLLATE a_0900_bin\` DEFAULT 'it\'s'' COLLATE a_0900_bin'";
        var collations = new Collations(new HashSet<string> { "a_nopad_bin" });

        Assert.Equal(
            $"{Quotes} collate = a_nopad_bin", collations.Translate($"{Quotes} collate = 'A_0900_bin'", out _));
    }

    [Fact]
    public void A_servers_message_is_quoted_on_one_line() =>
        Assert.Equal("a b", ServerErrors.Quote("a\r\nb."));

    private static string? LiteralOf(TargetColumn column, string json)
    {
        var sql = new Payload();
        return SqlLiteral.TryWrite(sql, column, CellJson.Parse(json)) ? Encoding.UTF8.GetString(sql.Head) : null;
    }
}
