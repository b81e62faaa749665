using System.Diagnostics.CodeAnalysis;

namespace ActorOrchestrator;

/// <summary>What a patch can return: <c>old =&gt; Patch.Set(old.OrElse(0) + 1)</c>.</summary>
public static class Patch
{
    /// <summary>Deletes the key. Deleting an absent key has no effect.</summary>
    public static PatchResult Delete { get; } = new(PatchKind.Delete, "", "");

    /// <summary>Leaves the key as it is. It counts as read.</summary>
    public static PatchResult Unchanged { get; } = new(PatchKind.Unchanged, "", "");

    /// <summary>Leaves this patch out, as if the group did not have it.</summary>
    public static PatchResult Ignore { get; } = new(PatchKind.Ignore, "", "");

    /// <summary>Writes a value.</summary>
    /// <param name="value">The value.</param>
    /// <param name="lease">The lease to attach the key to.</param>
    public static PatchResult<T> Set<T>(T value, LeaseBinding lease = LeaseBinding.Keep) =>
        new PatchResult<T>.Set(value, lease);

    /// <summary>The group cannot be committed yet: it is tried again when something has changed, for 10
    /// seconds.</summary>
    /// <param name="reason">A human-readable reason for waiting.</param>
    public static PatchResult RetryLater(string reason) => new(PatchKind.RetryLater, "", reason);

    /// <summary>Aborts the whole group.</summary>
    /// <param name="code">An error code defined by the application.</param>
    /// <param name="reason">A human-readable explanation.</param>
    public static PatchResult Abort(string code, string reason) => new(PatchKind.Abort, code, reason);
}

/// <summary>A patch's result that has no value, and so fits every type.</summary>
/// <example><code>static PatchResult Sold() => Patch.Abort("SOLD", "It is sold out.");</code></example>
/// <param name="Kind">The kind of result.</param>
/// <param name="Code">For an abort.</param>
/// <param name="Reason">For an abort or a retry.</param>
public sealed record PatchResult(PatchKind Kind, string Code, string Reason);

/// <summary>Results of a patch that have no value.</summary>
public enum PatchKind
{
    /// <summary>The key stays.</summary>
    Unchanged,

    /// <summary>The key is deleted.</summary>
    Delete,

    /// <summary>The patch is left out.</summary>
    Ignore,

    /// <summary>The group waits.</summary>
    RetryLater,

    /// <summary>The group ends.</summary>
    Abort,
}

/// <summary>A patch's result.</summary>
/// <typeparam name="T">The value of the key.</typeparam>
public abstract record PatchResult<T>
{
    private PatchResult()
    {
    }

    /// <summary>Converts a result without a value to this type.</summary>
    [SuppressMessage("Usage", "CA2225", Justification = "The constructor of Other is the alternative.")]
    public static implicit operator PatchResult<T>(PatchResult result) =>
        new Other(result ?? throw new ArgumentNullException(nameof(result)));

    /// <summary>Writes a value.</summary>
    /// <param name="Value">The value.</param>
    /// <param name="Lease">The lease to attach the key to.</param>
    public sealed record Set(T Value, LeaseBinding Lease) : PatchResult<T>;

    /// <summary>Writes nothing.</summary>
    /// <param name="End">What happens instead.</param>
    public sealed record Other(PatchResult End) : PatchResult<T>;
}

/// <summary>Which lease a written key is attached to.</summary>
public enum LeaseBinding
{
    /// <summary>The key keeps its current lease; a new key has none.</summary>
    Keep,

    /// <summary>The session's lease: the key is deleted when the session of the writing process ends.</summary>
    Session,

    /// <summary>None.</summary>
    None,
}
