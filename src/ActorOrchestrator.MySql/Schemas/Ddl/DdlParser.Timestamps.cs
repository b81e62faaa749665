namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <content>What a TIMESTAMP column gets without <c>explicit_defaults_for_timestamp</c>.</content>
internal sealed partial class DdlParser
{
    /// <summary>Whether the next TIMESTAMP column is the first one of a new table.</summary>
    private bool _awaitsFirstTimestamp;

    /// <summary>Whether a column that says neither NULL nor NOT NULL is NOT NULL.</summary>
    private bool IsImplicit(ColumnType type) => type.Name is "TIMESTAMP" && ddl.Session is { ImplicitTimestamps: true };

    /// <summary>A column that is NOT NULL always has a default. If the first TIMESTAMP of the table names neither one
    /// nor ON UPDATE, it gets the time for both; any other gets the zero date.</summary>
    private ColumnSchema WithImplicitDefault(ColumnSchema column)
    {
        if (!IsImplicit(column.Type))
        {
            return column;
        }

        bool isFirst = _awaitsFirstTimestamp || column.Name.Is(ddl.FirstTimestamp ?? "");
        _awaitsFirstTimestamp = false;
        if (column.IsNullable || column.Default is not null || column.Generated is not null)
        {
            return column;
        }

        return isFirst && !column.IsUpdateTime
            ? column with { Default = new DefaultValue(DefaultValue.Now, IsExpression: true), IsUpdateTime = true }
            : column with { Default = column.StandardDefault() };
    }
}
