namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>Reads values for who can do without those that cannot be read: they are set aside, and audited.</summary>
internal static class ReadableValues
{
    /// <returns>Null if the key is absent, or cannot be read.</returns>
    public static T? ValueOf<TId, T>(this Snapshot snapshot, KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId>
        where T : Stored => (snapshot.Get(family, id) as Lookup<T>.Found)?.Value;

    /// <summary>Whether the key is there and cannot be read: nothing is cleaned up on its account.</summary>
    public static bool IsUnreadable<TId, T>(this Snapshot snapshot, KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId> => snapshot.Get(family, id) is Lookup<T>.Malformed;

    /// <summary>Whether any value cannot be read whose id begins with a name, such as that of its task.</summary>
    public static bool HasUnreadable<TId, T>(this Snapshot snapshot, KeyFamily<TId, T> family, string name)
        where TId : notnull, ISpanParsable<TId> =>
        snapshot.Lookups(family, name).Any(entry => entry.Value is Lookup<T>.Malformed);
}
