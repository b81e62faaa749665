using System.ComponentModel.DataAnnotations.Schema;

namespace ActorOrchestrator.ChangeCapture.Mapping;

/// <summary>Describes the members of a type that the rows of a table do not fill. Pure.</summary>
internal static class MappingGaps
{
    /// <returns>A sentence for each member.</returns>
    public static IEnumerable<string> Of(Type type, ChangeTable table)
    {
        if (MappingPlan.Inspect(type, table, out string? ambiguity) is not { } plan)
        {
            return [ambiguity!];
        }

        IEnumerable<string> withoutColumn = plan.Bindings.Where(binding => !binding.IsFilled)
            .Select(binding => $"{binding} has no column {binding.Name} in {table}.");
        IEnumerable<string> withoutSetter =
            from member in MemberAccess.PublicMembersOf(type)
            where !MappedType.Of(type).Members.Any(one => one.Name.Equals(member.Name, StringComparison.Ordinal))
            where !Attribute.IsDefined(member, typeof(NotMappedAttribute))
            let attribute = (ColumnAttribute?)Attribute.GetCustomAttribute(member, typeof(ColumnAttribute))
            let column = table.Resolve(attribute?.Name ?? member.Name)
            where column >= 0 && !plan.UsedColumns.Contains(column)
            select $"{Names.Of(type)}.{member.Name} has no setter for {table}.{table.Columns[column].Name}.";
        return withoutColumn.Concat(withoutSetter);
    }

    /// <summary>The members at which a NULL would block the feed.</summary>
    public static IEnumerable<string> AtNull(Type type, ChangeTable table) =>
        from binding in MappingPlan.Inspect(type, table, out _)?.Bindings ?? []
        where binding.Type.Type == type && !binding.Member.AllowsNull && table.NullableColumns.Contains(binding.Column)
        select $"{binding} is not nullable, but {table}.{table.Columns[binding.Column].Name} is.";
}
