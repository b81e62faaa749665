using Google.Protobuf;

namespace ActorOrchestrator.Reactors.Commands;

/// <summary>Several orders as the value of one key: a mark, the version of the format, and the orders in protobuf's
/// encodings of numbers, bytes and strings. Pure.</summary>
/// <remarks>It is not JSON on purpose: a leader that knows only single orders cannot take it for one.</remarks>
internal static class BatchCodec
{
    /// <summary>Of one batch. It bounds the answer, which has one byte for each.</summary>
    public const int MaxOrders = 512;

    private const byte Version = 1;

    [Flags]
    private enum Parts
    {
        None = 0,
        Delete = 1,
        Expected = 2,
        Lease = 4,
        Input = 8,
    }

    private static ReadOnlySpan<byte> Mark => "AOB"u8;

    public static bool IsBatch(ReadOnlySpan<byte> value) => value.StartsWith(Mark);

    /// <summary>An upper bound of what an order adds.</summary>
    public static int SizeOf(KeyOrder order) =>
        order.Key.Length + order.Value.Length + ((order.Input ?? order.Template).Length * 3) + 40;

    public static ByteString Write(IReadOnlyCollection<KeyOrder> orders)
    {
        byte[] bytes = new byte[Mark.Length + 1 + orders.Sum(SizeOf)];
        using var to = new CodedOutputStream(bytes);
        foreach (byte mark in Mark)
        {
            to.WriteRawTag(mark);
        }

        to.WriteRawTag(Version);
        foreach (KeyOrder order in orders)
        {
            to.WriteEnum((int)(
                (order.IsDelete ? Parts.Delete : Parts.None)
                | (order.Expected is null ? Parts.None : Parts.Expected)
                | (order.Lease is null ? Parts.None : Parts.Lease)
                | (order.Input is null ? Parts.None : Parts.Input)));
            to.WriteBytes(UnsafeByteOperations.UnsafeWrap(order.Key));
            to.WriteBytes(UnsafeByteOperations.UnsafeWrap(order.Value));
            to.WriteString(order.Input ?? order.Template);
            if (order.Expected is { } expected)
            {
                to.WriteInt64(expected);
            }

            if (order.Lease is { } lease)
            {
                to.WriteInt64(lease);
            }
        }

        return UnsafeByteOperations.UnsafeWrap(bytes.AsMemory(0, (int)to.Position));
    }

    /// <exception cref="FormatException">It has another version, or too many orders.</exception>
    /// <exception cref="InvalidProtocolBufferException">It is cut off.</exception>
    public static KeyOrder[] Read(ByteString value)
    {
        using CodedInputStream from = value.CreateCodedInput();
        uint version = from.ReadFixed32() >> 24;
        if (version != Version)
        {
            throw new FormatException($"It is a batch of version {version}, and this program reads version {Version}.");
        }

        List<KeyOrder> orders = [];
        while (!from.IsAtEnd)
        {
            if (orders.Count == MaxOrders)
            {
                throw new FormatException($"It has more than {MaxOrders} orders.");
            }

            var parts = (Parts)from.ReadEnum();
            (byte[] key, byte[] wanted) = (from.ReadBytes().ToByteArray(), from.ReadBytes().ToByteArray());
            string name = from.ReadString();
            orders.Add(new KeyOrder(key, wanted, name)
            {
                IsDelete = parts.HasFlag(Parts.Delete),
                Expected = parts.HasFlag(Parts.Expected) ? from.ReadInt64() : null,
                Lease = parts.HasFlag(Parts.Lease) ? from.ReadInt64() : null,
                Input = parts.HasFlag(Parts.Input) ? name : null,
            });
        }

        return [.. orders];
    }
}
