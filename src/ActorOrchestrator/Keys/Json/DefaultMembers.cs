using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The list in an object that names the members for which its writer had nothing to say. Thread-safe.
/// </summary>
/// <remarks>
/// <para>A member that a <c>JsonIgnore</c> condition has left out is always listed, or a reader could not tell it from
/// one that was renamed.</para>
/// <para>A command also lists its computed members, and those that have their declared default. A version that does not
/// know them can handle the command without them. They are still written, because a later version may declare another
/// default.</para>
/// </remarks>
internal sealed class DefaultMembers
{
    public const string Name = "@defaults";

    private readonly JsonTypeInfo _contract;
    private readonly bool _isCommand;

    private DefaultMembers(JsonTypeInfo contract, bool isCommand)
    {
        _contract = contract;
        _isCommand = isCommand;
    }

    // A contract is complete only once it is used.
    private JsonMember[] Candidates => field ??= Array.FindAll(JsonShape.Of(_contract)!.Members, MayBeListed);

    /// <summary>Makes the list a member of every object. So no reader takes it for unknown data, and no save carries
    /// an outdated list along.</summary>
    public static void AddTo(JsonTypeInfo contract, bool isCommand)
    {
        if (contract.Kind is not JsonTypeInfoKind.Object)
        {
            return;
        }

        // Such a type has its own rule for unknown members, which another reader would apply to the list.
        bool hasOwnRule = contract.UnmappedMemberHandling is JsonUnmappedMemberHandling.Disallow
            || contract.Properties.Any(property => property.IsExtensionData);
        JsonPropertyInfo list = contract.CreateJsonPropertyInfo(typeof(List<string>), Name);
        if (!hasOwnRule && (isCommand || contract.Properties.Any(IsConditional)))
        {
            list.Get = new DefaultMembers(contract, isCommand).NamesIn;
            list.ShouldSerialize = static (_, names) => names is not null;
        }

        contract.Properties.Add(list);
    }

    private static bool IsConditional(JsonPropertyInfo property) =>
        property is { Get: not null, ShouldSerialize: not null };

    private static bool IsNeeded(JsonPropertyInfo property) =>
        property.IsRequired || property.AssociatedParameter is { HasDefaultValue: false, IsNullable: false };

    // Reflection reports the default of a struct as null.
    private static object? DefaultOf(JsonParameterInfo parameter) =>
        parameter is { DefaultValue: null, IsNullable: false, ParameterType.IsValueType: true }
            ? RuntimeHelpers.GetUninitializedObject(parameter.ParameterType)
            : parameter.DefaultValue;

    private bool MayBeListed(JsonMember member) => member.Property is { Name: not Name, Get: not null } property
        && (IsConditional(property) || (_isCommand && !IsNeeded(property)));

    private List<string>? NamesIn(object owner)
    {
        List<string>? names = null;
        object? blank = null;
        foreach (JsonMember member in Candidates)
        {
            JsonPropertyInfo property = member.Property;
            object? value = property.Get!(owner);
            bool isOmitted = property.ShouldSerialize?.Invoke(owner, value) is false;
            if (isOmitted || (_isCommand && (member.IsComputed || HasDefault(property, value))))
            {
                names ??= [];
                names.Add(property.Name);
            }
        }

        return names;

        bool HasDefault(JsonPropertyInfo property, object? value)
        {
            if (IsNeeded(property))
            {
                return false;
            }

            if (property.AssociatedParameter is { } parameter)
            {
                return Equals(value, DefaultOf(parameter));
            }

            blank ??= CreateBlank(owner);
            return blank is not null
                && FieldComparison.Find(value, property.Get!(blank), property.PropertyType) is null;
        }
    }

    /// <summary>Creates the object as a reader would, before it sets any property. That shows the initializers.
    /// </summary>
    /// <returns>Null if no reader can create it, which the serializer then reports.</returns>
    private object? CreateBlank(object owner)
    {
        if (_contract.CreateObject is { } create)
        {
            return create();
        }

        if (_contract.ConstructorAttributeProvider is not ConstructorInfo constructor)
        {
            return null;
        }

        object?[] arguments =
        [
            .. from property in _contract.Properties
               where property.AssociatedParameter is { IsMemberInitializer: false }
               orderby property.AssociatedParameter!.Position
               select property.Get?.Invoke(owner),
        ];
        return arguments.Length == constructor.GetParameters().Length
            ? constructor.Invoke(BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null)
            : null;
    }
}
