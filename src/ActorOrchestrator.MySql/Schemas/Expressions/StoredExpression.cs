using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Schemas.Expressions;

/// <summary>What is different in expressions whose result is stored, and not only asked whether it is true.</summary>
internal static class StoredExpression
{
    /// <summary>The next operator of a product; null for none. Servers differ in the digits of a division.</summary>
    public static string? Factor(DdlReader reader) =>
        reader.Is("/") ? throw reader.NotSupported("/") : reader.TakeOneOf("*", "%", "DIV", "MOD");

    /// <summary>The usual defaults of JSON columns; null for anything else.</summary>
    public static SqlValue? EmptyDocument(DdlReader reader) =>
        reader.Take("JSON_ARRAY", "(", ")") ? new SqlValue.Text("[]")
        : reader.Take("JSON_OBJECT", "(", ")") ? new SqlValue.Text("{}")
        : null;
}
