using System.Buffers;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Follows the columns that migrations have added to a table through statements. Pure.</summary>
/// <remarks>Invariant: a change that was stored before a column got its entry is older than the column. An entry may
/// be left out at any time, since a delivery then fails instead of guessing.</remarks>
internal static class AddedColumns
{
    private const int MaxColumns = 64;
    private const int MaxValueBytes = 256;

    public static ImmutableArray<AddedColumn> After(ImmutableArray<AddedColumn> known, ColumnEdits edits)
    {
        IEnumerable<AddedColumn> kept =
            from column in known
            let move = Array.Find(edits.Moves, move => Names.AreAlike(move.Old, column.Name))
            let name = move.Old is null ? column.Name : move.New
            where name is not null
            select column with { Name = name, IsRequired = column.IsRequired || IsMadeRequired(name) };

        // The table may have had a column that is added with IF NOT EXISTS.
        IEnumerable<AddedColumn> added = edits.Additions.Where(add => !add.IsConditional)
            .Select(add => EntryOf(add.Definition.Column, edits.Statement)).OfType<AddedColumn>();

        // An online schema change that is started again repeats its statement.
        return
        [
            .. kept.Where(column => !edits.Additions.Any(add => Names.AreAlike(add.Column, column.Name)))
                .Concat(added).TakeLast(MaxColumns),
        ];

        bool IsMadeRequired(string name) => edits.Parts.OfType<ModifyColumn>()
            .Any(change => change.Definition.Column is { IsNullable: false } to && Names.AreAlike(to.Name, name));
    }

    private static AddedColumn? EntryOf(ColumnSchema definition, LoggedDdl statement)
    {
        if (RowUpgrade.ValueOfExistingRows(definition, statement) is not { Length: <= MaxValueBytes } value)
        {
            return null;
        }

        ColumnKind kind = LoggedDefinition.ColumnOf(definition).Kind;
        var text = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(text))
        {
            StoredCell.Write(json, value, kind);
        }

        return new AddedColumn(definition.Name, kind, JsonElement.Parse(text.WrittenSpan))
        {
            IsRequired = !definition.IsNullable,
        };
    }
}
