using System.Buffers;
using System.Reflection;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The codec of a message that has one instance and no data, such as <c>Akka.Done</c>.</summary>
internal sealed class SingletonCodec<T>(T instance) : ICodec<T>
{
    private const BindingFlags Static = BindingFlags.Public | BindingFlags.Static | BindingFlags.DeclaredOnly;

    /// <returns>Null if the type has data, or not exactly one public static instance.</returns>
    public static SingletonCodec<T>? TryCreate()
    {
        for (Type? type = typeof(T); type is not null; type = type.BaseType)
        {
            if (type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic).Length > 0)
            {
                return null;
            }
        }

        IEnumerable<object?> fields = typeof(T).GetFields(Static)
            .Where(field => field.FieldType == typeof(T)).Select(field => field.GetValue(null));
        IEnumerable<object?> properties = typeof(T).GetProperties(Static)
            .Where(property => property.PropertyType == typeof(T)).Select(property => property.GetValue(null));
        return fields.Concat(properties).OfType<T>().ToArray() is [var only] ? new SingletonCodec<T>(only) : null;
    }

    // The same bytes as JSON, which release 0.3.0 uses for such a type if it has a public constructor.
    public void Write(T value, IBufferWriter<byte> to) => to.Write("{}"u8);

    public T Read(ReadOnlySpan<byte> from) => instance;
}
