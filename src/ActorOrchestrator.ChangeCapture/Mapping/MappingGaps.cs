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

    /// <summary>The members whose type no value of their column converts to. Text may convert to anything.</summary>
    public static IEnumerable<string> AtAnyValue(Type type, ChangeTable table)
    {
        var sample = new ChangeRow(table, [.. table.Columns.Select(column => SampleOf(column.Kind))]);
        return from binding in MappingPlan.Inspect(type, table, out _)?.Bindings ?? []
               where binding.IsFilled && sample[binding.Column] is not null && !Converts(binding, sample)
               let column = table.Columns[binding.Column]
               select $"{binding} cannot be read from {table}.{column.Name} ({column.Kind}).";
    }

    private static object? SampleOf(ColumnKind kind) => kind switch
    {
        ColumnKind.Text => null,
        ColumnKind.Integer => 1L,
        ColumnKind.Bits => 1UL,
        ColumnKind.Float => 1f,
        ColumnKind.Double => 1d,
        ColumnKind.Decimal => "1",
        ColumnKind.Date => DateOnly.FromDateTime(DateTime.UnixEpoch),
        ColumnKind.Time => TimeSpan.Zero,
        ColumnKind.DateTime => DateTime.UnixEpoch,
        ColumnKind.Timestamp => DateTimeOffset.UnixEpoch,
        _ => new byte[BinaryGuid.Length],
    };

    private static bool Converts(MemberBinding binding, ChangeRow sample)
    {
        try
        {
            binding.Member.Reader.Read(sample, binding.Column);
            return true;
        }
        catch (Exception failure) when (failure is InvalidCastException or FormatException or OverflowException)
        {
            // The other failures depend on the value.
            return failure is not InvalidCastException;
        }
    }
}
