using System.ComponentModel;
using System.Runtime.CompilerServices;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Typed;
using Akka.Actor;

namespace ActorOrchestrator;

/// <summary>A durable actor for each id. When a handler returns, its state, reply, commands and reminders are committed
/// together. If it throws, none of them is.</summary>
/// <remarks>A handler sees only committed state. It can run again after a crash, so its effects on other systems must
/// be idempotent.</remarks>
/// <typeparam name="TState">What is stored for each entity.</typeparam>
public abstract class EntityActor<TState> : ReceiveActor
{
    private const string NoBecome = "A behavior is not stored, and does not apply to commands. Decide by State.";

    private const string OtherReply = "The handler must return exactly the reply that its command declares. Name both "
        + "types, as in On<Debit, long>(...). If it declares none, await the result in an async lambda.";

    private readonly EntityBehavior<TState> _behavior;

    /// <summary>Creates the actor of an entity.</summary>
    /// <param name="initial">The state of an entity that does not exist.</param>
    /// <exception cref="InvalidOperationException">The actor was not started by <c>AddEntities</c>.</exception>
    protected EntityActor(TState initial)
    {
        _behavior = Context.Props.Arguments is [EntityBehavior<TState> behavior]
            ? behavior
            : throw new InvalidOperationException($"Register {GetType().Name} with o.AddEntities, which starts it.");
        _behavior.SetInitial(initial);
    }

    /// <summary>The entity's id.</summary>
    protected string Id => _behavior.Id;

    /// <summary>The sender's id of the running command, or else a generated one. It is the same whenever the handler
    /// runs again, so with <see cref="Id"/> it makes an idempotency key for calls and other systems.</summary>
    /// <inheritdoc cref="State" path="/exception"/>
    protected string CommandId => _behavior.CommandId;

    /// <summary>1 for the first attempt of the running command, and one more after each that has thrown. One that a
    /// crash has interrupted does not count, so it does not tell whether the handler has run before.</summary>
    /// <inheritdoc cref="State" path="/exception"/>
    protected int Attempt => _behavior.Attempt;

    /// <summary>The orchestrator's clock, by which reminders become due.</summary>
    protected TimeProvider Time => _behavior.Setting.Time;

    /// <summary>Fires when the result of the running handler can no longer be committed.</summary>
    protected CancellationToken CancellationToken => _behavior.Abandoned;

    /// <summary>The state, which a handler may replace or change in place. Either creates the entity.</summary>
    /// <exception cref="InvalidOperationException">No handler is running.</exception>
    protected TState State { get => _behavior.State; set => _behavior.State = value; }

    /// <summary>Handles a command of this kind, and replies as it declares.</summary>
    /// <example><code>On((Debit debit) => (State = new(State.Cents - debit.Cents)).Cents);</code></example>
    [OverloadResolutionPriority(1)] // Above those for ValueTask, which every async lambda also fits.
    protected void On<TCommand, TReply>(Func<TCommand, TReply> handler)
        where TCommand : IEntityCommand<TState, TReply> => Command(handler);

    /// <summary>Handles a command of this kind, and replies as it declares.</summary>
    [OverloadResolutionPriority(2)] // An async lambda fits the one without a reply too.
    protected void On<TCommand, TReply>(Func<TCommand, Task<TReply>> handler)
        where TCommand : IEntityCommand<TState, TReply> => Command<TCommand, TReply>(handler);

    /// <summary>Handles a command of this kind, and replies as it declares.</summary>
    protected void On<TCommand, TReply>(Func<TCommand, ValueTask<TReply>> handler)
        where TCommand : IEntityCommand<TState, TReply> => _behavior.Add(handler, isAsynchronous: true);

    /// <summary>Not supported. Without it, such a handler would count as an action, and nothing would await it.
    /// </summary>
    [Obsolete(OtherReply, error: true)]
    [EditorBrowsable(EditorBrowsableState.Never)]
    protected void On<TCommand, TResult>(Func<TCommand, ValueTask<TResult>> handler, bool unused = false)
        where TCommand : IEntityCommand<TState> => throw _behavior.Refuse(OtherReply);

    /// <summary>Handles a command of this kind that declares no reply.</summary>
    protected void On<TCommand>(Action<TCommand> handler)
        where TCommand : IEntityCommand<TState> => Command(handler);

    /// <summary>Handles a command of this kind that declares no reply.</summary>
    [OverloadResolutionPriority(1)]
    protected void On<TCommand>(Func<TCommand, Task> handler)
        where TCommand : IEntityCommand<TState> => Command<TCommand>(handler);

    /// <summary>Handles a command of this kind that declares no reply.</summary>
    protected void On<TCommand>(Func<TCommand, ValueTask> handler)
        where TCommand : IEntityCommand<TState> => Command<TCommand>(handler);

    /// <summary>Handles a command of any type, such as a generated message, and replies.</summary>
    [OverloadResolutionPriority(1)]
    protected void Command<TCommand, TReply>(Func<TCommand, TReply> handler) =>
        _behavior.Add<TCommand, TReply>(command => new(handler(command)), isAsynchronous: false);

    /// <summary>Handles a command and replies.</summary>
    [OverloadResolutionPriority(1)]
    protected void Command<TCommand, TReply>(Func<TCommand, Task<TReply>> handler) =>
        _behavior.Add<TCommand, TReply>(command => new(handler(command)), isAsynchronous: true);

    /// <summary>Handles a command.</summary>
    protected void Command<TCommand>(Action<TCommand> handler)
    {
        ArgumentNullException.ThrowIfNull(handler);
        if (handler.Method.IsDefined(typeof(AsyncStateMachineAttribute), inherit: false))
        {
            throw _behavior.Refuse($"{handler.Method.Name} is async void, so nothing can wait for it. Return a Task.");
        }

        Command<TCommand, NoReply?>(command =>
        {
            handler(command);
            return default(NoReply);
        });
    }

    /// <summary>Handles a command.</summary>
    [OverloadResolutionPriority(1)]
    protected void Command<TCommand>(Func<TCommand, Task> handler) => Command<TCommand, NoReply?>(async command =>
    {
        await handler(command).ConfigureAwait(false);
        return null;
    });

    /// <summary>Handles a command and replies.</summary>
    protected void Command<TCommand, TReply>(Func<TCommand, ValueTask<TReply>> handler) =>
        _behavior.Add(handler, isAsynchronous: true);

    /// <summary>Handles a command.</summary>
    protected void Command<TCommand>(Func<TCommand, ValueTask> handler) =>
        Command<TCommand>(command => handler(command).AsTask());

    /// <summary>Declares that the handler of a command acts on nothing but its entity. It may then run before the
    /// previous commit has completed, so that the commands of a busy entity share commits.</summary>
    /// <remarks>It may see a state that a crash undoes, so it must not send an email or call another system. Its reply,
    /// commands and reminders still take effect only with its commit.</remarks>
    /// <exception cref="InvalidOperationException">The command has no handler yet.</exception>
    protected void RunAhead<TCommand>() => _behavior.RunAhead<TCommand>();

    /// <summary>Names an entity to which this handler sends: <c>To&lt;Show&gt;(id).Send(new Release(Id))</c>.</summary>
    /// <typeparam name="TOther">Its state.</typeparam>
    /// <param name="id">It need not exist, and may be this entity.</param>
    /// <param name="kind">Needed only if several kinds have that state.</param>
    /// <exception cref="JobException">This process has not added such a kind.</exception>
    protected Receiver<TOther> To<TOther>(string id, string? kind = null) =>
        new(_behavior, EntityKind.Find<TOther>(_behavior.Setting.Options.Jobs, kind).Name, id);

    /// <inheritdoc cref="Schedule"/>
    protected void Remind(string name, IEntityCommand<TState> command, DateTimeOffset dueAt) =>
        _behavior.Schedule(name, command, dueAt);

    /// <summary>Sends a command of any type to an entity or a job, exactly once if this handler is committed.
    /// </summary>
    /// <exception cref="JobException">This process has not added the kind, or the command cannot be encoded.
    /// </exception>
    protected void Send(string kind, string id, object command) => _behavior.Send(kind, id, command);

    /// <summary>Sets a reminder in place of one with the same name. An entity can have 20.</summary>
    /// <param name="name">1 to 256 characters.</param>
    /// <param name="command">Goes to its handler, also if the entity is passive then.</param>
    /// <param name="dueAt">It is never delivered before this time.</param>
    /// <exception cref="JobException">This entity has no handler for the command.</exception>
    protected void Schedule(string name, object command, DateTimeOffset dueAt) =>
        _behavior.Schedule(name, command, dueAt);

    /// <summary>Cancels a reminder, if it exists.</summary>
    protected void CancelReminder(string name) => _behavior.CancelReminder(name);

    /// <summary>Removes the state and the reminders. Later commands find the initial state.</summary>
    protected void Delete() => _behavior.Delete();

    /// <summary>Not supported.</summary>
    [Obsolete(NoBecome, error: true)]
    protected new void Become(Action configure) => base.Become(configure);

    /// <summary>Not supported.</summary>
    [Obsolete(NoBecome, error: true)]
    protected new void BecomeStacked(Action configure) => base.BecomeStacked(configure);

    /// <summary>Enqueues a command that was sent to <c>Self</c>, such as by a timer or a child.</summary>
    protected override void Unhandled(object message)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (!_behavior.TryEnqueue(message))
        {
            base.Unhandled(message);
        }
    }

    /// <inheritdoc/>
    protected sealed override bool AroundReceive(Receive receive, object message)
    {
        if (message is not TurnRequest request)
        {
            return base.AroundReceive(receive, message);
        }

        if (request.Turn is { } turn && _behavior.IsAsynchronous(turn))
        {
            RunTask(() => request.RunAsync(_behavior.HandleAsync));
        }
        else
        {
            _ = request.RunAsync(_behavior.HandleAsync);
        }

        return true;
    }

    /// <summary>An entity to which a handler sends.</summary>
    /// <typeparam name="TOther">Its state.</typeparam>
    protected sealed class Receiver<TOther>
    {
        private readonly EntityBehavior<TState> _sender;
        private readonly string _kind;
        private readonly string _id;

        internal Receiver(EntityBehavior<TState> sender, string kind, string id)
        {
            _sender = sender;
            _kind = kind;
            _id = id;
        }

        /// <summary>Sends a command, exactly once if this handler is committed.</summary>
        /// <param name="command">Up to 64 KiB when it is encoded.</param>
        /// <param name="deadline">From this time on, no attempt begins, and the command is given up.</param>
        /// <param name="onFailure">What this entity gets in the commit that gives the command up: at its deadline, in
        /// place of a dead letter, or when it is discarded. Up to 1 KiB when it is encoded.</param>
        /// <exception cref="JobException">A command cannot be encoded.</exception>
        public void Send(
            IEntityCommand<TOther> command, DateTimeOffset? deadline = null,
            IEntityCommand<TState>? onFailure = null) => _sender.Send(_kind, _id, command, deadline, onFailure);
    }
}
