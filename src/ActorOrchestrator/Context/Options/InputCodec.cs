using System.Buffers;
using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Context.Options;

/// <summary>How inputs of one type are encoded on their way to the leader.</summary>
internal sealed record InputCodec(
    string Name, Type Type, Action<object, IBufferWriter<byte>> Write, Func<byte[], object> Read)
{
    /// <summary>Why no message of the type can be sent; null if one can. It is asked when the options are checked.
    /// </summary>
    public Func<string?> FindFault { get; init; } = static () => null;

    /// <inheritdoc cref="Inboxes.MessageHeader.KeepsOrder"/>
    public bool KeepsOrder { get; init; }

    /// <summary>The codec for a reply of the type. See <see cref="Keys.Json.JsonRole.Report"/>.</summary>
    public InputCodec ForReplies => ReplyCodec ?? this;

    /// <summary>Null if replies are encoded like messages.</summary>
    public InputCodec? ReplyCodec { private get; init; }

    /// <summary>Wraps a decoded message in the <see cref="Delivery{T}"/> of the registered type.</summary>
    public required Func<object, DeliveryTicket, IDelivery> Deliver { get; init; }

    public static InputCodec Of<T>(string name, ICodec<T> codec) => new(
        name, typeof(T), (input, to) => codec.Write((T)input, to),
        bytes => codec.Read(bytes) ?? throw new FormatException("The codec returned null."))
    {
        Deliver = static (message, ticket) => new Delivery<T>((T)message, ticket),
    };

    /// <summary>The codec of the input's own type, else the first of a base type; null if none fits.</summary>
    public static InputCodec? For(object? input, IReadOnlyList<InputCodec> all) =>
        all.FirstOrDefault(one => one.Type == input?.GetType())
        ?? all.FirstOrDefault(one => one.Type.IsInstanceOfType(input));
}
