using System.Text;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The stored reply to a call: empty for none; an equals sign, a line with the value's type, and the value; or
/// an exclamation mark, a line with the exception's type, and its message. The reply to an order, and one that release
/// 0.5.0 has stored, is a plus sign and the value. Pure.</summary>
/// <remarks>Release 0.6.0 begins some failures with a minus sign, and keeps those under the id.</remarks>
internal static class StoredReply
{
    private const int MaxErrorLength = 2_000;
    private const string DeadlineType = "ao:deadline";

    private static readonly byte[] UnknownMember =
        Encoding.UTF8.GetBytes($"!{typeof(UnknownMemberException).FullName}\n");

    private static readonly ByteString ExpiredReply = ByteString.CopyFromUtf8("=ao:expired\n");

    private static readonly ByteString ErasedFailure = ByteString.CopyFromUtf8("-ao:erased\nIts entity was erased.");

    /// <summary>From a handler without a reply, for a caller that <see cref="MessageHeader.NeedsReply"/>.</summary>
    public static ByteString None { get; } = ByteString.CopyFromUtf8("=");

    /// <summary>The failure of a call whose deadline has passed.</summary>
    public static ByteString DeadlinePassed { get; } =
        ByteString.CopyFromUtf8($"!{DeadlineType}\nIts deadline has passed.");

    /// <summary>For a call whose id another command has used. It lacks the line of <see cref="WithCommand"/>, so a
    /// caller of release 0.6.0 understands it too.</summary>
    public static ByteString IdTaken { get; } = ByteString.CopyFromUtf8("!ao:id-taken");

    /// <summary>The reply to an import whose entity has that very state already.</summary>
    public static ByteString SameState { get; } = ByteString.CopyFromUtf8("+same");

    /// <summary>Says only whether the call was applied.</summary>
    public static ByteString Erased(ByteString reply)
    {
        bool hasNoData = reply.IsEmpty || reply == None || reply == IdTaken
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

    public static bool IsFailure(ByteString reply) => reply.Span is [(byte)'!' or (byte)'-', ..];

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

    public static ByteString OfFailure(Exception fault) => ByteString.CopyFromUtf8(
        $"!{fault.GetType().FullName}\n{ErrorText.Shorten(ErrorText.MessageOf(fault), MaxErrorLength)}");

    /// <summary>The reply to a call with an id ends with a line that has the command's type. Release 0.6.0 requires
    /// that line, and it is all that tells which command has used an id of that release.</summary>
    public static ByteString WithCommand(ByteString reply, string type) =>
        ByteString.CopyFrom([.. reply.Span, .. Encoding.UTF8.GetBytes($"\n{type}")]);

    /// <exception cref="JobException">It is the reply to another command.</exception>
    public static ByteString WithoutCommand(ByteString reply, string type, string id)
    {
        if (reply == ExpiredReply || reply == ErasedFailure)
        {
            return reply;
        }

        byte[] end = Encoding.UTF8.GetBytes($"\n{type}");
        return reply.Span.EndsWith(end)
            ? ByteString.CopyFrom(reply.Span[..^end.Length])
            : throw new JobException(JobException.NotDeliveredCode, WhyIdIsTaken(type, id));
    }

    public static string WhyIdIsTaken(string type, string id) =>
        $"{type} was not applied, because a different command to this entity has used the id {id}. Give each command "
        + "its own id.";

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
