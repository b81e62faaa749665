using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration;

/// <summary>Filters rows out of a log by their values. Dumps are not filtered.</summary>
/// <remarks>
/// The fields are those of DM's expression filters. An expression is an SQL condition on the columns of a row, such as
/// <c>id % 2 = 0</c>; the rows for which it is true are left out. An empty one leaves none out.
/// </remarks>
/// <param name="Schema">Upstream; a name or a pattern such as <c>shard_*</c>.</param>
/// <param name="Table">Upstream; a name or a pattern such as <c>t_*</c>.</param>
/// <param name="InsertValueExpr">Applies to inserted rows; can use all columns.</param>
/// <param name="UpdateOldValueExpr">
/// Applies to the old values of updated rows, as far as the event has them: the key columns. If
/// <paramref name="UpdateNewValueExpr"/> is also set, both must be true.
/// </param>
/// <param name="UpdateNewValueExpr">
/// Applies to the new values of updated rows, as far as the event has them: the changed columns and the key columns.
/// </param>
/// <param name="DeleteValueExpr">
/// Applies to deleted rows, as far as the event has their values: the key columns.
/// </param>
internal sealed record ExpressionFilter(
    string Schema, string Table, string InsertValueExpr = "", string UpdateOldValueExpr = "",
    string UpdateNewValueExpr = "", string DeleteValueExpr = "") : Stored;
