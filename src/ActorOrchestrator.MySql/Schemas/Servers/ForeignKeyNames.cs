using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>Decides which foreign keys a statement drops, and what the server calls those that it adds. Pure.</summary>
/// <remarks>MariaDB and MySQL 5.7 read an ALTER TABLE with a second parser, InnoDB's, when they copy the table. So the
/// result depends on the algorithm, which the binlog does not record.</remarks>
internal static class ForeignKeyNames
{
    /// <summary>Gives a name to each new foreign key.</summary>
    /// <param name="before">The table's keys. The numbers continue behind theirs, even if the statement drops them.
    /// </param>
    public static IEnumerable<AddForeignKey> Numbered(
        IEnumerable<AddForeignKey> additions, ImmutableArray<ForeignKey> before)
    {
        List<ForeignKey> counted = [.. before];
        foreach (AddForeignKey add in additions)
        {
            ForeignKey key = add.Key;
            if (key.Name is "")
            {
                key = key with { Name = ForeignKey.NextName(add.Table.Table, counted) };
                counted.Add(key);
            }

            yield return add with { Key = key };
        }
    }

    /// <summary>The parts of an ALTER TABLE as its server has understood them.</summary>
    public static IEnumerable<AlterTable> AsExecuted(WrittenDdl written, AlterTable[] parts, TableSchema before)
    {
        if (written.Session is not ({ Flavor: ServerFlavor.MariaDb, Version.Major: < 12 } or { Version.Major: < 8 })
            || !parts.Any(part => part is ForeignKeyChange))
        {
            return parts;
        }

        bool isCopy = AsksForCopy(written) || parts.Any(part => NeedsCopy(part, before, written.Session));
        ForeignKey InPlace(ForeignKey key) =>
            parts.OfType<AddForeignKey>().FirstOrDefault(add => ReferenceEquals(add.Key, key))
                is { IndexName: not "" and var name } ? key with { Name = name } : key;

        return parts.Select(part => part switch
        {
            AddForeignKey add when !isCopy => add with { Key = InPlace(add.Key) },
            AddIndex { ImpliedBy: { } key } index when !isCopy => index with { ImpliedBy = InPlace(key) },

            // InnoDB's parser knows only DROP FOREIGN KEY, so the key stays.
            DropForeignKey { IsConstraint: true } when isCopy => null,
            _ => part,
        }).OfType<AlterTable>();
    }

    private static bool AsksForCopy(WrittenDdl written)
    {
        for (var reader = new DdlReader(written.Sql, written.Modes()); !reader.IsAtEnd; _ = reader.Any())
        {
            if (reader.Is("ALGORITHM") && (reader.Is("COPY", 1) || (reader.Is("=", 1) && reader.Is("COPY", 2))))
            {
                return true;
            }
        }

        return false;
    }

    private static bool NeedsCopy(AlterTable part, TableSchema before, DdlSession session) => part switch
    {
        AddForeignKey => !session.SkipsForeignKeyChecks,
        ModifyColumn { Definition.Column.Type: var type } change when before.Column(change.Column)?.Type is { } old =>
            !type.Name.Is(old.Name) || type.IsUnsigned != old.IsUnsigned || type.Length < old.Length,
        SetCharset { Converts: true } => true,
        _ => false,
    };
}
