using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>The keys of the application that all tests work with.</summary>
internal static class App
{
    public static readonly KeyPrefix Prefix = KeyPrefix.Of("/app/");

    public static readonly KeySchema Schema = KeySchema.Under(Prefix);

    public static readonly KeyFamily<string, long> Numbers = Schema.Table<string, long>("n/{id}", Codec.Int64);

    public static readonly KeyFamily<string, string> Texts = Schema.Table<string, string>("t/{id}", Codec.Utf8);

    public static readonly KeyFamily<string, string> Live =
        Schema.Table<string, string>("live/{id}", Codec.Utf8, KeyScope.LeaseBound);

    public static readonly ReservedKeys Reserved = new(Prefix, "__ao__");

    public static KeyState Number(string id, long value, long at, long lease = 0) =>
        State(Numbers.At(id).Key, value.ToString(System.Globalization.CultureInfo.InvariantCulture), at, lease);

    public static KeyState Text(string id, string value, long at, long lease = 0) =>
        State(Texts.At(id).Key, value, at, lease);

    public static KeyState State(EtcdKey key, string value, long at, long lease = 0) =>
        new(key, ByteString.CopyFromUtf8(value), at, at, leaseId: lease);

    public static KeyState State(string key, string value, long at, long lease = 0) =>
        State(EtcdKey.Of(key), value, at, lease);

    /// <summary>A snapshot of these keys.</summary>
    public static Snapshot At(long revision, params IEnumerable<KeyState> states)
    {
        KeyMap keys = KeyMap.Empty;
        KeyMap reserved = KeyMap.Empty;
        foreach (KeyState state in states)
        {
            keys = Reserved.Has(state.Key) ? keys : keys.Set(state);
            reserved = Reserved.Has(state.Key) ? reserved.Set(state) : reserved;
        }

        return new Snapshot(
            Prefix, revision, keys, reserved, ChangeSet.None, [], MemberSet.Empty,
            ImmutableDictionary<EtcdKey, QuarantinedKey>.Empty);
    }
}
