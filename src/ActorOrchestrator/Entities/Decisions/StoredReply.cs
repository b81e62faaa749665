using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The stored reply to a call: empty for none, a plus sign and the value, or a minus sign, a line with the
/// exception's type, and its message. Pure.</summary>
internal static class StoredReply
{
    private const int MaxErrorLength = 2_000;

    /// <exception cref="JobException">It cannot be stored.</exception>
    public static ByteString Of<T>(T reply, Envelopes codecs)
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

        return ByteString.CopyFrom([(byte)'+', .. body]);
    }

    public static ByteString OfFailure(Exception fault) => ByteString.CopyFromUtf8(
        $"-{fault.GetType().FullName}\n{ExceptionChain.Truncate(fault.Message, MaxErrorLength)}");

    /// <exception cref="JobException">The call has failed.</exception>
    public static void RequireSuccess(ByteString reply, string entity)
    {
        if (reply.Span is [(byte)'-', ..])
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
}
