using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The handlers of one active entity, and what they may do. It runs one turn at a time.</summary>
/// <remarks>Each turn decodes the state anew. So nothing is left of a turn that has failed or was not committed, even
/// if it has changed the state in place.</remarks>
internal sealed class EntityBehavior<TState>(
    OrchestratorSetting setting, string kind, string id, ICodec<TState> codec, CancellationToken abandoned)
{
    private readonly Dictionary<string, Handler> _handlers = new(StringComparer.Ordinal);
    private readonly List<Type> _commandTypes = [];

    // A handler can start tasks that run in parallel. Each effect is either part of its turn, or refused.
    private readonly Lock _effectsLock = new();
    private Task _lastCommit = Task.CompletedTask;
    private Task _lastEnqueue = Task.CompletedTask;
    private ByteString _initial = ByteString.Empty;
    private TState _state = default!;
    private bool _isAssigned;

    public OrchestratorSetting Setting => setting;

    public string Kind => kind;

    public string Id => id;

    public CancellationToken Abandoned => abandoned;

    public string CommandId => RequireTurn().Entry.Id;

    public TState State
    {
        get
        {
            RequireTurn();
            return _state;
        }

        set
        {
            RequireTurn();
            _state = value ?? throw new ArgumentNullException(nameof(value), "Call Delete() to remove the state.");
            _isAssigned = true;
        }
    }

    public void SetInitial(TState state)
    {
        ArgumentNullException.ThrowIfNull(state);
        _initial = codec.Encode(state);
    }

    public void Add<TCommand, TReply>(Func<TCommand, ValueTask<TReply>> handle, bool isAsynchronous)
    {
        InputCodec commands = setting.Envelopes.CodecOf(typeof(TCommand));
        if (typeof(TCommand).IsAbstract)
        {
            throw new ArgumentException($"{commands.Name} is abstract. Add a handler for each class.", nameof(handle));
        }

        if (typeof(TReply).GetMethod(nameof(Task.GetAwaiter)) is not null)
        {
            throw new ArgumentException(
                $"The reply to {commands.Name} is a task. Await it in an async lambda.", nameof(handle));
        }

        if (!_handlers.TryAdd(commands.Name, new Handler(isAsynchronous, RunAsync)))
        {
            throw new ArgumentException(
                $"{commands.Name} has a handler already. Two classes with the same name need "
                + "o.AddMessage<T>(\"another name\").",
                nameof(handle));
        }

        _commandTypes.Add(typeof(TCommand));

        async ValueTask RunAsync(Turn turn)
        {
            var command = (TCommand)commands.Read(turn.Entry.Body.ToArray());
            TReply reply;
            try
            {
                reply = await handle(command).ConfigureAwait(false);
            }
            catch when (!abandoned.IsCancellationRequested)
            {
                turn.HasHandlerThrown = true;
                throw;
            }

            if (turn.Entry.Header!.Callers is not null)
            {
                turn.Reply = StoredReply.Of(reply, setting.Envelopes, turn.Entry.Header.WantsReplyType);
            }
        }
    }

    public void RunAhead<TCommand>()
    {
        string name = setting.Envelopes.CodecOf(typeof(TCommand)).Name;
        Handler handler = _handlers.GetValueOrDefault(name)
            ?? throw new InvalidOperationException($"{name} has no handler yet. Call Command<{name}> before RunAhead.");
        _handlers[name] = handler with { RunsAhead = true };
    }

    public bool IsAsynchronous(Turn turn) =>
        _handlers.GetValueOrDefault(turn.Entry.Header!.Type) is { IsAsynchronous: true };

    /// <inheritdoc cref="IEntityInstance.HandleAsync"/>
    public async Task<TurnResult> HandleAsync(Turn turn)
    {
        Handler handler = RequireHandler(turn.Entry.Header!.Type);
        if (!handler.RunsAhead && !turn.FollowsCommit)
        {
            return TurnResult.NeedsCommit;
        }

        abandoned.ThrowIfCancellationRequested();
        _state = StoredValues.Read(codec, turn.State ?? _initial, "state");
        _isAssigned = false;
        var running = new RunningTurn(this, $"{setting.Root}{kind}/{id}", turn);
        RunningTurn.Current = running;
        _lastCommit = turn.Committed.Task;
        using Activity? span = StartSpan(turn.Entry.Header);
        try
        {
            await handler.RunAsync(turn).ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            span?.AddException(fault).SetStatus(ActivityStatusCode.Error, fault.Message);
            throw;
        }
        finally
        {
            lock (_effectsLock)
            {
                running.HasEnded = true;
            }
        }

        ByteString state = StoredValues.Merge(codec, turn.State, codec.Encode(_state));
        StoredValues.RequireCheckpointSize(id, state, "state");

        // A later version may have another initial state, so one that was assigned is stored even if it is equal.
        if (turn.State is not null || _isAssigned || state != _initial)
        {
            turn.State = state;
        }

        return TurnResult.Handled;
    }

    public void Send(string receiverKind, string receiverId, object command)
    {
        Turn turn = RequireTurn();
        Envelope packed = Pack(receiverKind, receiverId, command) with { IsExempt = turn.IsInboxFull };
        lock (_effectsLock)
        {
            RequireTurn().Commands.Add(Envelopes.Traced(packed, Activity.Current));
        }
    }

    /// <summary>Stores a message that was sent to the actor itself, if it is a command. The last handler may have sent
    /// it, so it is dropped unless that handler is committed.</summary>
    public bool TryEnqueue(object message)
    {
        if (!_commandTypes.Contains(message.GetType()))
        {
            return false;
        }

        _lastEnqueue = EnqueueAsync(Pack(kind, id, message), Task.WhenAll(_lastEnqueue, _lastCommit));
        return true;
    }

    public void Schedule(string name, object command, DateTimeOffset dueAt) =>
        SetReminder(name, setting.Encoder.Reminder(Pack(kind, id, command), name, dueAt, setting.Time.GetUtcNow()));

    public void CancelReminder(string name) => SetReminder(name, reminder: null);

    public void Delete()
    {
        lock (_effectsLock)
        {
            RequireTurn().Delete();
            _state = codec.Read(_initial.Span);
            _isAssigned = false;
        }
    }

    private void SetReminder(string name, OutgoingMessage? reminder)
    {
        lock (_effectsLock)
        {
            RequireTurn().Reminders[name] = reminder;
        }
    }

    private async Task EnqueueAsync(Envelope command, Task after)
    {
        await after.ConfigureAwait(false);
        try
        {
            JobKind own = ChangeEncoder.KindOf(kind, setting.Options.Jobs);
            await setting.EnqueueAsync!(command, own).ConfigureAwait(false);
        }
        catch (JobException failure)
        {
            setting.Telemetry.Jobs.MessageFailed(failure.Code, failure.Message);
        }
    }

    private Activity? StartSpan(MessageHeader header)
    {
        // The actor may have been woken from code that belongs to another trace.
        Activity.Current = null;
        if (header.Trace is null)
        {
            return null;
        }

        var message = new Envelope(JobAddress.Of(kind, id), header.Type, [], Ask: 0)
        {
            Trace = header.Trace,
            TraceState = header.TraceState,
        };
        return MessageSpans.Start(setting.Telemetry.Jobs.Activities, message);
    }

    private Envelope Pack(string receiverKind, string receiverId, object command)
    {
        ArgumentNullException.ThrowIfNull(command);
        Envelope packed =
            setting.Envelopes.Pack(ChangeEncoder.KindOf(receiverKind, setting.Options.Jobs), receiverId, command);

        // A reminder without a handler would fail only when it is due, perhaps weeks later.
        if (receiverKind.Equals(kind, StringComparison.Ordinal) && receiverId.Equals(id, StringComparison.Ordinal))
        {
            RequireHandler(packed.Type);
        }

        return packed;
    }

    private Handler RequireHandler(string type) => _handlers.GetValueOrDefault(type) ?? throw new JobException(
        "AO-JOB-0320", $"The entities of {kind} have no handler for {type}. Add one with Command<{type}>.");

    private Turn RequireTurn() => RunningTurn.Current is { } running && running.Owner == this
        ? running.Turn
        : throw new InvalidOperationException(
            "An entity can use its state, commands and reminders only while a handler of Command is running.");

    private sealed record Handler(bool IsAsynchronous, Func<Turn, ValueTask> RunAsync, bool RunsAhead = false);
}
