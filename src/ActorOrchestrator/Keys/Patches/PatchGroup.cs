using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator;

/// <summary>Patches that are committed together or not at all. Immutable: each call returns a new group.</summary>
/// <remarks>
/// A patch is a function of its key's old value. It must be pure, because it runs again on newer values after a
/// conflict. It sees the writes of the patches before it.
/// </remarks>
/// <example><code>
/// PatchGroup sale = PatchGroup.Named("sell/tea")
///     .Mutate(Stock, "tea", old => Patch.Set(old.OrElse(0) - 1))
///     .Then(() => Console.WriteLine("sold"));
/// </code></example>
public sealed record PatchGroup
{
    private PatchGroup(string name) => Name = name;

    /// <summary>Identifies the group in outcomes, logs and quarantine. Unique within a tick; 1 to 512 bytes.</summary>
    public string Name { get; }

    internal ImmutableArray<PatchStep> Steps { get; private init; } = [];

    internal Isolation? Isolation { get; private init; }

    internal AbsenceGuard? Absence { get; private init; }

    internal KeyPrefix? GuardPrefix { get; private init; }

    internal ImmutableArray<Action> Afterwards { get; private init; } = [];

    /// <summary>Whether it was asked for once: its failure says nothing of the next one with its name.</summary>
    internal bool IsAsked { get; init; }

    /// <summary>Whether what it writes does not depend on what was there.</summary>
    internal bool IsBlind { get; init; }

    /// <summary>The encoded value of a blind write; null if it deletes.</summary>
    internal ReadOnlyMemory<byte>? BlindValue { get; init; }

    /// <summary>Begins a group.</summary>
    public static PatchGroup Named(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return new PatchGroup(name);
    }

    /// <summary>
    /// Adds a precondition on a key without writing it. The store verifies it when the group is committed.
    /// </summary>
    public PatchGroup Require<T>(SingleKey<T> key, Func<Lookup<T>, Requirement> check)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(check);
        return With(new RequireStep<T>(key, check));
    }

    /// <inheritdoc cref="Require{T}(SingleKey{T}, Func{Lookup{T}, Requirement})"/>
    public PatchGroup Require<TId, T>(KeyFamily<TId, T> family, TId id, Func<Lookup<T>, Requirement> check)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return Require(family.At(id), check);
    }

    /// <summary>Changes a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="patch">Maps the old value to the result for the key.</param>
    public PatchGroup Mutate<T>(SingleKey<T> key, Func<Lookup<T>, PatchResult<T>> patch)
    {
        ArgumentNullException.ThrowIfNull(patch);
        return Mutate(key, (old, _) => patch(old));
    }

    /// <summary>Changes a key, with read access to other keys.</summary>
    /// <param name="key">The key.</param>
    /// <param name="patch">Maps the old value to the result for the key; the scope reads other keys.</param>
    public PatchGroup Mutate<T>(SingleKey<T> key, Func<Lookup<T>, IPatchScope, PatchResult<T>> patch)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(patch);
        return With(new MutateStep<T>(key, patch));
    }

    /// <inheritdoc cref="Mutate{T}(SingleKey{T}, Func{Lookup{T}, PatchResult{T}})"/>
    public PatchGroup Mutate<TId, T>(KeyFamily<TId, T> family, TId id, Func<Lookup<T>, PatchResult<T>> patch)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return Mutate(family.At(id), patch);
    }

    /// <inheritdoc cref="Mutate{T}(SingleKey{T}, Func{Lookup{T}, IPatchScope, PatchResult{T}})"/>
    public PatchGroup Mutate<TId, T>(
        KeyFamily<TId, T> family, TId id, Func<Lookup<T>, IPatchScope, PatchResult<T>> patch)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return Mutate(family.At(id), patch);
    }

    /// <summary>Changes a key that belongs to no family, as raw bytes.</summary>
    public PatchGroup MutateRaw(EtcdKey key, Func<KeyState?, PatchResult<ReadOnlyMemory<byte>>> patch)
    {
        ArgumentNullException.ThrowIfNull(patch);
        var raw = new SingleKey<ReadOnlyMemory<byte>>(key, RawForm);
        return Mutate(raw, old => patch((old as Lookup<ReadOnlyMemory<byte>>.Found)?.State));
    }

    /// <summary>
    /// Runs a side effect after this group is committed. For example, it starts a job only if this group claimed it
    /// before another member did.
    /// </summary>
    /// <param name="act">
    /// Called once, on the tree's thread, so it must not block. Called only if the outcome is
    /// <see cref="GroupOutcome.Committed"/>, and never after the tenure has ended. It is lost if the process dies
    /// first; keep anything that must survive in the store.
    /// </param>
    public PatchGroup Then(Action act)
    {
        ArgumentNullException.ThrowIfNull(act);
        return this with { Afterwards = Afterwards.Add(act) };
    }

    /// <summary>Overrides the reactor's isolation options for this group.</summary>
    /// <param name="isolation">Which concurrent changes conflict with the group.</param>
    /// <param name="absence">How absence is proved; null uses the default of the isolation level.</param>
    /// <param name="guardPrefix">For <see cref="Isolation.SerializablePrefix"/>: the prefix under which nothing may
    /// change; null is the reactor's whole prefix.</param>
    public PatchGroup With(Isolation isolation, AbsenceGuard? absence = null, KeyPrefix? guardPrefix = null) =>
        this with { Isolation = isolation, Absence = absence, GuardPrefix = guardPrefix };

    private static KeyForm<ReadOnlyMemory<byte>> RawForm { get; } = new("(raw)", Codec.Bytes, KeyScope.Shared);

    internal PatchGroup With(PatchStep step) => this with { Steps = Steps.Add(step) };
}
