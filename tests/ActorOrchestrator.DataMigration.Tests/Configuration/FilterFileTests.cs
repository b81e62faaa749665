using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: filters mean what DM's do, in task files and in source files, and mistakes in them are told.
/// Method: files as people write them.
/// </summary>
public sealed class FilterFileTests
{
    private const string Task = """
        name: t
        target-database: { kind: memory }
        mysql-instances: [{ source-id: s1, filter-rules: [f] }]
        filters:
          f: 
        """;

    private const string Source = """
        source-id: s1
        from: { directory: ./events }
        filters:
          - 
        """;

    [Fact]
    public void A_filter_is_read_whole()
    {
        const string Text = """
            { schema-pattern: "shard_*", table-pattern: t, events: [Delete, all ddl], sql-pattern: [^DROP], action: Do }
            """;

        EventFilter task = TaskFile.Read(Task + Text, "task.yaml").Value!.Filters["f"];
        EventFilter source = Assert.Single(SourceFile.Read(Source + Text, "source.yaml").Value!.Filters);

        Assert.All([task, source], filter =>
        {
            Assert.Equal(("shard_*", "t", FilterAction.Do), (filter.SchemaPattern, filter.TablePattern, filter.Action));
            Assert.Equal(["Delete", "all ddl"], filter.Events.AsEnumerable());
            Assert.Equal(["^DROP"], filter.SqlPattern.AsEnumerable());
        });
    }

    [Theory]
    [InlineData("{ events: [all] }", "AO-CFG-4110", "is missing")]
    [InlineData("{ schema-pattern: '*' }", "AO-CFG-4110", "names no events")]
    [InlineData("{ schema-pattern: '*', events: [truncate-table] }", "AO-CFG-4110", "Did you mean truncate table?")]
    [InlineData("{ schema-pattern: '*', events: [sleep] }", "AO-CFG-4110", "drop column, drop database")]
    [InlineData("{ schema-pattern: '*', events: [all], action: Drop }", "AO-CFG-4110", "Allowed: Ignore, Do, Error.")]
    [InlineData("{ schema-pattern: '~(', events: [all] }", "AO-CFG-4115", "is not a valid pattern")]
    [InlineData("{ schema-pattern: '*', sql-pattern: ['('] }", "AO-CFG-4115", "which is not a valid pattern")]
    [InlineData("{ schema-pattern: '*', sql-pattern: ['(a)\\1'] }", "AO-CFG-4115", "backreference")]
    public void A_mistake_is_told(string filter, string code, string says)
    {
        ConfigError task = Assert.Single(TaskFile.Read(Task + filter, "task.yaml").Errors);
        ConfigError source = Assert.Single(SourceFile.Read(Source + filter, "source.yaml").Errors);

        Assert.Equal((code, 5), (task.Code, task.Line));
        Assert.Equal((code, 4), (source.Code, source.Line));
        Assert.All([task, source], error =>
            Assert.Contains(says, $"{error.Message} {error.Fix}", StringComparison.Ordinal));
    }
}
