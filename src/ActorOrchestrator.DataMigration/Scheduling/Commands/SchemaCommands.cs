using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Decides whether a table gets the schema that an operator says it has.</summary>
internal static class SchemaCommands
{
    private const string Unusable = "AO-SCH-4047";

    /// <param name="command">About a source that the task has.</param>
    /// <param name="tick">The tick.</param>
    public static Ruling Set(MigrationCommand.SetSchema command, MasterTick tick)
    {
        (string task, string source, TableName table, _, bool sync) = command;
        var subtask = new SubtaskId(source, task);
        if (tick.Snapshot.Get(tick.Keys.Subtasks, subtask) is not Lookup<SubtaskConfig>.Found { Value: var config }
            || tick.Snapshot.Get(tick.Keys.SubtaskStages, subtask)
                is not Lookup<StageRecord>.Found { Value.Expect: Stage.Paused })
        {
            return new Ruling.Refuse(
                "AO-SCH-4046", $"Task \"{task}\" is not paused on {source}. "
                + $"Run `ao dm task pause {ShellWord.Of(task)} -s {ShellWord.Of(source)}`.");
        }

        if (sync && config.ShardMode is not ShardMode.Optimistic)
        {
            return new Ruling.Refuse(
                "AO-SCH-4048", $"Task \"{task}\" is not in optimistic mode: it has no lock to update.");
        }

        try
        {
            var record = new ForcedSchemaRecord(Read(command, config), sync);
            return new Ruling.Accept(tick.Journaled(
                tick.Group($"schema/{task}/{source}/{table}").Mutate(
                    tick.Keys.ForcedSchemas, new ShardTableId(task, source, table.Schema, table.Table),
                    _ => Patch.Set(record)),
                $"task:{task}", $"An operator replaced the schema of {table} on {source}."));
        }
        catch (DdlException wrong)
        {
            return new Ruling.Refuse(Unusable, wrong.Reason);
        }
    }

    /// <summary>The schema in normal form.</summary>
    /// <exception cref="DdlException">It is unusable.</exception>
    private static string Read(MigrationCommand.SetSchema command, SubtaskConfig config)
    {
        TableName table = command.Table;
        if (!new TableFilter(config.Filter, config.Matching).Passes(table))
        {
            throw Wrong($"Task \"{command.Task}\" leaves {table} out, so it has no schema there.");
        }

        if (DdlStatement.Parse(command.Statement, table.Schema) is not [CreateTable create])
        {
            throw Wrong("The statement is not a CREATE TABLE with columns.");
        }

        string schema = create.Schema.ToSql(table.Table);
        return (TableName)create.Table != table ? throw Wrong($"The statement is for {create.Table}, not for {table}.")
            : schema.Length > Limits.SchemaLength ? throw Wrong(
                $"The schema of {table} has {schema.Length} characters. The limit is {Limits.SchemaLength}.")
            : schema;
    }

    private static DdlException Wrong(string reason) => new(Unusable, reason);
}
