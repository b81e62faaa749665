using System.Reflection;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Activations;

/// <summary>The default name and codec of a message type.</summary>
internal static class MessageCodecs
{
    public static InputCodec Of<T>(string? name, ICodec<T>? codec)
    {
        GenericMessageAttribute? generic = typeof(T).GetCustomAttribute<GenericMessageAttribute>(inherit: false);
        name ??= generic is null ? typeof(T).Name : TypeNames.Of(typeof(T));
        ArgumentException.ThrowIfNullOrEmpty(name);
        codec ??= generic is null
            ? SingletonCodec<T>.TryCreate() ?? (ICodec<T>)new CheckedJson<T>(JsonRole.Command)
            : (ICodec<T>)Activator.CreateInstance(generic.Codec.MakeGenericType(typeof(T).GenericTypeArguments))!;
        return InputCodec.Of(name, codec) with
        {
            FindFault = FindFault,
            KeepsOrder = generic is { KeepsOrder: true },
            ReplyCodec = codec is CheckedJson<T> ? InputCodec.Of(name, new CheckedJson<T>(JsonRole.Report)) : null,
        };

        string? FindFault()
        {
            if (typeof(T).IsAbstract)
            {
                return "a message must have exactly the registered type, so register each class that is sent";
            }

            return codec is CheckedJson<T> ? CheckedJson<T>.FindFault() : null;
        }
    }

    /// <summary>For a type that is not registered. Its name includes its type arguments.</summary>
    public static InputCodec DefaultOf(Type type) => (InputCodec)typeof(MessageCodecs).GetMethod(nameof(Of))!
        .MakeGenericMethod(type).Invoke(null, [TypeNames.Of(type), null])!;
}
