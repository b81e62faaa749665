using System.Text;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The stored reply to a call: empty for none; an equals sign, a line with the value's type, and the value; or
/// a minus sign, a line with the exception's type, and its message. The reply to an order, and one that release 0.5.0
/// has stored, is a plus sign and the value. Pure.</summary>
internal static class StoredReply
{
    private const int MaxErrorLength = 2_000;
    private const string DeadlineType = "ao:deadline";

    private static readonly byte[] UnknownMember =
        Encoding.UTF8.GetBytes($"{RememberedId.Released}{typeof(UnknownMemberException).FullName}\n");

    private static readonly ByteString ExpiredReply = ByteString.CopyFromUtf8("=ao:expired\n");

    private static readonly ByteString ErasedFailure = ByteString.CopyFromUtf8("-ao:erased\nIts entity was erased.");

    /// <summary>From a handler without a reply, for a caller that <see cref="MessageHeader.NeedsReply"/>.</summary>
    public static ByteString None { get; } = ByteString.CopyFromUtf8("=");

    /// <summary>The failure of a call whose deadline has passed. Its id may run again.</summary>
    public static ByteString DeadlinePassed { get; } =
        ByteString.CopyFromUtf8($"{RememberedId.Released}{DeadlineType}\nIts deadline has passed.");

    /// <summary>The reply to an import whose entity has that very state already.</summary>
    public static ByteString SameState { get; } = ByteString.CopyFromUtf8("+same");

    /// <summary>Says only whether the call was applied.</summary>
    public static ByteString Erased(ByteString reply)
    {
        bool hasNoData = reply.IsEmpty || reply == None
            || reply == OfOrder(hasChanged: true) || reply == OfOrder(hasChanged: false);
        if (hasNoData)
        {
            return reply;
        }

        return IsFailure(reply) ? ErasedFailure : ExpiredReply;
    }

    /// <summary>For a repetition of a call that was applied, and whose reply is gone.</summary>
    public static ByteString Expired(MessageHeader call) =>
        call.Id is null ? ExpiredReply : WithCommand(ExpiredReply, call.Type);

    public static bool IsFailure(ByteString reply) => reply.Span is [(byte)'-', ..] || ReleasesId(reply);

    public static bool ReleasesId(ByteString reply) => reply.Span is [(byte)RememberedId.Released, ..];

    public static bool IsExpired(ByteString reply) => reply == ExpiredReply;

    /// <exception cref="JobException">It cannot be stored.</exception>
    public static ByteString Of<T>(T reply, Envelopes codecs)
    {
        if (reply is null)
        {
            return ByteString.Empty;
        }

        Type type = typeof(T) == typeof(object) ? reply.GetType() : typeof(T);
        byte[] body = Envelopes.Encode(JobAddress.None, reply, codecs.CodecOf(type).ForReplies).Body;
        if (body.Length > MessageEncoder.MaxBytes)
        {
            throw new JobException(
                "AO-JOB-0302", $"The reply has {body.Length} bytes. Allowed: up to {MessageEncoder.MaxBytes}.");
        }

        return ByteString.CopyFrom([.. Encoding.UTF8.GetBytes($"={type}\n"), .. body]);
    }

    public static ByteString OfOrder(bool hasChanged) => ByteString.CopyFromUtf8(hasChanged ? "+true" : "+false");

    /// <param name="isFinal">If not, <see cref="RememberedId.Released"/> replaces the minus sign.</param>
    public static ByteString OfFailure(Exception fault, bool isFinal) => ByteString.CopyFromUtf8(
        $"{(isFinal ? '-' : RememberedId.Released)}{fault.GetType().FullName}\n"
        + ErrorText.Shorten(ErrorText.MessageOf(fault), MaxErrorLength));

    /// <summary>The reply to a call with an id ends with a line that has the command's type.</summary>
    public static ByteString WithCommand(ByteString reply, string type) =>
        ByteString.CopyFrom([.. reply.Span, .. Encoding.UTF8.GetBytes($"\n{type}")]);

    /// <exception cref="JobException">It is the reply to a command of another type.</exception>
    public static ByteString WithoutCommand(ByteString reply, string type, string id)
    {
        if (reply == ExpiredReply || reply == ErasedFailure)
        {
            return reply;
        }

        byte[] end = Encoding.UTF8.GetBytes($"\n{type}");
        return reply.Span.EndsWith(end) ? ByteString.CopyFrom(reply.Span[..^end.Length]) : throw new JobException(
            "AO-JOB-0321",
            $"{type} was not applied, because another command has used the id {id} for this entity: one of another "
                    + "type, or one that was enqueued.");
    }

    /// <exception cref="JobException">The call has failed.</exception>
    public static void RequireSuccess(ByteString reply, string entity)
    {
        if (IsFailure(reply))
        {
            string[] lines = reply.ToStringUtf8()[1..].Split('\n', 2);
            if (lines[0] is DeadlineType)
            {
                throw new JobException(
                    "AO-JOB-0326", $"The call to {entity} has changed nothing, because its deadline has passed.");
            }

            throw new JobException("AO-JOB-0323", $"The call to {entity} has failed, and changed nothing: {lines[^1]}")
            {
                ExceptionType = lines[0],
            };
        }
    }

    /// <summary>Whether the call was refused because it uses a member that the entity's version lacks.</summary>
    public static bool NeedsOtherVersion(ByteString reply) => reply.Span.StartsWith(UnknownMember);
}
