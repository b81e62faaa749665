using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Compares a value with what was read from its JSON, field by field. Pure.</summary>
/// <remarks>No comparison of JSON can show what the serializer does not write, such as a private field, a derived type
/// or a comparer. And <c>Equals</c> cannot be trusted, since a domain class often compares only its id. A collection is
/// compared by its elements and its behavior, because its class and its capacity may differ without harm.</remarks>
internal sealed class FieldComparison
{
    /// <summary>The cause is not known yet. A field further out that is not stored replaces this with its remedy.
    /// </summary>
    private static readonly JsonLoss Differs = new(
        "comes back with another value. Use a type that JSON restores, such as a list instead of a stack, or a string "
        + "instead of a StringBuilder. A constructor or setter must not change the value that it gets.");

    private readonly JsonSerializerOptions _options;
    private readonly bool _refusesSharing;

    // The serializer refuses cycles, but a private field can still lead back, such as from a child to its parent.
    private HashSet<(object Value, object Again)>? _visited;

    // The copy of each mutable object, and whether the member that led to it allows a change.
    private Dictionary<object, (object Again, bool IsWritable)>? _copies;

    private FieldComparison(JsonSerializerOptions options, bool refusesSharing)
    {
        _options = options;
        _refusesSharing = refusesSharing;
    }

    private TypeLayout AnyType => TypeLayout.Of(typeof(object), _options);

    /// <param name="again">What was read from the JSON of the value.</param>
    /// <param name="declared">The type of the variable that holds them.</param>
    /// <param name="refusesSharing">Whether one mutable object must not come back as two.</param>
    /// <exception cref="InsufficientExecutionStackException">Private fields nest too deeply.</exception>
    public static JsonLoss? Find(
        object? value, object? again, Type declared, JsonSerializerOptions options, bool refusesSharing = false) =>
        new FieldComparison(options, refusesSharing).InValue(value, again, TypeLayout.Of(declared, options));

    /// <summary>A converter of the program decides what is kept, so only what it writes must be the same.</summary>
    private static JsonLoss? InConverted(object value, object again, Type type, JsonSerializerOptions options)
    {
        JsonElement written = JsonSerializer.SerializeToElement(value, type, options);
        return JsonElement.DeepEquals(written, JsonSerializer.SerializeToElement(again, type, options))
            ? null
            : Differs;
    }

    private static JsonLoss? InSimple(object value, object again)
    {
        if (value.Equals(again))
        {
            return null;
        }

        bool hasHalfCharacter = value is string text
            && !text.Equals(Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)), StringComparison.Ordinal);
        return hasHalfCharacter
            ? new JsonLoss("has half of a surrogate pair, which UTF-8 cannot hold. Cut the text between characters.")
            : Differs;
    }

    private static JsonLoss OtherType(Type own, Type again, Type declared)
    {
        string name = TypeNames.Of(own);
        string declaredName = TypeNames.Of(declared);
        string remedy = $"Add [JsonDerivedType(typeof({name}), \"{name}\")] to {declaredName}.";
        if (declared == typeof(object))
        {
            remedy = "Declare it with its own type instead of object, or store "
                + "JsonSerializer.SerializeToElement(value, JsonSerializerOptions.Web).";
        }
        else if (own.IsAssignableTo(typeof(IEnumerable)) || TypeLayout.IsOfDotNet(declared))
        {
            remedy = $"Declare it as {name} instead of {declaredName}.";
        }

        return new JsonLoss($"has the type {name}, and would come back as {TypeNames.Of(again)}. {remedy}");
    }

    private static bool AsksForBaseType(Type declared) =>
        declared.GetCustomAttribute<JsonPolymorphicAttribute>(inherit: false)
            is { UnknownDerivedTypeHandling: not JsonUnknownDerivedTypeHandling.FailSerialization };

    private JsonLoss? InValue(object? value, object? again, TypeLayout declared)
    {
        if (ReferenceEquals(value, again))
        {
            return null;
        }

        if (value is null || again is null)
        {
            return Differs;
        }

        if (declared.IsSimple)
        {
            return InSimple(value, again);
        }

        if (declared.HasConverter)
        {
            return value.Equals(again) ? null : InConverted(value, again, declared.Type, _options);
        }

        RuntimeHelpers.EnsureSufficientExecutionStack();
        TypeLayout own = declared.Of(value);
        TypeLayout read = declared.Of(again);
        if (own != declared && own == read && (own.IsSimple || own.HasConverter))
        {
            return InValue(value, again, own);
        }

        if (own.Collection?.IsUnset(value) is true || read.Collection?.IsUnset(again) is true)
        {
            return value.Equals(again) ? null : Differs;
        }

        if (own.MayContainItself && !IsFirstVisit(value, again))
        {
            return null;
        }

        if (_refusesSharing && own.IsMutable && IsSplit(value, again, declared))
        {
            return new JsonLoss(
                "is an object that another member refers to as well, and they would come back as two, so that a change "
                + "reaches only one. Refer to it by an id, copy it, or make it immutable.");
        }

        if (value is Delegate call && again is Delegate other)
        {
            bool isSameCode = call.Method == other.Method && call.HasSingleTarget && other.HasSingleTarget;
            return isSameCode ? InValue(call.Target, other.Target, AnyType) : Differs;
        }

        if (own == read)
        {
            JsonLoss? inElements = own.Collection is null ? null : InCollection(value, again, declared);
            return inElements ?? InFields(value, again, own);
        }

        if (own.Collection?.MayComeBackAs(read.Collection, declared.Type) is true && own.Fields is [])
        {
            return InCollection(value, again, declared);
        }

        return AsksForBaseType(declared.Type) && read.Type.IsInstanceOfType(value)
            ? InFields(value, again, read)
            : OtherType(own.Type, read.Type, declared.Type);
    }

    private bool IsFirstVisit(object value, object again)
    {
        _visited ??= new(SameObjects.Instance);
        return _visited.Add((value, again));
    }

    private bool IsSplit(object value, object again, TypeLayout declared)
    {
        // All empty arrays of a type may be one object.
        bool isWritable = declared.Collection is not { IsReadOnly: true } && value is not Array { Length: 0 };
        _copies ??= new(ReferenceEqualityComparer.Instance);
        if (_copies.TryAdd(value, (again, isWritable)))
        {
            return false;
        }

        (object first, bool isFirstWritable) = _copies[value];
        return first != again && (isWritable || isFirstWritable);
    }

    private JsonLoss? InFields(object value, object again, TypeLayout layout)
    {
        foreach (FieldLayout field in layout.Fields)
        {
            object? own = field.Field.GetValue(value);
            object? read = field.Field.GetValue(again);
            JsonLoss? loss = field.Converter is { } converter && own is not null && read is not null
                ? InConverted(own, read, field.Field.FieldType, converter)
                : InValue(own, read, field.Declared);
            if (loss is null)
            {
                continue;
            }

            bool isExplained = !ReferenceEquals(loss.Reason, Differs.Reason);
            if (field.Name is null)
            {
                return isExplained ? loss : Differs;
            }

            if (!isExplained && field.WhyNotStored(layout) is { } reason)
            {
                loss = new JsonLoss(reason);
            }

            return loss.InMember(field.Name);
        }

        return null;
    }

    private JsonLoss? InCollection(object value, object again, TypeLayout declared)
    {
        CollectionLayout own = declared.Of(value).Collection!;
        CollectionLayout read = declared.Of(again).Collection!;
        if (InValue(own.CustomComparerOf(value), read.CustomComparerOf(again), AnyType) is { })
        {
            return new JsonLoss(
                "loses its comparer. Create it without one, and normalize its keys instead, as with "
                + "ToUpperInvariant(), or sort its elements when you read them.");
        }

        // The serializer goes by the declared elements: in an IEnumerable<Base>, those of a List<Derived> are cut.
        CollectionLayout stored = declared.Collection ?? own;
        if (value is IDictionary entries && again is IDictionary others && stored.Values is { } values)
        {
            return InEntries(entries, others, values);
        }

        IEnumerable elements = own.ElementsOf(value);
        IEnumerable elementsAgain = read.ElementsOf(again);
        return stored.HasEqualSimpleElements(elements, elementsAgain)
            ? null
            : InElements(elements, elementsAgain, stored.Elements);
    }

    // By key, since a concurrent or immutable dictionary has no order.
    private JsonLoss? InEntries(IDictionary entries, IDictionary again, TypeLayout values)
    {
        foreach (DictionaryEntry entry in entries)
        {
            JsonLoss? loss = again.Contains(entry.Key) ? InValue(entry.Value, again[entry.Key], values) : Differs;
            if (loss is not null)
            {
                return loss.InMember($"{entry.Key}");
            }
        }

        return entries.Count == again.Count ? null : Differs;
    }

    private JsonLoss? InElements(IEnumerable elements, IEnumerable again, TypeLayout declared)
    {
        using IEnumerator<object?> other = again.Cast<object?>().GetEnumerator();
        int index = 0;
        foreach (object? element in elements)
        {
            if ((other.MoveNext() ? InValue(element, other.Current, declared) : Differs) is { } loss)
            {
                return loss.InElement(index);
            }

            index++;
        }

        return other.MoveNext() ? Differs : null;
    }

    private sealed class SameObjects : IEqualityComparer<(object Value, object Again)>
    {
        public static SameObjects Instance { get; } = new();

        public bool Equals((object Value, object Again) x, (object Value, object Again) y) =>
            ReferenceEquals(x.Value, y.Value) && ReferenceEquals(x.Again, y.Again);

        public int GetHashCode((object Value, object Again) obj) => RuntimeHelpers.GetHashCode(obj.Again);
    }
}
