using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>What one ALTER TABLE does to the names of columns. Pure.</summary>
/// <param name="Statement">It may also be of another kind, and then does nothing.</param>
/// <param name="Parts">In the order of execution.</param>
internal sealed record ColumnEdits(LoggedDdl Statement, DdlStatement[] Parts)
{
    /// <summary>Renames and drops, where the new name is null. They happen at once, so two columns can swap names.
    /// </summary>
    public (string Old, string? New)[] Moves { get; } = [.. Parts.SelectMany(MovesOf)];

    public IEnumerable<AddColumn> Additions => Parts.OfType<AddColumn>();

    /// <summary>Its table, and those that an online schema change may replace with that one.</summary>
    public IEnumerable<QualifiedName> Tables =>
        Statement.Names is [var name, ..] ? TableFilter.OriginalsOf(name).Prepend(name) : [];

    public static ColumnEdits Of(LoggedDdl statement) => new(statement, statement.Outline() ?? []);

    private static IEnumerable<(string, string?)> MovesOf(DdlStatement part) => part switch
    {
        RenameColumn rename => [(rename.Column, rename.To)],
        ModifyColumn change when !change.Column.Equals(change.Definition.Column.Name, StringComparison.Ordinal) =>
            [(change.Column, change.Definition.Column.Name)],
        DropColumn drop => [(drop.Column, null)],
        _ => [],
    };
}
