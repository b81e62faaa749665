using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.Permission.Types.Type;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>What a user may read and write.</summary>
/// <param name="permissions">Those of all its roles.</param>
internal sealed class PermissionSet(IReadOnlyCollection<Permission> permissions)
{
    private readonly KeyRanges _read = new(permissions.Where(permission => permission.PermType is Read or Readwrite));
    private readonly KeyRanges _write = new(permissions.Where(permission => permission.PermType is Write or Readwrite));

    /// <summary>The permission of the role root: all keys.</summary>
    public static Permission Everything { get; } =
        new() { PermType = Readwrite, RangeEnd = ByteString.CopyFrom(0) };

    /// <summary>Whether a key may be written. Always the same delegate, by which leases remember its answers.</summary>
    public Predicate<ReadOnlySpan<byte>> MayWrite => field ??= key => _write.Cover(key, []);

    /// <summary>Whether all keys of a range may be read or written.</summary>
    /// <param name="type">Read or write.</param>
    /// <param name="key">The first key.</param>
    /// <param name="end">As <c>range_end</c>.</param>
    public bool Permit(Permission.Types.Type type, ReadOnlySpan<byte> key, ReadOnlySpan<byte> end) =>
        (type is Read ? _read : _write).Cover(key, end);
}
