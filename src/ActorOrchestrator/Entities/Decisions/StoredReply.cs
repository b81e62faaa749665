using System.Collections;
using System.Reflection;
using System.Text;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The stored reply to a call: empty for none, a plus sign and the value, or a minus sign, a line with the
/// exception's type, and its message. For a caller that asks for it, an equals sign and a line with the value's type
/// replace the plus sign. Pure.</summary>
internal static class StoredReply
{
    private const int MaxErrorLength = 2_000;

    /// <exception cref="JobException">It cannot be stored.</exception>
    public static ByteString Of<T>(T reply, Envelopes codecs, bool withType)
    {
        if (reply is null)
        {
            return ByteString.Empty;
        }

        byte[] body = Envelopes.Pack(JobAddress.None, reply, codecs.CodecOf(typeof(T))).Body;
        if (body.Length > MessageEncoder.MaxBytes)
        {
            throw new JobException(
                "AO-JOB-0302", $"The reply has {body.Length} bytes. Allowed: up to {MessageEncoder.MaxBytes}.");
        }

        ReadOnlySpan<byte> start = withType ? Encoding.UTF8.GetBytes($"={typeof(T)}\n") : "+"u8;
        return ByteString.CopyFrom([.. start, .. body]);
    }

    public static ByteString OfOrder(bool hasChanged) => ByteString.CopyFromUtf8(hasChanged ? "+true" : "+false");

    /// <param name="isFinal">If not, <see cref="RememberedId.Released"/> replaces the minus sign.</param>
    public static ByteString OfFailure(Exception fault, bool isFinal) => ByteString.CopyFromUtf8(
        $"{(isFinal ? '-' : RememberedId.Released)}{fault.GetType().FullName}\n"
        + ExceptionChain.Truncate(fault.Message, MaxErrorLength));

    /// <summary>The reply to a call with an id ends with a line that has the command's type.</summary>
    public static ByteString WithCommand(ByteString reply, string type) =>
        ByteString.CopyFrom([.. reply.Span, .. Encoding.UTF8.GetBytes($"\n{type}")]);

    /// <exception cref="JobException">It is the reply to a command of another type.</exception>
    public static ByteString WithoutCommand(ByteString reply, string type, string id)
    {
        byte[] end = Encoding.UTF8.GetBytes($"\n{type}");
        return reply.Span.EndsWith(end) ? ByteString.CopyFrom(reply.Span[..^end.Length]) : throw new JobException(
            "AO-JOB-0321",
            $"{type} was not stored, because a command of another type has used the id {id} for this entity.");
    }

    /// <exception cref="JobException">The call has failed.</exception>
    public static void RequireSuccess(ByteString reply, string entity)
    {
        if (reply.Span is [(byte)'-' or (byte)RememberedId.Released, ..])
        {
            string[] lines = reply.ToStringUtf8()[1..].Split('\n', 2);
            throw new JobException("AO-JOB-0323", $"The call to {entity} has failed, and changed nothing: {lines[^1]}")
            {
                ExceptionType = lines[0],
            };
        }
    }

    /// <exception cref="JobException">The reply is of another type.</exception>
    public static T Read<T>(ByteString reply, Envelopes codecs)
    {
        try
        {
            if (reply.IsEmpty)
            {
                return default(T) is null ? default! : throw new FormatException("The handler has returned no value.");
            }

            return (T)codecs.CodecOf(typeof(T)).Read(reply.Span[1..].ToArray());
        }
        catch (Exception fault)
        {
            string text = $"The call was applied, but its reply is no {TypeNames.Of(typeof(T))}: {fault.Message}";
            throw new JobException("AO-JOB-0320", text, isOutcomeUnknown: true, fault);
        }
    }

    /// <summary>Reads a reply that names its type. Stored text never loads an assembly, and can choose only among the
    /// application's own types, simple values and collections.</summary>
    /// <param name="own">The assemblies of the application's types.</param>
    /// <returns>Null if the handler has returned no value.</returns>
    /// <exception cref="JobException">The type is none of those, or does not fit.</exception>
    public static object? ReadNamed(ByteString reply, Envelopes codecs, IEnumerable<Assembly> own)
    {
        if (reply.IsEmpty)
        {
            return null;
        }

        try
        {
            int end = reply.Span.IndexOf((byte)'\n');
            string name = Encoding.UTF8.GetString(reply.Span[1..end]);
            Type type = Type.GetType(name, _ => null, (_, part, _) => Find(part), throwOnError: true)!;
            return codecs.CodecOf(type).Read(reply.Span[(end + 1)..].ToArray());
        }
        catch (Exception fault)
        {
            string text = "The call was applied, but its reply cannot be read here. Register the reply's type with "
                + $"AddMessage, or use CallAsync<TReply>. {fault.Message}";
            throw new JobException("AO-JOB-0320", text, isOutcomeUnknown: true, fault);
        }

        Type? Find(string name)
        {
            Type? standard = typeof(object).Assembly.GetType(name) ?? typeof(ImmutableArray).Assembly.GetType(name);
            if (standard is null)
            {
                return codecs.FindType(name) ?? own.Select(one => one.GetType(name)).OfType<Type>().FirstOrDefault();
            }

            return standard.IsValueType || standard.IsAssignableTo(typeof(IEnumerable)) ? standard : null;
        }
    }
}
