using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Finds the types that can never be stored, so that a host refuses them when it starts. Pure.</summary>
internal static class ContractCheck
{
    private const string OrConvert = "or add a converter with o.ConfigureJson";

    /// <returns>Null if the codec can keep the promises for its type.</returns>
    public static string? FindFault<T>(ICodec<T> codec) =>
        codec is CheckedJson<T> json ? json.FindFault() : FindSkippedUpgrades(codec);

    /// <summary>For a codec that no host checks when it starts.</summary>
    /// <exception cref="ArgumentException">It would skip the upgrades of its type.</exception>
    public static void RequireUpgrades<T>(ICodec<T> codec)
    {
        if (FindSkippedUpgrades(codec) is { } why)
        {
            throw new ArgumentException($"{TypeNames.Of(typeof(T))} cannot be stored: {why}.", nameof(codec));
        }
    }

    public static string? FindFault(Type type, JsonSerializerOptions options) => (
        from part in PartsOf(type, options)
        let why = WhyNotStorable(part.Contract)
        where why is not null
        select part.Path is "$" && part.Contract.Type == type
            ? why
            : $"{part.Path} is of type {TypeNames.Of(part.Contract.Type)}, and {why}").FirstOrDefault();

    /// <returns>A versioned type inside this one, whose upgrades would never run; null if there is none.</returns>
    public static Type? FindNestedVersioned(Type type, JsonSerializerOptions options) => (
        from part in PartsOf(type, options)
        where part.Contract.Type.IsAssignableTo(typeof(IVersioned))
            && (part.Path is not "$" || !type.IsAssignableTo(typeof(IVersioned)))
        select part.Contract.Type).FirstOrDefault();

    private static string? FindSkippedUpgrades<T>(ICodec<T> codec) =>
        codec is not CheckedJson<T> && typeof(T).IsAssignableTo(typeof(IVersioned))
            ? "its upgrades need the default codec, or Codec.Json"
            : null;

    private static string? WhyNotStorable(JsonTypeInfo contract) => contract.Kind switch
    {
        JsonTypeInfoKind.Object => WhyNoObject(contract),
        JsonTypeInfoKind.Dictionary
            when contract.Options.GetTypeInfo(contract.KeyType!).Kind is not JsonTypeInfoKind.None
            => $"its keys cannot be written as text. Use a string, a number or a Guid, {OrConvert}",
        JsonTypeInfoKind.None when contract.Converter is IUnionConverter union
            && union.CaseTypes.CountBy(TypeNames.Of, StringComparer.Ordinal).Any(name => name.Value > 1)
            => "two of its cases have the same name",
        JsonTypeInfoKind.None or JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary => null,
        _ => $"this release cannot check a contract of the kind {contract.Kind}",
    };

    private static string? WhyNoObject(JsonTypeInfo contract)
    {
        if (contract.Type.FullName is "Akka.Actor.IActorRef")
        {
            return "an IActorRef cannot be stored; reply to Sender instead";
        }

        if (contract.Type.IsAbstract)
        {
            string inferring =
                contract.Options.InferClosedTypePolymorphism ? "" : " and set InferClosedTypePolymorphism";
            return contract.PolymorphismOptions is null
                ? $"it is abstract. Make it closed{inferring}, name its classes with [JsonDerivedType], {OrConvert}"
                : null;
        }

        if (contract.Properties is [{ Name: DefaultMembers.Name }]
            && TypeLayout.Of(contract.Type, contract.Options).Fields is not [])
        {
            return $"none of its members is public. Mark them with [JsonInclude], {OrConvert}";
        }

        if (contract is { CreateObject: null, ConstructorAttributeProvider: null })
        {
            return $"it needs exactly one public constructor. Mark one with [JsonConstructor], {OrConvert}";
        }

        int parameters = (contract.ConstructorAttributeProvider as ConstructorInfo)?.GetParameters().Length ?? 0;
        return contract.Properties.Count(property => property.AssociatedParameter is not null) < parameters
            ? "each parameter of its constructor needs a public member of the same name and type"
            : null;
    }

    private static IEnumerable<(JsonTypeInfo Contract, string Path)> PartsOf(Type root, JsonSerializerOptions options)
    {
        HashSet<Type> seen = [];
        Queue<(Type Type, string Path)> open = new([(root, "$")]);
        while (open.TryDequeue(out (Type Type, string Path) next))
        {
            JsonTypeInfo contract = options.GetTypeInfo(Nullable.GetUnderlyingType(next.Type) ?? next.Type);
            yield return (contract, next.Path);
            foreach ((Type type, string step) in seen.Add(contract.Type) ? StepsFrom(contract) : [])
            {
                open.Enqueue((type, next.Path + step));
            }
        }
    }

    private static IEnumerable<(Type Type, string Step)> StepsFrom(JsonTypeInfo contract)
    {
        // A message may have an optional reference to an actor, for use within one process.
        IEnumerable<(Type, string)> members =
            from member in new ObjectShape(contract).Members
            where member is { IsRestored: true, Property.CustomConverter: null }
                && member.Property is not { IsGetNullable: true, PropertyType.FullName: "Akka.Actor.IActorRef" }
            select (member.Property.PropertyType, $".{member.Name}");
        return
        [
            .. members,
            .. contract.ElementType is { } element ? [(element, "[]")] : Array.Empty<(Type, string)>(),
            .. contract.PolymorphismOptions?.DerivedTypes.Select(one => (one.DerivedType, "")) ?? [],
            .. (contract.Converter as IUnionConverter)?.CaseTypes.Select(one => (one, $"({one.Name})")) ?? [],
        ];
    }
}
