using System.Buffers;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Clusters;

/// <content>Keys, as another program sees and changes them: at once, without time passing.</content>
public sealed partial class TestCluster
{
    private const string Writer = "the test";

    /// <summary>Writes a value.</summary>
    public void Put<TId, T>(KeyFamily<TId, T> family, TId id, T value)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        Put(family.At(id), value);
    }

    /// <summary>Writes a value.</summary>
    public void Put<T>(SingleKey<T> key, T value)
    {
        ArgumentNullException.ThrowIfNull(key);
        var bytes = new ArrayBufferWriter<byte>();
        key.Form.Codec.Write(value, bytes);
        Write(new PutRequest { Key = key.Key.Bytes, Value = ByteString.CopyFrom(bytes.WrittenSpan) });
    }

    /// <summary>Deletes a key, if it is there.</summary>
    public void Delete(EtcdKey key) => Write(new DeleteRangeRequest { Key = key.Bytes });

    /// <summary>The value of an id.</summary>
    public Lookup<T> Get<TId, T>(KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return Get(family.At(id));
    }

    /// <summary>The value of a key.</summary>
    public Lookup<T> Get<T>(SingleKey<T> key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return Find(key.Key) is { } state ? state.Read(key.Form) : Lookup<T>.Absent.Instance;
    }

    /// <summary>A key as it is stored.</summary>
    /// <returns>Null if it is absent.</returns>
    public KeyState? Find(EtcdKey key) =>
        Etcd.Kernel.Store.Range(new RangeRequest { Key = key.Bytes }).Kvs is [var found]
            ? KeyState.Of(found)
            : null;

    private void Write(IMessage request) => Time.Inside(() => Etcd.Kernel.Write(request, Writer));
}
