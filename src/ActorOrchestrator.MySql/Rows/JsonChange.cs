namespace ActorOrchestrator.MySql.Rows;

/// <summary>What a step of a partial JSON update does.</summary>
public enum JsonOperation
{
    /// <summary>Replaces an existing value.</summary>
    Replace,

    /// <summary>Adds a member to an object, or inserts an element into an array.</summary>
    Insert,

    /// <summary>Removes a member or an element.</summary>
    Remove,
}

/// <summary>A step of a partial JSON update.</summary>
/// <param name="Operation">What it does.</param>
/// <param name="Path">Where, such as <c>$.a[1]</c>.</param>
/// <param name="Value">The new value as JSON text; null for a removal.</param>
public sealed record JsonChange(JsonOperation Operation, string Path, string? Value);
