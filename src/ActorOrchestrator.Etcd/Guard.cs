using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.Compare.Types;

namespace ActorOrchestrator.Etcd;

/// <summary>Builds the conditions of a transaction: <c>Guard.ModRevision("/a").EqualTo(5)</c>.</summary>
/// <remarks>
/// For a range, every key must satisfy the comparison. For an absent key, all numbers are 0 and every value comparison
/// fails.
/// </remarks>
public static class Guard
{
    /// <summary>The revision of the key's creation; 0 if it is absent.</summary>
    public static NumberGuard CreateRevision(KeyRange keys) => new(CompareTarget.Create, keys);

    /// <summary>The revision of the key's creation; 0 if it is absent.</summary>
    public static NumberGuard CreateRevision(string key) => CreateRevision(KeyRange.Single(key));

    /// <summary>The revision of the key's last change; 0 if it is absent.</summary>
    public static NumberGuard ModRevision(KeyRange keys) => new(CompareTarget.Mod, keys);

    /// <summary>The revision of the key's last change; 0 if it is absent.</summary>
    public static NumberGuard ModRevision(string key) => ModRevision(KeyRange.Single(key));

    /// <summary>How often the key was written since its creation; 0 if it is absent.</summary>
    public static NumberGuard Version(KeyRange keys) => new(CompareTarget.Version, keys);

    /// <summary>How often the key was written since its creation; 0 if it is absent.</summary>
    public static NumberGuard Version(string key) => Version(KeyRange.Single(key));

    /// <summary>The lease that the key is attached to; 0 if there is none.</summary>
    public static NumberGuard Lease(KeyRange keys) => new(CompareTarget.Lease, keys);

    /// <summary>The lease that the key is attached to; 0 if there is none.</summary>
    public static NumberGuard Lease(string key) => Lease(KeyRange.Single(key));

    /// <summary>The value of the key.</summary>
    public static ValueGuard Value(KeyRange keys) => new(keys);

    /// <summary>The value of the key.</summary>
    public static ValueGuard Value(string key) => Value(KeyRange.Single(key));

    /// <summary>The key exists.</summary>
    public static Compare Exists(string key) => CreateRevision(key).NotEqualTo(0);

    /// <summary>The key does not exist.</summary>
    public static Compare IsAbsent(string key) => CreateRevision(key).EqualTo(0);
}

/// <summary>A numeric field of a key, to be compared.</summary>
public readonly record struct NumberGuard
{
    private readonly CompareTarget _target;
    private readonly KeyRange _keys;

    internal NumberGuard(CompareTarget target, KeyRange keys)
    {
        _target = target;
        _keys = keys;
    }

    /// <summary>Holds if the field equals the number.</summary>
    public Compare EqualTo(long number) => Make(CompareResult.Equal, number);

    /// <summary>Holds if the field differs from the number.</summary>
    public Compare NotEqualTo(long number) => Make(CompareResult.NotEqual, number);

    /// <summary>Holds if the field is greater than the number.</summary>
    public Compare GreaterThan(long number) => Make(CompareResult.Greater, number);

    /// <summary>Holds if the field is less than the number.</summary>
    public Compare LessThan(long number) => Make(CompareResult.Less, number);

    private Compare Make(CompareResult result, long number)
    {
        var compare = new Compare { Target = _target, Result = result, Key = _keys.Key, RangeEnd = _keys.End };
        switch (_target)
        {
            case CompareTarget.Version:
                compare.Version = number;
                break;
            case CompareTarget.Create:
                compare.CreateRevision = number;
                break;
            case CompareTarget.Mod:
                compare.ModRevision = number;
                break;
            case CompareTarget.Lease:
                compare.Lease = number;
                break;
            default:
                throw new InvalidOperationException($"{_target} is not a number.");
        }

        return compare;
    }
}

/// <summary>The value of a key, to be compared as bytes.</summary>
public readonly record struct ValueGuard
{
    private readonly KeyRange _keys;

    internal ValueGuard(KeyRange keys) => _keys = keys;

    /// <summary>Holds if the key has this value.</summary>
    public Compare EqualTo(ByteString value) => Make(CompareResult.Equal, value);

    /// <summary>Holds if the key has this value, encoded as UTF-8.</summary>
    public Compare EqualTo(string value) => EqualTo(ByteString.CopyFromUtf8(value));

    /// <summary>Holds if the key has a different value.</summary>
    public Compare NotEqualTo(ByteString value) => Make(CompareResult.NotEqual, value);

    /// <summary>Holds if the key's value differs from this one, encoded as UTF-8.</summary>
    public Compare NotEqualTo(string value) => NotEqualTo(ByteString.CopyFromUtf8(value));

    /// <summary>Holds if the key's value is greater than this one, in byte order.</summary>
    public Compare GreaterThan(ByteString value) => Make(CompareResult.Greater, value);

    /// <summary>Holds if the key's value is less than this one, in byte order.</summary>
    public Compare LessThan(ByteString value) => Make(CompareResult.Less, value);

    private Compare Make(CompareResult result, ByteString value) => new()
    {
        Target = CompareTarget.Value,
        Result = result,
        Key = _keys.Key,
        RangeEnd = _keys.End,
        Value = value,
    };
}
