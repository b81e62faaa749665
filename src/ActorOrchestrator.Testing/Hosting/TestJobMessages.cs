using System.Buffers;
using System.Reflection;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Passes the commands and reminders of a test through production's encoding and limits.</summary>
/// <remarks>If the test has not said how the application registers its messages, their codecs are unknown. Then only
/// what fails with every codec is refused, and what fails with the default codec is a warning.</remarks>
internal sealed class TestJobMessages(IJob owner)
{
    private static readonly MethodInfo AddMessage =
        typeof(ActorOptionsExtensions).GetMethod(nameof(ActorOptionsExtensions.AddMessage))!;

    private readonly MessageEncoder _encoder = new(sender: 0);
    private volatile Envelopes? _registered;
    private volatile List<JobKind> _kinds = [];

    public Action<string>? Warn { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    private string Path => $"test/{owner.Id}";

    public void Register(OrchestratorOptions options)
    {
        _kinds = options.Jobs;
        _registered = new Envelopes(options.Messages);
    }

    public void CheckCommand(object command, string? id) => Check(
        [command], codecs => _encoder.Command(codecs.Pack(Path, command), id, owner.Time.GetUtcNow(), span: null));

    public void CheckChanges(JobChanges changes)
    {
        List<JobKind> kinds = _kinds.Count > 0 ? _kinds : PossibleKinds(changes);
        object[] messages =
        [
            .. changes.Commands.Select(sent => sent.Command),
            .. changes.Reminders.Select(set => set.Message).OfType<object>(),
        ];
        Check(messages, codecs => InboxChanges.Of(changes, Path, kinds, codecs, _encoder, owner.Time.GetUtcNow()));
    }

    /// <summary>The message as its receiver would get it; the same object if its codec is unknown.</summary>
    public object RoundTrip(object message)
    {
        if (_registered is not { } codecs)
        {
            return message;
        }

        object decoded = codecs.Unpack(codecs.Pack(Path, message));
        return decoded is JobException unreadable ? throw unreadable : decoded;
    }

    private static List<JobKind> PossibleKinds(JobChanges changes) =>
    [
        .. from sent in changes.Commands
           where JobRules.FaultOfName(sent.Kind) is null
           select new JobKind(sent.Kind, new JobOptions(), static job => job),
    ];

    private static Envelopes WriteOnly(object[] messages, Action<object, IBufferWriter<byte>> write) => new(
    [
        .. from type in messages.Select(message => message.GetType()).Distinct()
           select new InputCodec(type.ToString(), type, write, static _ => throw new NotSupportedException())
           {
               Deliver = static (_, _) => throw new NotSupportedException(),
           },
    ]);

    private static void WriteByDefault(object message, IBufferWriter<byte> to)
    {
        var options = new OrchestratorOptions();
        AddMessage.MakeGenericMethod(message.GetType())
            .Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, [options, null, null], culture: null);
        options.Messages[^1].Write(message, to);
    }

    private void Check(object[] messages, Action<Envelopes> encode)
    {
        if (_registered is { } registered)
        {
            encode(registered);
            return;
        }

        encode(WriteOnly(messages, static (_, _) => { }));
        if (Warn is not { } warn)
        {
            return;
        }

        try
        {
            encode(WriteOnly(messages, WriteByDefault));
        }
        catch (JobException refusal)
        {
            warn($"With the default codec, production refuses this: {refusal.Message} To test with the application's "
                + "codecs, call WithMessages on the TestJob.");
        }
    }
}
