namespace ActorOrchestrator.Keys.Json;

/// <summary>Names of types for error messages. Pure.</summary>
internal static class TypeNames
{
    /// <summary>As it is written in C#, such as <c>List&lt;Order&gt;</c>.</summary>
    public static string Of(Type type)
    {
        if (type.IsArray)
        {
            return $"{Of(type.GetElementType()!)}[]";
        }

        string[] parts = type.Name.Split('`');
        return parts.Length == 1
            ? type.Name
            : $"{parts[0]}<{string.Join(", ", type.GetGenericArguments().Select(Of))}>";
    }
}
