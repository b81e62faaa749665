namespace ActorOrchestrator;

/// <summary>Reads other keys inside a patch, at the same base, with what earlier patches of the attempt have written.
/// </summary>
/// <remarks>
/// Reads are guarded at <see cref="Isolation.ReadWriteSet"/> and above. The scope is valid only during the call.
/// </remarks>
public interface IPatchScope
{
    /// <summary>The revision of the snapshot that the group is evaluated on.</summary>
    long BaseRevision { get; }

    /// <summary>1 when the group is evaluated for the first time.</summary>
    int Attempt { get; }

    /// <summary>The value of an id.</summary>
    Lookup<T> Get<TId, T>(KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId>;

    /// <summary>The value of a key.</summary>
    Lookup<T> Get<T>(SingleKey<T> key);

    /// <summary>All ids of a family with their values, in the order of keys. Values that cannot be read are left out.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// AO-TXN-3012: only <see cref="Isolation.SerializablePrefix"/> guards against new keys.
    /// </exception>
    IEnumerable<KeyValuePair<TId, T>> All<TId, T>(KeyFamily<TId, T> family)
        where TId : notnull, ISpanParsable<TId>;
}
