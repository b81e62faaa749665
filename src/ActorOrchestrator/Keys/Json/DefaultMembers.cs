using System.Reflection;
using System.Runtime.CompilerServices;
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
    private readonly JsonMember[] _members;

    private DefaultMembers(ObjectShape shape, bool isCommand)
    {
        _contract = shape.Contract;
        _members = shape.Members;
        _isCommand = isCommand;
    }

    // A contract is complete only once it is used.
    private JsonMember[] Candidates => field ??= Array.FindAll(_members, MayBeListed);

    /// <summary>Makes the list a member of every object. So no reader takes it for unknown data, and no save carries
    /// an outdated list along.</summary>
    public static void AddTo(JsonTypeInfo contract, bool isCommand)
    {
        var shape = new ObjectShape(contract);
        JsonPropertyInfo list = contract.CreateJsonPropertyInfo(typeof(string[]), Name);

        // Another reader would apply a type's own rule for unknown members to the list.
        if (!shape.HasOwnRule && (isCommand || Array.Exists(shape.Members, member => member.IsConditional)))
        {
            list.Get = new DefaultMembers(shape, isCommand).NamesIn;
            list.ShouldSerialize = static (_, names) => names is not null;
        }

        contract.Properties.Add(list);
    }

    private static bool IsNeeded(JsonPropertyInfo property) =>
        property.IsRequired || property.AssociatedParameter is { HasDefaultValue: false, IsNullable: false };

    // Reflection reports the default of a struct as null.
    private static object? DefaultOf(JsonParameterInfo parameter) =>
        parameter is { DefaultValue: null, IsNullable: false, ParameterType.IsValueType: true }
            ? RuntimeHelpers.GetUninitializedObject(parameter.ParameterType)
            : parameter.DefaultValue;

    private bool MayBeListed(JsonMember member) =>
        member.Property.Get is not null && (member.IsConditional || (_isCommand && !IsNeeded(member.Property)));

    private string[]? NamesIn(object owner)
    {
        List<string>? names = null;
        object? blank = null;
        foreach (JsonMember member in Candidates)
        {
            JsonPropertyInfo property = member.Property;
            object? value = property.Get!(owner);
            if (member.Omits(owner, value) || (_isCommand && (member.IsComputed || HasDefault(property, value))))
            {
                names ??= [];
                names.Add(property.Name);
            }
        }

        return names?.ToArray();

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
                && FieldComparison.Find(value, property.Get!(blank), property.PropertyType, property.Options) is null;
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
