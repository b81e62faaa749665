using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Tests.Configuration;

/// <summary>
/// Goal: a worker of version 0.2.0 runs every subtask that it understands, and none whose rules it would pass over.
/// Method: the form that a task's subtask is stored in.
/// </summary>
public sealed class SubtaskFormTests
{
    [Theory]
    [InlineData("", "", SubtaskConfig.ConnectorForm)]
    [InlineData("mydumper: { where: 'id > 1' }", "", SubtaskConfig.RulesForm)]
    [InlineData("loader: { on-duplicate-logical: ignore }", "", SubtaskConfig.RulesForm)]
    [InlineData("filter-rules: [f]", "events: [drop table]", SubtaskConfig.ConnectorForm)]
    [InlineData("filter-rules: [f]", "events: [drop table], action: Error", SubtaskConfig.RulesForm)]
    [InlineData("filter-rules: [f]", "events: [drop column]", SubtaskConfig.RulesForm)]
    public void Only_a_new_rule_needs_the_new_form(string instance, string filter, int form)
    {
        string file = $$"""
            name: t
            task-mode: all
            target-database: { host: db, user: root }
            mysql-instances: [{ source-id: s, {{instance}} }]
            filters: { {{(filter is "" ? "" : $"f: {{ schema-pattern: '*', {filter} }}")}} }
            """;
        var source = new SourceConfig("s", "mysql") { From = new() { Server = new("db") } };

        TaskConfig task = TaskFile.Read(file, "task.yaml", new FileContext()).Value!;

        Assert.Equal(form, Assert.Single(TaskSplitter.Split(task, _ => source)).Form);
    }
}
