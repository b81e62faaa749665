using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Finds data that JSON does not show: comparers, non-public properties and the text of a builder. Pure.
/// </summary>
internal static class HiddenData
{
    private static readonly ConditionalWeakTable<JsonShape, JsonLoss?> LossesOfTypes = [];

    /// <param name="again">What was read from the value's JSON.</param>
    public static JsonLoss? Find(object? value, object? again, JsonShape? shape)
    {
        if (value is null || again is null || shape is null)
        {
            return null;
        }

        if (shape.Kind is not JsonTypeInfoKind.Object)
        {
            return InCollection(value, again, shape);
        }

        return value.GetType() == again.GetType() && shape.Of(value.GetType()) is { } own
            ? LossesOfTypes.GetValue(own, InType) ?? InMembers(value, again, own)
            : null;
    }

    private static JsonLoss? InMembers(object value, object again, JsonShape shape)
    {
        foreach (JsonMember member in shape.Members)
        {
            if (member is { IsRestored: true, Shape: not null, Property.Get: { } get }
                && Find(get(value), get(again), member.Shape) is { } loss)
            {
                return loss.InMember(member.Property.Name);
            }
        }

        return null;
    }

    private static JsonLoss? InCollection(object value, object again, JsonShape shape)
    {
        if (CustomComparerOf(value) is { } comparer && comparer != CustomComparerOf(again))
        {
            return new JsonLoss(
                "loses its comparer. Normalize its keys instead, or create it in the initializer of a property with "
                + "[JsonObjectCreationHandling(JsonObjectCreationHandling.Populate)].");
        }

        return shape.Element is null ? null : ElementsOf(value).Zip(ElementsOf(again))
            .Select((pair, index) => Find(pair.First, pair.Second, shape.Element)?.InElement(index))
            .FirstOrDefault(loss => loss is not null);

        IEnumerable<object?> ElementsOf(object collection) =>
            JsonWriteCheck.ElementsOf(collection, shape.Kind is JsonTypeInfoKind.Dictionary).Cast<object?>();
    }

    private static Type? CustomComparerOf(object collection)
    {
        Type type = collection.GetType();
        PropertyInfo? property = type.GetProperty("Comparer") ?? type.GetProperty("KeyComparer");
        if (property?.PropertyType is not { GenericTypeArguments: [var key] } declared)
        {
            return null;
        }

        object? comparer = property.GetValue(collection);
        bool isSorted = declared.GetGenericTypeDefinition() == typeof(IComparer<>);
        object? standard = (isSorted ? typeof(Comparer<>) : typeof(EqualityComparer<>)).MakeGenericType(key)
            .GetProperty(nameof(Comparer<>.Default))!.GetValue(obj: null);
        bool isStandard = Equals(comparer, standard) || (!isSorted && StringComparer.Ordinal.Equals(comparer));
        return isStandard ? null : comparer?.GetType();
    }

    // Fields do not count, because they may be caches, or lie behind public properties.
    private static JsonLoss? InType(JsonShape shape)
    {
        Type type = shape.Contract.Type;
        if (type == typeof(StringBuilder))
        {
            return new JsonLoss("loses its text. Use a string.");
        }

        PropertyInfo? hidden = Array.Find(type.GetProperties(BindingFlags.Instance | BindingFlags.NonPublic), one =>
            one.SetMethod?.IsDefined(typeof(CompilerGeneratedAttribute)) is true
            && !one.IsDefined(typeof(JsonIncludeAttribute)) && !one.IsDefined(typeof(JsonIgnoreAttribute)));
        return hidden is null
            ? null
            : new JsonLoss($"loses {hidden.Name}, which is not public. Mark it with [JsonInclude] or [JsonIgnore].");
    }
}
