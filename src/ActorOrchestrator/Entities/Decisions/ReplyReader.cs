using System.Collections;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;
using TypeName = System.Reflection.Metadata.TypeName;
using TypeNameParseOptions = System.Reflection.Metadata.TypeNameParseOptions;

namespace ActorOrchestrator.Entities;

/// <summary>Reads a <see cref="StoredReply"/> as the type that its handler has returned. Pure.</summary>
/// <remarks>JSON alone would read a <c>Declined</c> as an <c>Accepted</c> with the same members. The stored name of the
/// type never loads an assembly, and can choose only among the application's own types, simple values and collections.
/// </remarks>
/// <param name="own">The assemblies of the application's types.</param>
internal sealed class ReplyReader(Envelopes codecs, params Assembly[] own)
{
    private static readonly Assembly[] Standard =
        [typeof(object).Assembly, typeof(SortedSet<>).Assembly, typeof(ImmutableArray).Assembly];

    private static readonly TypeNameParseOptions Parsing = new() { MaxNodes = 100 };

    /// <exception cref="JobException">The reply is of another type.</exception>
    public T Read<T>(ByteString reply)
    {
        if (StoredReply.IsExpired(reply))
        {
            throw new JobException(
                "AO-JOB-0324",
                "The call was applied before, and its reply has expired, or it was enqueued and has none. Do not "
                    + "repeat it with a new id. To keep replies for as long as ids, set DuplicateWindow.",
                isOutcomeUnknown: true);
        }

        try
        {
            if (reply == StoredReply.None)
            {
                throw new FormatException("The handler has no reply. Call it without a type of reply.");
            }

            if (reply.IsEmpty)
            {
                return default(T) is null ? default! : throw new FormatException("The handler has returned no value.");
            }

            // The replies to the calls of release 0.5.0 do not name their type.
            int end = reply.Span[0] is (byte)'=' ? reply.Span.IndexOf((byte)'\n') : 0;
            Type type = end == 0 ? typeof(T) : ChooseType(Encoding.UTF8.GetString(reply.Span[1..end]), typeof(T));
            object value = codecs.CodecOf(type).ForReplies.Read(reply.Span[(end + 1)..].ToArray());
            return value is T typed ? typed : throw OtherType(TypeNames.Of(value.GetType()));
        }
        catch (Exception fault)
        {
            string text = $"The call was applied, but its reply cannot be read as {TypeNames.Of(typeof(T))}: "
                + fault.Message;
            throw new JobException("AO-JOB-0320", text, isOutcomeUnknown: true, fault);
        }
    }

    private static FormatException OtherType(string name) =>
        new($"The handler has returned {name}. Use CallAsync<{name}>, or a base type of all its replies.");

    /// <summary>Makes those types equal that hold the same values: a list and an array, or an int and a long. The
    /// serializer refuses a number that does not fit.</summary>
    private static Type Normalize(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (!type.IsEnum && Type.GetTypeCode(type) is >= TypeCode.SByte and <= TypeCode.UInt64)
        {
            return typeof(long);
        }

        Type? element = type == typeof(string) ? null : CollectionLayout.ElementTypeOf(type);
        return element is not null && TypeLayout.IsOfDotNet(type) ? Normalize(element).MakeArrayType() : type;
    }

    /// <summary>The type, its parts, and those that a value of it can also have.</summary>
    private static IEnumerable<Type> RelativesOf(Type type)
    {
        Type[] parts = type.IsArray ? [type.GetElementType()!] : type.GenericTypeArguments;
        IEnumerable<Type> derived = type.GetCustomAttributes<JsonDerivedTypeAttribute>().Select(one => one.DerivedType);
        return parts.SelectMany(RelativesOf).Concat([.. SelfAndBasesOf(type), .. type.GetInterfaces(), .. derived]);

        static IEnumerable<Type> SelfAndBasesOf(Type? type) =>
            type is null ? [] : [type, .. SelfAndBasesOf(type.BaseType)];
    }

    private static bool IsRawJson(string? name) =>
        name?.StartsWith($"{typeof(JsonElement).Namespace}.", StringComparison.Ordinal) is true;

    private Type ChooseType(string stored, Type wanted)
    {
        if (stored.Equals(wanted.ToString(), StringComparison.Ordinal) || IsRawJson(wanted.FullName)
            || IsRawJson(stored))
        {
            return wanted;
        }

        var name = TypeName.Parse(stored, Parsing);
        Type type = Resolve(name, wanted) ?? throw new FormatException(
            $"The handler has returned {stored}, which is unknown here. Ask for that type. If its class has another "
            + $"name here, register it with o.AddMessage<TReply>(\"{name.Name}\").");
        return Normalize(type) == Normalize(wanted) ? wanted : type;
    }

    private Type? Resolve(TypeName name, Type wanted)
    {
        if (name.AssemblyName is not null)
        {
            return null;
        }

        if (name.IsSZArray)
        {
            return Resolve(name.GetElementType(), wanted)?.MakeArrayType();
        }

        if (!name.IsConstructedGenericType)
        {
            return Find(name, wanted);
        }

        List<Type> arguments = [];
        foreach (TypeName argument in name.GetGenericArguments())
        {
            if (Resolve(argument, wanted) is not { } found)
            {
                return null;
            }

            arguments.Add(found);
        }

        return Find(name.GetGenericTypeDefinition(), wanted)?.MakeGenericType([.. arguments]);
    }

    private Type? Find(TypeName name, Type wanted)
    {
        if (Standard.Select(one => one.GetType(name.FullName)).OfType<Type>().FirstOrDefault() is { } standard)
        {
            bool isData = standard.IsValueType || standard.IsAssignableTo(typeof(IEnumerable));
            return isData || standard == typeof(object) ? standard : null;
        }

        // Like a command, a reply is known by the name of its class, so that the class can move.
        return RelativesOf(wanted).Select(type => type.IsGenericType ? type.GetGenericTypeDefinition() : type)
            .FirstOrDefault(type => HasName(type, name))
            ?? codecs.FindType(name.FullName, name.Name)
            ?? own.Select(one => one.GetType(name.FullName)).OfType<Type>().FirstOrDefault();

        static bool HasName(Type type, TypeName name) => TypeLayout.IsOfDotNet(type)
            ? name.FullName.Equals(type.FullName, StringComparison.Ordinal)
            : name.Name.Equals(type.Name, StringComparison.Ordinal);
    }
}
