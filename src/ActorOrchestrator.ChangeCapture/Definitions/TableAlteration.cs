using System.Text;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Schemas.Servers;

namespace ActorOrchestrator.ChangeCapture.Definitions;

/// <summary>Applies the parts of one ALTER TABLE to a definition, or reverses them. Pure.</summary>
/// <remarks>Columns must fit exactly. Indexes need not: a server adds and drops some by itself, and a feed only needs
/// them to choose the key of a table without a primary key. It does not need foreign keys at all.</remarks>
internal static class TableAlteration
{
    public static IndexSchema? KeyIndexOf(TableSchema table) => table.Index(IndexSchema.Primary) ?? table.Indexes
        .Where(index => index.IsUnique && index.Details.Method is not "HASH" && !LoggedColumns.NeedsHash(table, index)
            && index.Columns.All(part => part.Length is 0 && table.Column(part.Name) is { IsNullable: false }))
        .MinBy(index => (index.Columns.Any(part => IsVirtual(table.Column(part.Name)!)), index.Order));

    /// <summary>Whether the rows of any table look the same before and after it.</summary>
    public static bool IsHarmless(DdlStatement part) =>
        part is (DetailChange and not MoveColumn) or AddIndex { Index.IsUnique: false };

    /// <returns>Null if the parts do not fit, so that the definition cannot have been right.</returns>
    public static TableSchema? After(TableSchema before, AlterTable[] written, DdlSession session)
    {
        AlterTable[] parts = [.. Executed(before, written).Select(part => Declarations.Inherit(part, before))];
        TableSchema table = before.WithForeignKeys([]);
        if (parts.OfType<SetCharset>().LastOrDefault(set => set.Converts) is { } convert)
        {
            Charset charset = convert.Charset.In(table.Charset);
            table = table.With(
                [.. table.Columns.Select(column => column with { Type = Converted(column.Type, charset, session) })]);
        }

        try
        {
            TableSchema after = KeyResolver.Resolve(parts, table, session).After;
            bool addsPrimaryKey = parts.OfType<AddIndex>().Any(add => add.Index.IsPrimary);
            after = addsPrimaryKey ? Declarations.WithPrimaryKey(after) : after;
            int added = parts.OfType<AddColumn>().DistinctBy(add => add.Column, StringComparer.Ordinal).Count();
            int dropped = parts.OfType<DropColumn>().DistinctBy(drop => drop.Column, StringComparer.Ordinal).Count();
            return after.Columns.Length == before.Columns.Length + added - dropped ? WithKeyOf(before, after) : null;
        }
        catch (DdlException)
        {
            return null;
        }
    }

    /// <returns>Null if the parts do not tell what they have replaced.</returns>
    public static TableSchema? Before(TableSchema after, AlterTable[] parts)
    {
        HashSet<string> added = [with(StringComparer.Ordinal), .. parts.OfType<AddColumn>().Select(add => add.Column)];
        bool hasPrimaryKey = after.Index(IndexSchema.Primary) is not null;
        bool IsReversible(AlterTable part) => IsHarmless(part) || part switch
        {
            AddColumn add => !add.IsConditional && !add.Definition.IsPrimary && after.Column(add.Column) is not null,
            MoveColumn move => added.Contains(move.Column),
            AddIndex { Index.IsPrimary: false } or DropIndex { Index: not IndexSchema.Primary } or RenameIndex =>
                hasPrimaryKey,
            _ => false,
        };

        return parts.All(IsReversible)
            ? added.Aggregate(after, (table, column) => new DropColumn(parts[0].Table, column).Try(table).Schema!)
            : null;
    }

    private static bool IsVirtual(ColumnSchema column) => column is { Generated: not null, IsStored: false };

    /// <summary>Without the parts that the server has left out, and without the places of their columns.</summary>
    private static AlterTable[] Executed(TableSchema before, AlterTable[] parts)
    {
        AlterTable[] done = [.. parts.Where(part => part is not ForeignKeyChange && !part.IsIdleIn(before))];
        HashSet<string?> defined =
        [
            with(StringComparer.Ordinal),
            .. done.Select(part => (part as AddColumn)?.Column ?? (part as ModifyColumn)?.Definition.Column.Name),
        ];
        return [.. done.Where(part => part is not MoveColumn move || defined.Contains(move.Column))];
    }

    /// <summary>What CONVERT TO does beyond changing the character set of texts.</summary>
    private static ColumnType Converted(ColumnType type, Charset charset, DdlSession session)
    {
        static bool IsUtf8(Charset one) => one.Name is "utf8" or "utf8mb4";

        if (type.Name is "JSON" && session.Flavor is ServerFlavor.MariaDb && !IsUtf8(charset))
        {
            return new ColumnType("LONGTEXT") { Charset = charset };
        }

        // Servers keep the bytes of the members of an ENUM or SET, which then mean other characters.
        bool keepsMeaning = (IsUtf8(type.Charset) && IsUtf8(charset))
            || type.Charset.Name.Equals(charset.Name, StringComparison.Ordinal);
        return keepsMeaning
            ? type
            : type with { Elements = [.. type.Elements.Select(one => Ascii.IsValid(one) ? one : EnumMember.Lost)] };
    }

    /// <summary>A unique key that stands in for a primary key keeps that role when an older one loses its NULL.
    /// </summary>
    private static TableSchema WithKeyOf(TableSchema before, TableSchema after) =>
        KeyIndexOf(before) is { IsPrimary: false } key && after.Index(key.Name) is { } same && KeyIndexOf(after) != same
            ? after.With(after.Indexes.Replace(same, same with { Order = after.Indexes.Min(index => index.Order) - 1 }))
            : after;
}
