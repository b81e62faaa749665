using System.Reflection;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Activations;

/// <summary>The default name and codec of a message type.</summary>
internal static class MessageCodecs
{
    public static InputCodec Of<T>(string? name, ICodec<T>? codec, JsonSetting? json = null)
    {
        GenericMessageAttribute? generic = typeof(T).GetCustomAttribute<GenericMessageAttribute>(inherit: false);
        name ??= generic is null ? typeof(T).Name : TypeNames.Of(typeof(T));
        ArgumentException.ThrowIfNullOrEmpty(name);
        codec ??= generic is null
            ? SingletonCodec<T>.TryCreate() ?? (ICodec<T>)new CheckedJson<T>(setting: json)
            : (ICodec<T>)Activator.CreateInstance(generic.Codec.MakeGenericType(typeof(T).GenericTypeArguments))!;
        ICodec<T> commands = (codec as CheckedJson<T>)?.As(JsonRole.Command) ?? codec;
        ICodec<T> replies = (codec as CheckedJson<T>)?.As(JsonRole.Report) ?? codec;
        return InputCodec.Of(name, commands) with
        {
            FindFault = () => typeof(T).IsAbstract
                ? "a message must have exactly the registered type, so register each class that is sent"
                : ContractCheck.FindFault(commands),
            KeepsOrder = generic is { KeepsOrder: true },
            ReplyCodec = codec is CheckedJson<T>
                ? InputCodec.Of(name, replies) with { FindFault = () => ContractCheck.FindFault(replies) }
                : null,
        };
    }

    /// <summary>For a type that is not registered. Its name includes its type arguments.</summary>
    public static InputCodec DefaultOf(Type type, JsonSetting? json) => (InputCodec)typeof(MessageCodecs)
        .GetMethod(nameof(Of))!.MakeGenericMethod(type).Invoke(null, [TypeNames.Of(type), null, json])!;
}
