using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm schema get</c>.</summary>
internal sealed class SchemaGet : LookVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Places _places;

    public SchemaGet()
        : base("get", "Shows the schemas that a task tracks for a source's tables.", "ao dm schema get orders east")
    {
        Add(_task);
        _places = new Places(
            this, Place.Source, Place.Table("The table, such as shop.orders; all by default.", isOptional: true));
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        ImmutableArray<string?> said = _places.Read(arguments);
        TableName? wanted = said[1] is { } table ? Names.TableOf(table) : null;
        (string task, string source) = (arguments.GetRequiredValue(_task), said[0]!);
        Row[] rows =
        [
            .. from entry in picture.View.Snapshot.Entries(picture.View.Keys.ShardTables, task, source)
               let name = new TableName(entry.Key.Schema, entry.Key.Table)
               where wanted is null || name == wanted
               select new Row(name.ToString(), entry.Value.Value.Target.ToString(), entry.Value.Value.Schema),
        ];
        return new Report(["table", "target", new("schema", IsLong: true)], [.. rows])
        {
            Note = rows is [] ? $"Task {task} has no such table registered for {source}." : null,
        };
    }
}
