using Google.Protobuf;
using Google.Protobuf.Collections;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The lists of a request.</summary>
internal static class RepeatedFields
{
    /// <summary>The list's own enumerator is an object, and a group of transactions has hundreds of lists.</summary>
    public static ReadOnlySpan<T> AsSpan<T>(this RepeatedField<T> list) => UnsafeCollectionOperations.AsSpan(list);
}
