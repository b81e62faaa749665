using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Google.Protobuf.WellKnownTypes;
using Type = System.Type;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Where the objects of a type hold their data, as <see cref="FieldComparison"/> needs it. Thread-safe.
/// </summary>
internal sealed class TypeLayout
{
    private const BindingFlags OwnMembers =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<JsonSerializerOptions, ConcurrentDictionary<Type, TypeLayout>> All =
        [];

    private bool? _mayContainItself;
    private bool? _isMutable;

    private TypeLayout(Type type, JsonSerializerOptions options)
    {
        Type = type;
        Options = options;
        bool isComparable = !type.IsGenericType && !type.IsAbstract && type.IsAssignableTo(typeof(IComparable));
        IsSimple = type.IsEnum || (IsOfDotNet(type) && isComparable)
            || type == typeof(Uri) || type == typeof(Timestamp) || type == typeof(Duration);
        HasConverter = type.IsDefined(typeof(JsonConverterAttribute), inherit: false)
            || type == typeof(JsonElement) || type == typeof(JsonDocument) || type.IsAssignableTo(typeof(JsonNode))
            || options.Converters.Any(one => one is not JsonStringEnumConverter && one.CanConvert(type));
        Collection = IsSimple ? null : CollectionLayout.Of(type, options);
    }

    public Type Type { get; }

    public JsonSerializerOptions Options { get; }

    /// <summary>Whether it is a number, a text, a time or the like, whose <c>Equals</c> compares all of it.</summary>
    public bool IsSimple { get; }

    /// <summary>Whether it makes its own JSON.</summary>
    public bool HasConverter { get; }

    /// <summary>Null unless it has elements.</summary>
    public CollectionLayout? Collection { get; }

    /// <summary>With those of its base classes, but without the ignored ones. A collection has only those that the
    /// program has added.</summary>
    public FieldLayout[] Fields => field ??= [.. FindFields()];

    public bool MayContainItself => _mayContainItself ??= !Type.IsValueType
        && (Collection is { Elements.IsSimple: false } || Array.Exists(Fields, one => !one.Declared.IsSimple));

    /// <summary>Whether an object of the type can change, apart from the objects that it refers to.</summary>
    public bool IsMutable => _isMutable ??= !Type.IsValueType
        && (Collection is { IsReadOnly: false } || Array.Exists(Fields, one => !one.Field.IsInitOnly));

    /// <summary>A nullable struct has the layout of the struct, because it is boxed as one.</summary>
    public static TypeLayout Of(Type type, JsonSerializerOptions options) => All.GetOrCreateValue(options).GetOrAdd(
        Nullable.GetUnderlyingType(type) ?? type, static (type, options) => new TypeLayout(type, options), options);

    /// <summary>Whether .NET or the compiler has made it, so that the program cannot mark its members.</summary>
    public static bool IsOfDotNet(Type type) => type.IsArray
        || $"{type.Namespace}.".StartsWith("System.", StringComparison.Ordinal)
        || type.IsDefined(typeof(CompilerGeneratedAttribute), inherit: false);

    /// <summary>The layout of a value that is declared with this type.</summary>
    public TypeLayout Of(object value) => value.GetType() == Type ? this : Of(value.GetType(), Options);

    private IEnumerable<FieldLayout> FindFields()
    {
        for (Type? owner = Type; owner is not null; owner = owner.BaseType)
        {
            if (Collection is not null && (IsOfDotNet(owner) || owner.Namespace is "Google.Protobuf.Collections"))
            {
                continue;
            }

            foreach (FieldInfo field in owner.GetFields(OwnMembers))
            {
                if (FieldLayout.Of(field, Type, Options) is { } kept)
                {
                    yield return kept;
                }
            }
        }
    }
}
