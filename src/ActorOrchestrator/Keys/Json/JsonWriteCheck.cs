using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Finds the part of a value that does not come back from JSON. Pure.</summary>
internal static class JsonWriteCheck
{
    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<JsonTypeInfo, JsonLoss?> LossesOfTypes = [];

    /// <summary>Finds what is written, and not restored.</summary>
    /// <param name="written">The JSON of a value.</param>
    /// <param name="again">The JSON of what was read from it.</param>
    public static JsonLoss? FindDifference(JsonElement written, JsonElement again)
    {
        bool isSameKind = written.ValueKind == again.ValueKind;
        if (isSameKind && JsonElement.DeepEquals(written, again))
        {
            return null;
        }

        IEnumerable<JsonLoss?> inside = [];
        if (isSameKind && written.ValueKind is JsonValueKind.Object)
        {
            inside = from member in written.EnumerateObject()
                     let other = again.TryGetProperty(member.Name, out JsonElement value) ? value : default
                     select FindDifference(member.Value, other)?.InMember(member.Name);
        }
        else if (isSameKind && written.ValueKind is JsonValueKind.Array)
        {
            inside = written.EnumerateArray().Zip(again.EnumerateArray(), FindDifference)
                .Select((loss, index) => loss?.InElement(index));
        }

        return inside.FirstOrDefault(loss => loss is not null) ?? new JsonLoss(
            "comes back with another value. Give the member a public setter or a constructor parameter, or "
            + "[JsonIgnore] if it is computed. Use a list instead of a stack.");
    }

    /// <summary>Finds what is not written at all, which no comparison of JSON can show.</summary>
    /// <remarks>The value must have been serialized. The search visits only what the serializer has visited, so it
    /// meets no cycle.</remarks>
    public static JsonLoss? FindUnwritten(object? value, Type declared, JsonShape? shape, JsonSerializerOptions options)
    {
        if (value is not null && declared == typeof(object))
        {
            return InUntyped(value, options);
        }

        if (value is null || shape is null)
        {
            return null;
        }

        return shape.Kind is JsonTypeInfoKind.Object
            ? InObject(value, shape)
            : OfType(shape.Contract) ?? InCollection(value, shape);
    }

    private static JsonLoss? InObject(object value, JsonShape shape)
    {
        Type type = value.GetType();
        if (type != shape.Contract.Type)
        {
            return InDerived(value, type, shape);
        }

        if (shape.Members is [])
        {
            return OfType(shape.Contract);
        }

        foreach (JsonMember member in shape.Members)
        {
            JsonPropertyInfo property = member.Property;
            bool isUntyped = property.PropertyType == typeof(object) && property.CustomConverter is null;
            if (!member.IsRestored || (member.Shape is null && !isUntyped))
            {
                continue;
            }

            object? inner = property.Get!(value);
            bool isWritten = property.ShouldSerialize?.Invoke(value, inner) ?? true;
            if (isWritten && FindUnwritten(inner, property.PropertyType, member.Shape, property.Options) is { } loss)
            {
                return loss.InMember(property.Name);
            }
        }

        return null;
    }

    private static JsonLoss? InDerived(object value, Type type, JsonShape declared)
    {
        if (declared.Contract.PolymorphismOptions is { } known)
        {
            if (known.DerivedTypes.Any(derived => derived.DerivedType == type && derived.TypeDiscriminator is not null))
            {
                return FindUnwritten(value, type, declared.Of(type), declared.Contract.Options);
            }

            // The program has asked for the base type.
            if (known.UnknownDerivedTypeHandling is not JsonUnknownDerivedTypeHandling.FailSerialization)
            {
                return null;
            }
        }

        string name = TypeNames.Of(type);
        string baseName = TypeNames.Of(declared.Contract.Type);
        return new JsonLoss(
            $"has the type {name}, and would come back as {baseName}. "
            + $"Add [JsonDerivedType(typeof({name}), \"{name}\")] to {baseName}.");
    }

    // It comes back as a JsonElement. That says all about a number or an anonymous object, but loses a class.
    private static JsonLoss? InUntyped(object value, JsonSerializerOptions options)
    {
        Type type = value.GetType();
        JsonTypeInfo contract = options.GetTypeInfo(type);
        if (value is JsonNode || contract.Kind is JsonTypeInfoKind.None)
        {
            return null;
        }

        if (contract.Kind is not JsonTypeInfoKind.Object)
        {
            return InElements(value, contract, typeof(object), element: null);
        }

        return type.IsDefined(typeof(CompilerGeneratedAttribute), inherit: false)
            ? null
            : new JsonLoss(
                $"has the type {TypeNames.Of(type)}, and would come back as JsonElement. Declare it with its own type "
                + "instead of object, or store JsonSerializer.SerializeToElement(value, JsonSerializerOptions.Web).");
    }

    private static JsonLoss? InCollection(object value, JsonShape shape) =>
        shape.Element is not null || shape.Contract.ElementType == typeof(object)
            ? InElements(value, shape.Contract, shape.Contract.ElementType!, shape.Element)
            : null;

    private static JsonLoss? InElements(object collection, JsonTypeInfo contract, Type declared, JsonShape? element)
    {
        bool isDictionary = contract.Kind is JsonTypeInfoKind.Dictionary;
        int index = 0;
        foreach (object? item in ElementsOf(collection, isDictionary))
        {
            if (FindUnwritten(item, declared, element, contract.Options) is { } loss)
            {
                return isDictionary
                    ? loss.InMember($"{PartsOfPairs(collection, "Key").ElementAt(index)}")
                    : loss.InElement(index);
            }

            index++;
        }

        return null;
    }

    public static IEnumerable ElementsOf(object collection, bool isDictionary) => collection switch
    {
        IDictionary dictionary when isDictionary => dictionary.Values,
        IEnumerable when isDictionary => PartsOfPairs(collection, "Value"),
        IEnumerable elements => elements,

        // Memory<T> and ReadOnlyMemory<T> have no enumerator.
        _ => (IEnumerable)collection.GetType().GetMethod(nameof(Memory<>.ToArray))!.Invoke(collection, [])!,
    };

    private static IEnumerable<object?> PartsOfPairs(object dictionary, string part) =>
        ((IEnumerable)dictionary).Cast<object>().Select(pair => pair.GetType().GetProperty(part)?.GetValue(pair));

    private static JsonLoss? OfType(JsonTypeInfo contract) => LossesOfTypes.GetValue(contract, FindInType);

    private static JsonLoss? FindInType(JsonTypeInfo contract)
    {
        if (contract.Kind is JsonTypeInfoKind.Object)
        {
            return contract.Properties is [] && contract.Type.GetFields(Own | BindingFlags.NonPublic).Length > 0
                ? new JsonLoss("is empty, because none of its members is public. Mark its data with [JsonInclude].")
                : null;
        }

        // Only automatic properties count: one such as Capacity holds no data.
        PropertyInfo? beside = Array.Find(contract.Type.GetProperties(), property =>
            property.SetMethod?.IsDefined(typeof(CompilerGeneratedAttribute)) is true
            && !property.SetMethod.IsStatic && !property.IsDefined(typeof(JsonIgnoreAttribute)));
        return beside is null
            ? null
            : new JsonLoss(
                $"is a collection, so its member {beside.Name} is not stored. Put both into a record, or mark the "
                + "member with [JsonIgnore].");
    }
}
