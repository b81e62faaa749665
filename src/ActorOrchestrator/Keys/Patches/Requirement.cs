using System.ComponentModel;

namespace ActorOrchestrator;

/// <summary>The result of checking a key. The store verifies it again when the group is committed.</summary>
/// <param name="Kind">The kind of result.</param>
/// <param name="Code">For an abort: an error code defined by the application.</param>
/// <param name="Reason">For an abort or a retry: a human-readable explanation.</param>
public sealed record Requirement(RequirementKind Kind, string Code, string Reason)
{
    /// <summary>The key is as it must be.</summary>
    public static Requirement Met { get; } = new(RequirementKind.Met, "", "");

    /// <summary>Not yet: the group is tried again when something has changed, for 10 seconds.</summary>
    public static Requirement Retry(string reason) => new(RequirementKind.Retry, "", reason);

    /// <summary>Aborts the whole group.</summary>
    public static Requirement Abort(string code, string reason) => new(RequirementKind.Abort, code, reason);
}

/// <summary>Results of a check.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum RequirementKind
{
    /// <summary>The key is as it must be.</summary>
    Met,

    /// <summary>The group waits.</summary>
    Retry,

    /// <summary>The group ends.</summary>
    Abort,
}
