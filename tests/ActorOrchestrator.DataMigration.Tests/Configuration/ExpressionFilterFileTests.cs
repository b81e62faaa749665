using System.Buffers;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: filters by values are written as in DM, and a mistake is told with its place before anything starts.
/// Method: files as people write them.
/// </summary>
public sealed class ExpressionFilterFileTests
{
    private const string Task = """
        name: t
        target-database: { kind: memory }
        mysql-instances: [{ source-id: s1, expression-filters: [f] }]
        expression-filter:
          f: 
        """;

    [Fact]
    public void A_filter_is_read_whole()
    {
        Parsed<TaskConfig> task = TaskFile.Read(
            Task + """
                { schema: shop, table: orders, insert-value-expr: "id < 0", update-old-value-expr: "id % 2 = 0",
                      update-new-value-expr: "id % 2 = 1", delete-value-expr: "id IN (1, 2)" }
                """,
            "task.yaml");

        Assert.Empty(task.Errors);
        Assert.Equal("f", Assert.Single(task.Value!.Instances[0].ExpressionFilters));
        Assert.Equal(
            new ExpressionFilter("shop", "orders", "id < 0", "id % 2 = 0", "id % 2 = 1", "id IN (1, 2)"),
            task.Value.ExpressionFilter["f"]);
    }

    [Fact]
    public void The_worker_reads_what_the_file_says()
    {
        var filter = new ExpressionFilter("shop", "orders", UpdateOldValueExpr: "id < 0 AND 'ä' = \"'\"");
        var codec = new StoredCodec<SubtaskConfig>(DmJson.Default.SubtaskConfig);
        var buffer = new ArrayBufferWriter<byte>();

        codec.Write(new SubtaskConfig("t", "s1") { ExpressionFilters = [filter] }, buffer);

        Assert.Equal([filter], codec.Read(buffer.WrittenSpan).ExpressionFilters.AsEnumerable());
    }

    [Theory]
    [InlineData("{ table: t, insert-value-expr: 'id = 1' }", "AO-CFG-4110", ".schema (task.yaml:5) is missing")]
    [InlineData("{ schema: s, insert-value-expr: 'id = 1' }", "AO-CFG-4110", ".table (task.yaml:5) is missing")]
    [InlineData("{ schema: '~(', table: t, insert-value-expr: 'id = 1' }", "AO-CFG-4115", "is not a valid pattern")]
    [InlineData("{ schema: s, table: t }", "AO-CFG-4110", "has no expression")]
    [InlineData("{ schema: s, table: t, insert-expr: '1' }", "AO-CFG-4109", "insert-value-expr")]
    [InlineData("{ schema: s, table: t, insert-value-expr: 'id = ' }", "AO-CFG-4116", "At character 6 the")]
    [InlineData("{ schema: s, table: t, delete-value-expr: 'id == 1' }", "AO-CFG-4116", "At character 5 there")]
    [InlineData("{ schema: s, table: t, update-new-value-expr: 'pi() = 1' }", "AO-CFG-4116", "pi is not supported")]
    [InlineData("{ schema: s, table: t, update-old-value-expr: \"a = 'x\" }", "AO-CFG-4116", "5 is not terminated")]
    public void A_mistake_is_told_with_its_place(string filter, string code, string says)
    {
        ConfigError error = Assert.Single(
            TaskFile.Read(Task + filter, "task.yaml").Errors,
            error => error.Code.Equals(code, StringComparison.Ordinal));

        Assert.Equal(5, error.Line);
        Assert.Contains(says, $"{error.Message} {error.Fix}", StringComparison.Ordinal);
    }

    [Fact]
    public void An_expression_cannot_harm_who_reads_it()
    {
        string deep = $"{new string('(', 1_000)}1{new string(')', 1_000)}";

        Assert.Contains("at most 50", Problem(deep), StringComparison.Ordinal);
        Assert.Contains("at most 50", Problem($"{new string('-', 1_000)} 1"), StringComparison.Ordinal);
        Assert.Contains(
            "at most 50", Problem(string.Concat(Enumerable.Repeat("NOT ", 1_000)) + "1"), StringComparison.Ordinal);
        Assert.Contains("The limit is 4096", Problem(new string('1', 5_000)), StringComparison.Ordinal);

        static string Problem(string expression) => Assert.Single(TaskFile.Read(
            $"{Task}{{ schema: s, table: t, insert-value-expr: '{expression}' }}", "task.yaml").Errors).Message;
    }
}
