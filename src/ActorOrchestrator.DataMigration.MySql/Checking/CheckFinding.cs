namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Something that <see cref="MySqlCheck"/> has found.</summary>
/// <param name="Code">Such as AO-CHK-4803.</param>
/// <param name="IsError">Whether the task would fail or lose data; otherwise it is a warning.</param>
/// <param name="Item">Its name for <c>ignore-checking-items</c>; empty if it has none.</param>
/// <param name="Message">What is wrong, where, and how to fix it.</param>
public sealed record CheckFinding(string Code, bool IsError, string Item, string Message)
{
    /// <summary>Formats the finding as one line.</summary>
    public override string ToString() =>
        $"{Code}  {(IsError ? "" : "Warning: ")}{Message}{(Item is "" ? "" : $" [{Item}]")}";
}
