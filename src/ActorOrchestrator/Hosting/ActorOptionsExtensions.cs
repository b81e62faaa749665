using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Reactors;
using Akka;
using Akka.Actor;
using Akka.Hosting;

namespace ActorOrchestrator;

/// <summary>Adds the application's own actors to an orchestrator: jobs, singletons, an actor as a reactor.
/// </summary>
/// <remarks>Values, checkpoints and messages are JSON unless a codec is given. One that does not come back as it was
/// written, as with a private setter, is refused.</remarks>
public static class ActorOptionsExtensions
{
    /// <summary>Adds a kind of jobs: one actor for each id that is put, on exactly one process.</summary>
    /// <remarks>
    /// <para>The actor starts as soon as the job is put through <see cref="IJobs{TValue}"/>. Its constructor can ask
    /// for the <see cref="IJob{TValue, TCheckpoint}"/>, and for services.</para>
    /// <para>If it throws, or stops without <see cref="StopJob"/> or <see cref="IJob{TValue}.Finish"/>, it is
    /// restarted from its checkpoint, and the new actor gets the messages that were still waiting.</para>
    /// </remarks>
    /// <typeparam name="TActor">Runs one job.</typeparam>
    /// <typeparam name="TValue">What is put for each job.</typeparam>
    /// <typeparam name="TCheckpoint">What a job saves.</typeparam>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="kind">Letters, digits and hyphens; part of the keys.</param>
    /// <param name="configure">Sets capacity, labels, weights and timeouts.</param>
    /// <param name="checkpoints">Encodes a checkpoint; null for JSON.</param>
    /// <example><code>o.UseEtcd("http://etcd:2379").AddJobs&lt;TenantActor, Tenant, Position&gt;("tenants");</code>
    /// </example>
    public static OrchestratorOptions AddJobs<TActor, TValue, TCheckpoint>(
        this OrchestratorOptions options, string kind, Action<JobOptions<TValue>>? configure = null,
        ICodec<TCheckpoint>? checkpoints = null)
        where TActor : ActorBase =>
        Add(options, KindOf(options, kind, configure, checkpoints) with { Actor = typeof(TActor) });

    /// <summary>Adds a kind of jobs whose actors save nothing. They ask for an <see cref="IJob{TValue}"/>.</summary>
    /// <inheritdoc cref="AddJobs{TActor, TValue, TCheckpoint}" path="/remarks|/typeparam|/param"/>
    public static OrchestratorOptions AddJobs<TActor, TValue>(
        this OrchestratorOptions options, string kind, Action<JobOptions<TValue>>? configure = null)
        where TActor : ActorBase => Add(options, KindOf(options, kind, configure) with { Actor = typeof(TActor) });

    /// <summary>Adds a kind of jobs whose actors are made from <see cref="Props"/> instead of by the container, for
    /// example to choose a dispatcher or a mailbox.</summary>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="kind">Letters, digits and hyphens; part of the keys.</param>
    /// <param name="props">Called for each instance. It must return quickly, and must not describe a router.</param>
    /// <param name="configure">Sets capacity, labels, weights and timeouts.</param>
    /// <param name="checkpoints">Encodes a checkpoint; null for JSON.</param>
    public static OrchestratorOptions AddJobProps<TValue, TCheckpoint>(
        this OrchestratorOptions options, string kind, Func<IJob<TValue, TCheckpoint>, Props> props,
        Action<JobOptions<TValue>>? configure = null, ICodec<TCheckpoint>? checkpoints = null)
    {
        ArgumentNullException.ThrowIfNull(props);
        return Add(options, KindOf(options, kind, configure, checkpoints) with
        {
            Props = job => props((IJob<TValue, TCheckpoint>)job),
        });
    }

    /// <summary>Adds a kind of jobs whose actors are made from <see cref="Props"/>, and save nothing.</summary>
    /// <inheritdoc cref="AddJobProps{TValue, TCheckpoint}" path="/param"/>
    public static OrchestratorOptions AddJobProps<TValue>(
        this OrchestratorOptions options, string kind, Func<IJob<TValue>, Props> props,
        Action<JobOptions<TValue>>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(props);
        return Add(options, KindOf(options, kind, configure) with { Props = job => props((IJob<TValue>)job) });
    }

    /// <summary>Adds the <see cref="IJobs{TValue}"/> of a kind that other processes run. A process that has only
    /// clients takes no part in the election.</summary>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="kind">As in the processes that run it.</param>
    /// <param name="configure">Sets the codec, the weights and the needed labels, and declares jobs.</param>
    public static OrchestratorOptions AddJobClient<TValue>(
        this OrchestratorOptions options, string kind, Action<JobOptions<TValue>>? configure = null) =>
        Add(options, KindOf(options, kind, configure));

    /// <summary>Adds one actor for the whole service, which runs on any process that has added it. On each of them,
    /// <see cref="IRequiredActor{TActor}"/> leads to it.</summary>
    /// <remarks>It is the only job of a kind, and both have this name. So it has a job's options and status, and other
    /// processes reach it with <c>AddJobClient&lt;NotUsed&gt;(name)</c>. Its constructor can ask for an
    /// <see cref="IJob{TValue, TCheckpoint}"/> whose value is <see cref="NotUsed"/>.</remarks>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">Letters, digits and hyphens; the same in every process.</param>
    /// <param name="configure">Sets labels, timeouts and supervision.</param>
    /// <param name="checkpoints">Encodes a checkpoint; null for JSON.</param>
    public static OrchestratorOptions AddSingleton<TActor, TCheckpoint>(
        this OrchestratorOptions options, string name, Action<JobOptions<NotUsed>>? configure = null,
        ICodec<TCheckpoint>? checkpoints = null)
        where TActor : ActorBase =>
        AddSingleton(options, KindOf(options, name, configure, checkpoints), typeof(TActor));

    /// <summary>Adds one actor for the whole service that saves nothing. It can ask for an <see cref="IJob"/>.
    /// </summary>
    /// <inheritdoc cref="AddSingleton{TActor, TCheckpoint}" path="/remarks|/param"/>
    public static OrchestratorOptions AddSingleton<TActor>(
        this OrchestratorOptions options, string name, Action<JobOptions<NotUsed>>? configure = null)
        where TActor : ActorBase => AddSingleton(options, KindOf(options, name, configure), typeof(TActor));

    /// <summary>Adds a kind of jobs that are one method each.</summary>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="kind">Letters, digits and hyphens; part of the keys.</param>
    /// <param name="run">Ends when <see cref="IJob.Stopping"/> has fired. Set <see cref="JobOptions.Lifetime"/> to
    /// say whether returning finishes the job. If it throws, it is restarted from its checkpoint.</param>
    /// <param name="configure">Sets capacity, labels, weights and timeouts.</param>
    /// <param name="checkpoints">Encodes a checkpoint; null for JSON.</param>
    public static OrchestratorOptions AddJobs<TValue, TCheckpoint>(
        this OrchestratorOptions options, string kind, Func<IJob<TValue, TCheckpoint>, Task> run,
        Action<JobOptions<TValue>>? configure = null, ICodec<TCheckpoint>? checkpoints = null)
    {
        ArgumentNullException.ThrowIfNull(run);
        return Add(options, KindOf(options, kind, configure, checkpoints) with
        {
            Method = job => run((IJob<TValue, TCheckpoint>)job),
        });
    }

    /// <summary>Adds a kind of jobs that are one method each, and save nothing.</summary>
    /// <inheritdoc cref="AddJobs{TValue, TCheckpoint}(OrchestratorOptions, string, Func{IJob{TValue, TCheckpoint},
    /// Task}, Action{JobOptions{TValue}}, ICodec{TCheckpoint})" path="/param"/>
    public static OrchestratorOptions AddJobs<TValue>(
        this OrchestratorOptions options, string kind, Func<IJob<TValue>, Task> run,
        Action<JobOptions<TValue>>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(run);
        return Add(options, KindOf(options, kind, configure) with { Method = job => run((IJob<TValue>)job) });
    }

    /// <summary>Lets messages or replies of exactly this type go to jobs and singletons, and come back.
    /// Others are refused, also within one process.</summary>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">Identifies the type between processes; null for its name without the namespace.</param>
    /// <param name="codec">Encodes a message in up to 256 KiB; null for JSON.</param>
    /// <example><code>o.AddMessage&lt;SyncNow&gt;().AddMessage&lt;Synced&gt;();</code></example>
    public static OrchestratorOptions AddMessage<T>(
        this OrchestratorOptions options, string? name = null, ICodec<T>? codec = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Messages.Add(MessageCodecs.Of(name, codec, options.Json));
        return options;
    }

    /// <summary>Adds a reactor that is an actor: it gets a <see cref="ReactorTick"/>, and replies with a
    /// <see cref="TickResult"/>. It lives as an instance of <see cref="IReactor"/> does, and has the same fence,
    /// barrier and budget. If it throws, stops, or replies anything else, the tick has failed.</summary>
    /// <typeparam name="TActor">Made by the container; its name becomes the reactor's name.</typeparam>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="prefix">The prefix that it watches and writes under.</param>
    /// <param name="scope">When it runs.</param>
    /// <param name="configure">Configures the reactor's options.</param>
    public static OrchestratorOptions AddReactorActor<TActor>(
        this OrchestratorOptions options, KeyPrefix prefix, ReactorScope scope = ReactorScope.Owner,
        Action<ReactorOptions>? configure = null)
        where TActor : ActorBase => options.AddReactorActor(
            typeof(TActor).Name, prefix, services => ActorProducer.PropsOf(typeof(TActor), services), scope, configure);

    /// <inheritdoc cref="AddReactorActor{TActor}" path="/summary"/>
    /// <param name="options">Of the orchestrator.</param>
    /// <param name="name">Unique in the orchestrator.</param>
    /// <param name="prefix">The prefix that it watches and writes under.</param>
    /// <param name="make">Creates its Props. With TestKit's <c>ForwardActor.Props(probe)</c>, a probe plays it.</param>
    /// <param name="scope">When it runs.</param>
    /// <param name="configure">Configures the reactor's options.</param>
    public static OrchestratorOptions AddReactorActor(
        this OrchestratorOptions options, string name, KeyPrefix prefix, Func<IServiceProvider?, Props> make,
        ReactorScope scope = ReactorScope.Owner, Action<ReactorOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(make);
        options.AddReactor(name, prefix, services => new ActorReactor(make(services)), scope, configure);
        return options;
    }

    private static OrchestratorOptions Add(OrchestratorOptions options, JobKind kind)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Jobs.Add(kind);
        return options;
    }

    private static OrchestratorOptions AddSingleton(OrchestratorOptions options, JobKind kind, Type actor)
    {
        kind.Options.Declared[kind.Name] = NotUsed.Instance;
        return Add(options, kind with { Actor = actor, IsSingleton = true });
    }

    private static JobKind KindOf<TValue>(
        OrchestratorOptions orchestrator, string kind, Action<JobOptions<TValue>>? configure)
    {
        ArgumentNullException.ThrowIfNull(orchestrator);
        ArgumentNullException.ThrowIfNull(kind);
        var options = new JobOptions<TValue>();
        configure?.Invoke(options);
        ICodec<TValue> values = options.Codec ??=
            SingletonCodec<TValue>.TryCreate() ?? (ICodec<TValue>)new CheckedJson<TValue>(setting: orchestrator.Json);
        return new JobKind(kind, options, job => new TypedJob<TValue>(job, values)).Storing(values);
    }

    private static JobKind KindOf<TValue, TCheckpoint>(
        OrchestratorOptions orchestrator, string kind, Action<JobOptions<TValue>>? configure,
        ICodec<TCheckpoint>? checkpoints)
    {
        JobKind plain = KindOf(orchestrator, kind, configure);
        ICodec<TValue> values = ((JobOptions<TValue>)plain.Options).Codec!;
        checkpoints ??= new CheckedJson<TCheckpoint>(setting: orchestrator.Json);
        return plain.Storing(checkpoints) with
        {
            Bind = job => new TypedJob<TValue, TCheckpoint>(job, values, checkpoints),
            Checkpoints = checkpoints,
        };
    }
}
