using System.Runtime.CompilerServices;

namespace ActorOrchestrator.ChangeCapture.Mapping;

/// <summary>Maps rows to one type. Thread-safe.</summary>
internal static class RowMapper<T>
{
    // A table is immutable and shared by its rows, and its plan is collected with it.
    private static readonly ConditionalWeakTable<ChangeTable, MappingPlan> Plans = [];

    /// <exception cref="InvalidOperationException">No row can be mapped to the type.</exception>
    public static void RequireMappable() => MappedType.Of(typeof(T));

    public static T Map(ChangeRow row) => (T)PlanOf(row.Table).Map(row);

    public static MappingPlan PlanOf(ChangeTable table) =>
        Plans.GetValue(table, static table => MappingPlan.Of(MappedType.Of(typeof(T)), table));
}
