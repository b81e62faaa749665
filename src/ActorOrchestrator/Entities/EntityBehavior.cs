using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Entities.Typed;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The handlers of one active entity, and what they may do. It runs one turn at a time.</summary>
/// <remarks>Each turn gets a state that was decoded from the stored bytes, and that no handler has seen. So nothing is
/// left of a turn that has failed or was not committed, even if it has changed the state in place.</remarks>
internal sealed class EntityBehavior<TState>(
    OrchestratorSetting setting, EntityType<TState> type, string id, CancellationToken abandoned)
{
    private readonly Dictionary<string, Handler> _handlers = new(StringComparer.Ordinal);
    private readonly List<Type> _commandTypes = [];

    // A handler can start tasks that run in parallel. Each effect is either part of its turn, or refused.
    private readonly Lock _effectsLock = new();
    private Task _lastCommit = Task.CompletedTask;
    private Task _lastEnqueue = Task.CompletedTask;
    private ByteString _initial = ByteString.Empty;
    private TState _state = default!;

    // The bytes that _state was decoded from; null once a handler has got or replaced it.
    private ByteString? _unseen;
    private bool _isAssigned;

    // False if the stored state is known to have no member that this version lacks.
    private bool _mayHaveUnknown;

    public OrchestratorSetting Setting => setting;

    public string Kind => type.Kind;

    public string Id => id;

    public CancellationToken Abandoned => abandoned;

    /// <summary>Whether it exists only for the <see cref="HandlerCheck"/>.</summary>
    public bool IsOnlyChecked { get; init; }

    /// <summary>Why a handler was refused; null if none was.</summary>
    public string? Misfit { get; private set; }

    public string CommandId => RequireTurn().Entry.Id;

    public int Attempt => RequireTurn().Entry.Header!.Attempts + 1;

    public TState State
    {
        get
        {
            RequireTurn();
            _unseen = null;
            return _state;
        }

        set
        {
            RequireTurn();
            _state = value ?? throw new ArgumentNullException(nameof(value), "Call Delete() to remove the state.");
            _unseen = null;
            _isAssigned = true;
        }
    }

    private ICodec<TState> Codec => type.Codec;

    public bool Handles(Type command) => _commandTypes.Contains(command);

    /// <summary>The exception for a handler that can never work, whatever the entity's id.</summary>
    public ArgumentException Refuse(string reason, string parameter = "handler")
    {
        Misfit = reason;
        return new ArgumentException(reason, parameter);
    }

    public void SetInitial(TState state)
    {
        ArgumentNullException.ThrowIfNull(state);
        _initial = Codec.Encode(state);
    }

    public void Add<TCommand, TReply>(Func<TCommand, ValueTask<TReply>> handle, bool isAsynchronous)
    {
        InputCodec commands = setting.Envelopes.CodecOf(typeof(TCommand));
        if (typeof(TCommand).IsAbstract)
        {
            throw Refuse($"{commands.Name} is abstract. Add a handler for each class.");
        }

        if (typeof(TReply).GetMethod(nameof(Task.GetAwaiter)) is not null)
        {
            throw Refuse($"The reply to {commands.Name} is a task. Await it in an async lambda.");
        }

        if (type.Contracts.FindMisfit(typeof(TCommand), typeof(TReply)) is { } misfit)
        {
            throw Refuse(misfit);
        }

        if (IsOnlyChecked)
        {
            RequireStorable(commands);
            if (typeof(TReply) != typeof(NoReply))
            {
                RequireStorable(setting.Envelopes.CodecOf(typeof(TReply)).ForReplies);
            }
        }

        if (!_handlers.TryAdd(commands.Name, new Handler(isAsynchronous, RunAsync)))
        {
            throw Refuse(
                $"{commands.Name} has a handler already. Two classes with the same name need "
                + "o.AddMessage<T>(\"another name\").");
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
                bool lacksReply = typeof(TReply) == typeof(NoReply) && turn.Entry.Header.NeedsReply;
                turn.Reply = lacksReply ? StoredReply.None : StoredReply.Of(reply, setting.Envelopes);
            }
        }
    }

    public void RunAhead<TCommand>()
    {
        string name = setting.Envelopes.CodecOf(typeof(TCommand)).Name;
        if (_handlers.GetValueOrDefault(name) is not { } handler)
        {
            Misfit = $"{name} has no handler yet. Add it before RunAhead.";
            throw new InvalidOperationException(Misfit);
        }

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

        if (turn.Entry.Header.Deadline is { } deadline && deadline <= setting.Time.GetUtcNow())
        {
            return TurnResult.Overdue;
        }

        abandoned.ThrowIfCancellationRequested();
        ByteString before = turn.State ?? _initial;
        if (before != _unseen)
        {
            _state = StoredValues.Read(Codec, before, "state", out _mayHaveUnknown);
            _unseen = before;
        }

        _isAssigned = false;
        var running = new RunningTurn(this, setting, Kind, turn);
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

        if (_unseen is null)
        {
            KeepState(turn);
        }

        return TurnResult.Handled;
    }

    public void Send(
        string receiverKind, string receiverId, object command, DateTimeOffset? deadline = null,
        object? onFailure = null)
    {
        Turn turn = RequireTurn();
        Envelope packed = Pack(receiverKind, receiverId, command) with
        {
            IsExempt = turn.IsInboxFull,
            Deadline = deadline,
            OnFailure = onFailure is null ? null : NoticeOf(onFailure),
        };
        lock (_effectsLock)
        {
            RequireTurn().Commands.Add(Envelopes.Traced(packed, Activity.Current));
        }
    }

    /// <summary>Stores a message that was sent to the actor itself, if it is a command. The last handler may have sent
    /// it, so it is dropped unless that handler is committed.</summary>
    public bool TryEnqueue(object message)
    {
        if (!Handles(message.GetType()))
        {
            return false;
        }

        if (!IsOnlyChecked)
        {
            _lastEnqueue = EnqueueAsync(Pack(Kind, id, message), Task.WhenAll(_lastEnqueue, _lastCommit));
        }

        return true;
    }

    public void Schedule(string name, object command, DateTimeOffset dueAt) =>
        SetReminder(name, setting.Encoder.Reminder(Pack(Kind, id, command), name, dueAt, setting.Time.GetUtcNow()));

    public void CancelReminder(string name) => SetReminder(name, reminder: null);

    public void Delete()
    {
        lock (_effectsLock)
        {
            RequireTurn().Delete();
            _state = Codec.Read(_initial.Span);
            _unseen = null;
            _isAssigned = false;
        }
    }

    private void RequireStorable(InputCodec codec)
    {
        if (codec.FindFault() is { } why)
        {
            throw Refuse($"{TypeNames.Of(codec.Type)} cannot be stored: {why}.");
        }
    }

    // A handler can change a field that JSON does not show, so equal bytes do not prove that nothing is lost. The
    // check reads the state back, and that copy spares the next turn its own read.
    private void KeepState(Turn turn)
    {
        ByteString written;
        if (Codec is CheckedJson<TState> json)
        {
            written = UnsafeByteOperations.UnsafeWrap(json.Write(_state, out TState copy));
            _state = copy;
        }
        else
        {
            written = Codec.Encode(_state);
        }

        ByteString state = _mayHaveUnknown ? StoredValues.Merge(Codec, turn.State, written) : written;
        StoredValues.RequireCheckpointSize(id, state, "state");
        _unseen = Codec is CheckedJson<TState> && state == written ? state : null;

        // A later version may have another initial state, so one that was assigned is stored even if it is equal.
        if (turn.State is not null || _isAssigned || state != _initial)
        {
            turn.State = state;
        }
    }

    private FailureNotice NoticeOf(object onFailure)
    {
        Envelope packed = Pack(Kind, id, onFailure);
        return packed.Body.Length <= FailureNotice.MaxBytes
            ? new FailureNotice(Kind, id, packed.Type, packed.Body)
            : throw new JobException(
                "AO-JOB-0302",
                $"{packed.Type} has {packed.Body.Length} bytes. Allowed for onFailure: up to "
                + $"{FailureNotice.MaxBytes}. Keep the data in the state.");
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
            JobKind own = ChangeEncoder.KindOf(Kind, setting.Options.Jobs);
            OutgoingMessage message = setting.Encoder.Command(command, id: null, setting.Time.GetUtcNow(), span: null);
            await setting.Entities.Sender.EnqueueAsync(own, message, CancellationToken.None).ConfigureAwait(false);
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

        var message = new Envelope(JobAddress.Of(Kind, id), header.Type, [], Ask: 0)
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
        if (receiverKind.Equals(Kind, StringComparison.Ordinal) && receiverId.Equals(id, StringComparison.Ordinal))
        {
            RequireHandler(packed.Type);
        }

        return packed;
    }

    private Handler RequireHandler(string name) => _handlers.GetValueOrDefault(name) ?? throw new JobException(
        "AO-JOB-0320", $"The entities of {Kind} have no handler for {name}. Add one with On or Command.");

    private Turn RequireTurn() => RunningTurn.Current is { } running && running.Owner == this
        ? running.Turn
        : throw new InvalidOperationException(
            "An entity can use its state, commands and reminders only while a handler of Command is running.");

    private sealed record Handler(bool IsAsynchronous, Func<Turn, ValueTask> RunAsync, bool RunsAhead = false);
}
