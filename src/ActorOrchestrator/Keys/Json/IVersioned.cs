using System.Text.Json.Nodes;

namespace ActorOrchestrator;

/// <summary>A state, command or checkpoint whose JSON has changed its shape. What is stored in an old shape is upgraded
/// whenever it is read, and a program refuses a shape that is newer than its own.</summary>
/// <remarks>It needs the default codec or <c>Codec.Json</c>, and cannot be a part of another stored type.</remarks>
public interface IVersioned
{
    /// <summary>In the order of their versions, without gaps. The oldest can be deleted when nothing is stored in their
    /// old shapes any more. The last one must stay.</summary>
    static abstract IReadOnlyList<JsonUpgrade> Upgrades { get; }
}

/// <summary>One change of a stored shape. Both functions are pure, and remove the members that they replace.</summary>
/// <param name="Version">The version that it leads to. A type without upgrades has version 1, so the first has 2.
/// </param>
/// <param name="Upgrade">Changes the JSON of the previous version into that of this one. Names are in camel case.
/// </param>
/// <param name="Downgrade">The reverse. While it is given, values are stored in the previous shape, so that the
/// previous program can run beside this one, or replace it again.</param>
public sealed record JsonUpgrade(int Version, Action<JsonObject> Upgrade, Action<JsonObject>? Downgrade = null)
{
    /// <summary>An upgrade whose version is its position in the list.</summary>
    [Obsolete("Pass the version first: 2 for the first upgrade of the list, 3 for the second, and so on. Without it, "
        + "deleting one upgrade makes stored values skip another.")]
    public JsonUpgrade(Action<JsonObject> Upgrade, Action<JsonObject>? Downgrade = null)
        : this(Version: 0, Upgrade, Downgrade) => HasVersion = false;

    internal bool HasVersion { get; } = true;
}
