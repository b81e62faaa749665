using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Keys;

/// <summary>
/// Goal: keys are compared as etcd compares them, as bytes.
/// Method: random bytes, compared with their hexadecimal text, which sorts in the same way.
/// </summary>
public sealed class EtcdKeyTests
{
    private static readonly Arbitrary<byte[]> Bytes =
        Gen.Elements<byte>(0, 1, 0x2f, 0x7f, 0x80, 0xff).ArrayOf().ToArbitrary();

    [Fact]
    public void Keys_are_ordered_and_equal_as_their_bytes_are() => Prop.ForAll(Bytes, Bytes, (left, right) =>
    {
        EtcdKey one = new(ByteString.CopyFrom(left));
        EtcdKey other = new(ByteString.CopyFrom(right));
        int order = string.CompareOrdinal(Convert.ToHexString(left), Convert.ToHexString(right));
        return Math.Sign(one.CompareTo(other)) == Math.Sign(order)
            && one < other == order < 0 && one <= other == order <= 0
            && one > other == order > 0 && one >= other == order >= 0
            && one == other == (order == 0) && one != other == (order != 0)
            && (order != 0 || one.GetHashCode() == other.GetHashCode());
    }).QuickCheckThrowOnFailure();

    [Fact]
    public void A_text_is_a_key_in_UTF8_and_no_text_is_none()
    {
        Assert.Equal([0x2f, 0xc3, 0xa4], EtcdKey.Of("/ä").Bytes.ToByteArray());
        Assert.Equal("/ä", EtcdKey.Of("/ä").ToString());
        Assert.Throws<ArgumentException>(() => EtcdKey.Of(""));
        Assert.True(default(EtcdKey).Bytes.IsEmpty);
    }
}
