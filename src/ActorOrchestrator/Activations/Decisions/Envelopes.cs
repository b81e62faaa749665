using System.Buffers;
using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Activations;

/// <summary>Encodes and decodes messages by the codecs of <c>AddMessage</c>. Nothing else chooses a type. Pure.
/// </summary>
internal sealed class Envelopes(
    IReadOnlyList<InputCodec> codecs, Dictionary<Type, InputCodec>? defaults = null, JsonSetting? json = null)
{
    // W3C Trace Context asks for this much to be passed on.
    private const int MaxTraceStateLength = 512;

    private readonly Dictionary<string, InputCodec> _byName =
        codecs.ToDictionary(codec => codec.Name, StringComparer.Ordinal);

    private readonly Dictionary<Type, InputCodec> _byType =
        codecs.DistinctBy(codec => codec.Type).ToDictionary(codec => codec.Type);

    private readonly ConcurrentDictionary<Type, InputCodec> _defaults = new(defaults ?? []);

    /// <summary>Adds the sender's trace, if it has one.</summary>
    public static Envelope Traced(Envelope envelope, Activity? span) => span is { IdFormat: ActivityIdFormat.W3C }
        ? envelope with
        {
            Trace = span.Id,
            TraceState = span.TraceStateString is { Length: <= MaxTraceStateLength } state ? state : null,
        }
        : envelope;

    /// <exception cref="JobException">It cannot travel.</exception>
    public Envelope Pack(JobAddress to, object message)
    {
        Envelope packed = Encode(to, message);
        return packed.Body.Length <= Limits.InputBytes
            ? packed
            : throw new JobException(
                "AO-JOB-0302",
                $"{TypeNames.Of(message.GetType())} has {packed.Body.Length} bytes. Allowed: up to "
                    + $"{Limits.InputBytes}.");
    }

    /// <summary>Packs without checking the size. What is stored has a lower limit, which its writer checks.</summary>
    /// <exception cref="JobException">It cannot be encoded.</exception>
    public Envelope Encode(JobAddress to, object message)
    {
        if (!_byType.TryGetValue(message.GetType(), out InputCodec? codec))
        {
            string name = TypeNames.Of(message.GetType());
            throw new JobException(
                "AO-JOB-0320", $"{name} is not registered. Call o.AddMessage<{name}>() in every process.");
        }

        return Encode(to, message, to == JobAddress.None ? codec.ForReplies : codec);
    }

    /// <summary>Packs a command for a job or an entity. An entity's handlers name their types, so those need no
    /// registration.</summary>
    /// <exception cref="JobException">It cannot travel.</exception>
    public Envelope Pack(JobKind kind, string id, object command)
    {
        if (kind.SharedInbox is not { } shared)
        {
            return Encode(JobAddress.Of(kind.Name, id), command);
        }

        JobAddress.RequireName(id, "id of an entity");
        return kind.FindMisfit?.Invoke(command.GetType()) is { } misfit
            ? throw new JobException("AO-JOB-0320", misfit)
            : Encode(shared, command, CodecOf(command.GetType())) with { Entity = id };
    }

    /// <summary>The registered codec, or else the default.</summary>
    public InputCodec CodecOf(Type type) =>
        _byType.GetValueOrDefault(type) ?? _defaults.GetOrAdd(type, MessageCodecs.DefaultOf, json);

    /// <summary>A registered type, by the name of its class or else by the name that it is registered with.</summary>
    public Type? FindType(string fullName, string name) =>
        _byType.Keys.FirstOrDefault(type => fullName.Equals(type.FullName, StringComparison.Ordinal))
        ?? _byName.GetValueOrDefault(name)?.Type;

    public static Envelope Encode(JobAddress to, object message, InputCodec codec)
    {
        var body = new ArrayBufferWriter<byte>();
        try
        {
            codec.Write(message, body);
        }
        catch (Exception fault)
        {
            string name = TypeNames.Of(message.GetType());
            throw new JobException("AO-JOB-0320", $"{name} cannot be encoded: {fault.Message}", cause: fault);
        }

        return new Envelope(to, codec.Name, body.WrittenSpan.ToArray(), Ask: 0) { KeepsOrder = codec.KeepsOrder };
    }

    /// <summary>Packs a reply. One that is a failure, or cannot travel, becomes its text.</summary>
    public Envelope PackReply(long ask, object reply)
    {
        MessageFailure failure;
        try
        {
            if (reply is not (Exception or MessageFailure))
            {
                return Pack(JobAddress.None, reply) with { Ask = ask };
            }

            failure = reply as MessageFailure ?? MessageFailure.Of(MessageFailure.Rejected, (Exception)reply);
        }
        catch (JobException refused)
        {
            failure = new MessageFailure(Outcome: null, $"its reply cannot be sent. {refused.Message}");
        }

        return new Envelope(JobAddress.None, "", Encoding.UTF8.GetBytes(Shortened(failure.Text)), ask)
        {
            Outcome = failure.Outcome,
            ExceptionType = failure.ExceptionType is { } type ? Shortened(type) : null,
        };

        static string Shortened(string text) => ErrorText.Shorten(text, 2_000);
    }

    /// <returns>An <see cref="IDelivery"/>, or a <see cref="JobException"/> that says why there is none.</returns>
    public object UnpackDelivery(Envelope envelope, DeliveryTicket ticket)
    {
        object message = Unpack(envelope);
        return message is JobException ? message : _byName[envelope.Type].Deliver(message, ticket);
    }

    /// <returns>The message, or a <see cref="JobException"/> that says why there is none.</returns>
    public object Unpack(Envelope envelope)
    {
        bool isReply = envelope.To == JobAddress.None;
        if (envelope.Type is "")
        {
            string text = Encoding.UTF8.GetString(envelope.Body);
            return new MessageFailure(envelope.Outcome, text, envelope.ExceptionType).ToException();
        }

        try
        {
            return _byName.TryGetValue(envelope.Type, out InputCodec? codec)
                ? (isReply ? codec.ForReplies : codec).Read(envelope.Body)
                : new JobException("AO-JOB-0320", $"No message \"{envelope.Type}\" is registered here.", isReply);
        }
        catch (Exception fault)
        {
            return new JobException(
                "AO-JOB-0320", $"{envelope.Type} cannot be decoded: {ErrorText.MessageOf(fault)}", isReply, fault);
        }
    }
}
