using System.Text.Json.Nodes;

namespace ActorOrchestrator;

/// <summary>A state, command or checkpoint whose JSON has changed its shape. What is stored in an old shape is upgraded
/// whenever it is read, and a program refuses a shape that is newer than its own.</summary>
/// <remarks>It needs the default codec, and cannot be a part of another stored type.</remarks>
public interface IVersioned
{
    /// <summary>The first leads from version 1 to version 2, and so on. Only ever append to it.</summary>
    static abstract IReadOnlyList<JsonUpgrade> Upgrades { get; }
}

/// <summary>One change of a stored shape. Both functions are pure, and remove the members that they replace.</summary>
/// <param name="Upgrade">Changes the JSON of the previous version into that of this one. Names are in camel case.
/// </param>
/// <param name="Downgrade">The reverse. While it is given, values are stored in the previous shape, so that the
/// previous program can run beside this one, or replace it again.</param>
public sealed record JsonUpgrade(Action<JsonObject> Upgrade, Action<JsonObject>? Downgrade = null);
