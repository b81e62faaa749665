using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Testing.Hosting;
using Akka.Actor;
using Google.Protobuf;

namespace ActorOrchestrator.Testing;

/// <summary>Makes jobs for actors that need no checkpoint.</summary>
public static class TestJob
{
    /// <summary>For an actor that asks for an <see cref="IJob{TValue}"/>.</summary>
    /// <param name="value">What was put for the job.</param>
    /// <param name="services">What else its constructor asks for.</param>
    public static TestJob<TValue, object> Of<TValue>(TValue value, IServiceProvider? services = null) =>
        new(value) { Services = services ?? ActorProducer.NoServices };

    /// <summary>For a singleton, which asks for an <see cref="IJob"/>.</summary>
    /// <param name="services">What else its constructor asks for.</param>
    public static TestJob<string, object> OfLeader(IServiceProvider? services = null) => Of("", services);
}

/// <summary>A job without an orchestrator, for the test of one actor or method. Thread-safe.</summary>
/// <remarks>The actor is started, supervised and stopped by the same code as in production, with the same mailbox
/// and inbox. Values, checkpoints, commands and reminders are encoded and decoded as for etcd. A save is refused as by
/// a real job: if it is too large, and after the job was lost.</remarks>
/// <typeparam name="TValue">What is put for the job.</typeparam>
/// <typeparam name="TCheckpoint">Its progress.</typeparam>
/// <example><code>
/// var job = new TestJob&lt;Tenant, long&gt;(new Tenant("Ann"), checkpoint: 41);
/// job.Start&lt;TenantActor&gt;(Sys).Tell(new Order());
/// await ExpectMsgAsync(42L);
/// Assert.Equal&lt;long&gt;([42], job.Saves);
/// </code></example>
public sealed class TestJob<TValue, TCheckpoint> : IJob<TValue, TCheckpoint>
{
    private readonly ICodec<TValue> _values;
    private readonly ICodec<TCheckpoint> _checkpoints;
    private readonly RecordedJob _recorded;
    private volatile TypedJob<TValue, TCheckpoint> _typed;

    /// <param name="value">What was put for it.</param>
    /// <param name="checkpoint">What an earlier instance has saved.</param>
    /// <param name="values">Encodes the value; null for JSON.</param>
    /// <param name="checkpoints">Encodes a checkpoint; null for JSON.</param>
    public TestJob(
        TValue value, TCheckpoint? checkpoint = default, ICodec<TValue>? values = null,
        ICodec<TCheckpoint>? checkpoints = null)
    {
        ArgumentNullException.ThrowIfNull(value);
        (_values, _checkpoints) = (
            values ?? SingletonCodec<TValue>.TryCreate() ?? (ICodec<TValue>)new CheckedJson<TValue>(),
            checkpoints ?? new CheckedJson<TCheckpoint>());
        _recorded = new RecordedJob(
            this, Options, EncodeValue(value), checkpoint is null ? null : _checkpoints.Encode(checkpoint));
        _typed = new TypedJob<TValue, TCheckpoint>(_recorded, _values, _checkpoints);
    }

    /// <inheritdoc/>
    /// <value>The default is <c>test</c>.</value>
    public string Id { get; init; } = "test";

    /// <inheritdoc/>
    /// <value>The default is <c>test-host</c>.</value>
    public string MemberId { get; init; } = "test-host";

    /// <inheritdoc/>
    /// <value>The default is 1.</value>
    public long Token { get; init; } = 1;

    /// <summary>What the actor's constructor gets besides the job.</summary>
    /// <value>The default has no services.</value>
    public IServiceProvider Services { get; init; } = ActorProducer.NoServices;

    /// <inheritdoc/>
    /// <value>The default is the machine's.</value>
    public TimeProvider Time { get; init; } = MemoryEtcd.Clock;

    /// <inheritdoc/>
    public bool IsHeld => _recorded.IsHeld;

    /// <inheritdoc/>
    public CancellationToken Stopping => _recorded.Stopping;

    /// <inheritdoc/>
    public CancellationToken Lost => _recorded.Lost;

    /// <inheritdoc/>
    public TValue Value => _typed.Value;

    /// <inheritdoc/>
    public TCheckpoint? Checkpoint => _typed.Checkpoint;

    /// <inheritdoc/>
    public TCheckpoint? LastCheckpoint => _typed.LastCheckpoint;

    /// <summary>The decider, the stop message, the timeouts and the limit of attempts. Set them before the start.
    /// </summary>
    public JobOptions Options { get; } = new();

    /// <summary>How often the actor has failed; see <see cref="JobStatus.Restarts"/>.</summary>
    public long Restarts => Owner.Restarts;

    /// <summary>The last 10,000 saves that were accepted, oldest first, as a next instance would read them.</summary>
    public IReadOnlyList<TCheckpoint> Saves => [.. _recorded.Saves.Select(bytes => _checkpoints.Read(bytes.Span))];

    /// <summary>The last 10,000 commands that its saves have enqueued, oldest first. They are not delivered.</summary>
    public IReadOnlyList<(string Kind, string JobId, object Command)> Commands =>
        Owner.WithInbox(inbox => inbox.ListCommands());

    /// <summary>The reminders that its saves have set, and that are neither cancelled nor acknowledged, by name. Only
    /// <see cref="RemindAsync(string)"/> delivers them.</summary>
    public IReadOnlyDictionary<string, (object Message, DateTimeOffset DueAt)> Reminders =>
        Owner.WithInbox(inbox => inbox.ListReminders());

    /// <summary>Whether <see cref="Finish"/> was called while the job was held.</summary>
    public bool IsFinished => _recorded.IsFinished;

    private TestJobOwner Owner => _recorded.Owner;

    /// <summary>Uses the application's codecs for commands and reminders, and refuses other types. Without this call,
    /// each type gets the default codec.</summary>
    /// <param name="register">Calls <c>AddMessage</c> as the application does. If it also adds kinds of jobs, commands
    /// for other kinds are refused. All other options are ignored.</param>
    /// <returns>This job.</returns>
    public TestJob<TValue, TCheckpoint> WithMessages(Action<OrchestratorOptions> register)
    {
        ArgumentNullException.ThrowIfNull(register);
        var options = new OrchestratorOptions();
        register(options);
        Owner.Register(options);
        return this;
    }

    /// <inheritdoc/>
    public Task SaveAsync(TCheckpoint checkpoint) => _typed.SaveAsync(checkpoint);

    /// <inheritdoc/>
    public Task SaveAsync(TCheckpoint checkpoint, JobChanges changes) => _typed.SaveAsync(checkpoint, changes);

    /// <inheritdoc/>
    public Task CommitAsync(JobChanges changes) => _typed.CommitAsync(changes);

    /// <inheritdoc/>
    public Task<IDelivery?> ReceiveAsync() => _typed.ReceiveAsync();

    /// <inheritdoc/>
    public void Finish()
    {
        _typed.Finish();
        AskToStop();
    }

    /// <summary>Starts the job's actor, with the job and <see cref="Services"/> for its constructor.</summary>
    /// <remarks>If it throws or stops without being asked, a new actor continues from the last save, with the messages
    /// that were waiting. The sender of the message that has failed gets a <see cref="Status.Failure"/>. Failures are
    /// logged to the actor system.</remarks>
    /// <param name="system">Such as the <c>Sys</c> of a TestKit.</param>
    /// <returns>A reference that stays valid across restarts. It terminates when the job has ended, which is then lost.
    /// </returns>
    /// <exception cref="InvalidOperationException">The job has had an actor already.</exception>
    public IActorRef Start<TActor>(ActorSystem system)
        where TActor : ActorBase => Run(system, new JobKind("test", Options, Bind) { Actor = typeof(TActor) });

    /// <summary>Starts the job's actor from <see cref="Props"/>, as <c>AddJobProps</c> does.</summary>
    /// <param name="system">Such as the <c>Sys</c> of a TestKit.</param>
    /// <param name="props">Called for each instance.</param>
    /// <inheritdoc cref="Start{TActor}" path="/remarks|/returns|/exception"/>
    public IActorRef Start(ActorSystem system, Func<IJob<TValue, TCheckpoint>, Props> props)
    {
        ArgumentNullException.ThrowIfNull(props);
        return Run(system, new JobKind("test", Options, Bind) { Props = job => props((IJob<TValue, TCheckpoint>)job) });
    }

    /// <summary>Runs a job that is a method, from the last save. If it throws, its open delivery fails, and so does the
    /// returned task; call this again for the next instance.</summary>
    public async Task RunAsync(Func<IJob<TValue, TCheckpoint>, Task> method)
    {
        ArgumentNullException.ThrowIfNull(method);
        _typed = new TypedJob<TValue, TCheckpoint>(_recorded, _values, _checkpoints);
        try
        {
            await method(this).ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            await Owner.EndMethodAsync(fault).ConfigureAwait(false);
            throw;
        }

        await Owner.EndMethodAsync(thrown: null).ConfigureAwait(false);
    }

    /// <summary>Delivers a durable command after those before it, and completes when a save has acknowledged it.
    /// </summary>
    /// <param name="command">The actor gets it as a <see cref="Delivery{T}"/> of its type.</param>
    /// <param name="id">Null for a generated one. A repetition within <see cref="JobOptions.DuplicateWindow"/> is not
    /// delivered, unless the first delivery has failed.</param>
    /// <exception cref="JobException">AO-JOB-0331: the handler has thrown, is missing, or has not acknowledged it in
    /// time. The actor is restarted as in production, but the command is not retried. AO-JOB-0321: the job has ended.
    /// AO-JOB-0302, AO-JOB-0320: production would not store it; see <see cref="WithMessages"/>.</exception>
    public Task DeliverAsync(object command, string? id = null)
    {
        ArgumentNullException.ThrowIfNull(command);
        return Owner.WithInbox(inbox => inbox.DeliverAsync(command, id));
    }

    /// <summary>Delivers one of the <see cref="Reminders"/> now, whenever it is due, and completes when a save has
    /// acknowledged it.</summary>
    /// <exception cref="KeyNotFoundException">The job has no such reminder.</exception>
    /// <inheritdoc cref="DeliverAsync" path="/exception"/>
    public Task RemindAsync(string name) => Owner.WithInbox(inbox => inbox.RemindAsync(name));

    /// <summary>Delivers a reminder that was set from outside for the current time, and completes when a save has
    /// acknowledged it.</summary>
    /// <inheritdoc cref="DeliverAsync" path="/exception"/>
    public Task RemindAsync(string name, object message)
    {
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(message);
        return Owner.WithInbox(inbox => inbox.RemindAsync(name, message));
    }

    /// <summary>Asks the job to end, as before a hand-over: <see cref="Stopping"/> fires, and the actor gets
    /// <see cref="StopJob"/>, or is stopped if it does not handle that. Saves are still accepted.</summary>
    public void AskToStop()
    {
        _recorded.AskToStop();
        Owner.Stop(message: null);
    }

    /// <summary>Takes the job away, as the end of a session does: <see cref="Lost"/> fires, saves are refused, and the
    /// actor is stopped when its running handler has returned, without a <see cref="StopJob"/>.</summary>
    public void Lose() => _recorded.Lose();

    /// <summary>Changes <see cref="Value"/> and sends the actor <see cref="JobChanged"/>, as a put does if
    /// <see cref="JobOptions.RestartOnChange"/> is off.</summary>
    public void Change(TValue value)
    {
        ArgumentNullException.ThrowIfNull(value);
        _recorded.Value = EncodeValue(value);
        Owner.OnValueChanged();
    }

    private ByteString EncodeValue(TValue value)
    {
        ByteString bytes = _values.Encode(value);
        if (bytes.Length > JobSpecs.MaxValueBytes)
        {
            throw new JobException(
                "AO-JOB-0302", $"The job's value has {bytes.Length} bytes. Allowed: up to {JobSpecs.MaxValueBytes}.");
        }

        return bytes;
    }

    private IActorRef Run(ActorSystem system, JobKind kind)
    {
        ArgumentNullException.ThrowIfNull(system);
        return Owner.StartActor(system, kind);
    }

    private TypedJob<TValue, TCheckpoint> Bind(IUntypedJob instance)
    {
        _typed = new TypedJob<TValue, TCheckpoint>(_recorded, _values, _checkpoints);
        return new TypedJob<TValue, TCheckpoint>(new RecordedInstance(instance, _recorded), _values, _checkpoints);
    }
}
