using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm schema set</c>.</summary>
internal sealed class SchemaSet : ChangeVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task. It must be paused on this source.");
    private readonly Places _places;
    private readonly Option<bool> _sync =
        Flag("--sync", "Also updates the table's lock, which accepts the schema as is (optimistic mode).");

    private string _statement = "";

    public SchemaSet()
        : base(
            "set", "Overrides the schema that a task tracks for a source table.",
            "ao dm schema set orders -s east -t shop.orders orders.sql")
    {
        Add(_task);
        _places = new Places(
            this, Place.Source, Place.Table("The source table, such as shop.orders."),
            new Place("FILE", "File with the table's CREATE TABLE statement; - for standard input."));
        Add(_sync);
    }

    /// <inheritdoc/>
    protected override async Task ReadAsync(Call call, CancellationToken stop) =>
        _statement = await ReadTextAsync(call.Shell, _places.Read(call.Arguments)[2]!, stop);

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        ImmutableArray<string?> said = _places.Read(call.Arguments);
        (string task, string source) = (call.Arguments.GetRequiredValue(_task), said[0]!);
        TableName table = Names.TableOf(said[1]!);
        bool sync = call.Arguments.GetValue(_sync);
        var id = new ShardTableId(task, source, table.Schema, table.Table);
        return
        [
            new(
                new MigrationCommand.SetSchema(task, source, table, _statement, sync),
                $"schema of {table} on {source}",
                $"is replaced when task {task} resumes{(sync ? ", and its lock is updated" : "")}")
            {
                Asks = true,
                WaitsFor = later => later.View.Snapshot.Get(later.View.Keys.ForcedSchemas, id)
                    is Lookup<ForcedSchemaRecord>.Absent ? null : $"Task {task} has not resumed on {source}.",
            },
        ];
    }
}
