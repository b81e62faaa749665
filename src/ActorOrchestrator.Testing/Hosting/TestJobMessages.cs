using System.Buffers;
using System.Reflection;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Registers the message types and the kinds of a test job: those that the test has named, or else each at
/// its first use. It is called only on the job's loop.</summary>
internal sealed class TestJobMessages
{
    private const string Remedy = "If the application registers a codec for it, call WithMessages on the TestJob.";

    private static readonly MethodInfo AddMessage =
        typeof(ActorOptionsExtensions).GetMethod(nameof(ActorOptionsExtensions.AddMessage))!;

    private readonly InboxContext _context;
    private readonly OrchestratorOptions _options;
    private bool _hasRegisteredTypes;
    private bool _hasRegisteredKinds;

    public TestJobMessages(InboxContext context, JobKind own)
    {
        _context = context;
        _options = context.Loop.Setting.Options;
        _options.Jobs.Add(own);
    }

    public Action<string>? Warn { get; set; }

    public void Register(OrchestratorOptions registered)
    {
        _context.Codecs = new Envelopes(registered.Messages);
        _options.Jobs.AddRange(registered.Jobs);
        _hasRegisteredTypes = true;
        _hasRegisteredKinds |= registered.Jobs.Count > 0;
    }

    public Envelope Pack(JobAddress to, object message)
    {
        LearnType(message.GetType());
        return _context.Codecs.Pack(to, message);
    }

    public void Learn(JobChanges changes)
    {
        foreach ((string kind, _, object command) in changes.Commands)
        {
            LearnKind(kind);
            LearnType(command.GetType());
        }

        foreach (object message in changes.Reminders.Select(set => set.Message).OfType<object>())
        {
            LearnType(message.GetType());
        }
    }

    private static InputCodec WithRemedy(InputCodec codec) => codec with
    {
        Write = (message, to) =>
        {
            try
            {
                codec.Write(message, to);
            }
            catch (JobException refusal)
            {
                throw new FormatException($"{refusal.Message} {Remedy}", refusal);
            }
        },
    };

    private static InputCodec ByReference(InputCodec codec)
    {
        List<object> messages = [];
        return codec with
        {
            Write = (message, to) =>
            {
                to.Write(BitConverter.GetBytes(messages.Count));
                messages.Add(message);
            },
            Read = bytes => messages[BitConverter.ToInt32(bytes)],
        };
    }

    private void LearnKind(string kind)
    {
        bool isKnown = _options.Jobs.Exists(added => added.Name.Equals(kind, StringComparison.Ordinal));
        if (!isKnown && !_hasRegisteredKinds && JobRules.FaultOfName(kind) is null)
        {
            _options.Jobs.Add(new JobKind(kind, new JobOptions(), static job => job));
        }
    }

    private void LearnType(Type type)
    {
        List<InputCodec> codecs = _options.Messages;
        if (_hasRegisteredTypes || codecs.Exists(known => known.Type == type))
        {
            return;
        }

        bool isNameTaken = codecs.Exists(known => known.Name.Equals(type.Name, StringComparison.Ordinal));
        object?[] arguments = [_options, isNameTaken ? type.ToString() : type.Name, null];
        AddMessage.MakeGenericMethod(type)
            .Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
        if (codecs[^1].FindFault() is { } fault)
        {
            // No host starts with the default codec for this type, so a working application has its own.
            Warn?.Invoke(
                $"{type.Name} is passed as an object, because the default codec refuses it: {fault}. {Remedy}");
            codecs[^1] = ByReference(codecs[^1]);
        }
        else
        {
            codecs[^1] = WithRemedy(codecs[^1]);
        }

        _context.Codecs = new Envelopes(codecs);
    }
}
