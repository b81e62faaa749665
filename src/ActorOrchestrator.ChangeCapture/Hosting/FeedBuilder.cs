using ActorOrchestrator.Activations;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Hosting;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.MySql.Files;
using Akka;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>Routes the tables of a feed to handlers, Akka.Streams sources, entities and jobs.</summary>
/// <remarks>A table is written as <c>shop.orders</c>, or as <c>orders</c> if the connection string has a database.
/// Wildcards are allowed, and a table may have several routes. An invalid name throws an
/// <see cref="ArgumentException"/>, and a type that rows cannot be mapped to an
/// <see cref="InvalidOperationException"/>.</remarks>
public sealed class FeedBuilder
{
    private readonly string _name;
    private readonly IServiceCollection _services;
    private readonly Func<string, string> _qualify;
    private readonly List<Route> _routes = [];
    private readonly Dictionary<Type, StreamQueue> _streams = [];
    private TimeSpan _timeout = TimeSpan.FromMinutes(1);

    internal FeedBuilder(string name, IServiceCollection services, Func<string, string> qualify) =>
        (_name, _services, _qualify) = (name, services, qualify);

    internal ImmutableArray<string> Tables =>
    [
        .. _routes.Select(route => $"{route.Tables}").Distinct(StringComparer.OrdinalIgnoreCase)
            .Order(StringComparer.Ordinal),
    ];

    internal List<string> RemovedTables { get; } = [];

    internal AcceptedGaps Accepted { get; private set; } = AcceptedGaps.None;

    internal ImmutableArray<Route> Routes => [.. _routes];

    /// <summary>Passes the changes of a table to a handler, which is registered as a scoped service unless the
    /// container has it already.</summary>
    public FeedBuilder Handle<T, THandler>(string table)
        where T : class
        where THandler : class, IChangeHandler<T>
    {
        _services.TryAddScoped<THandler>();
        return Add<T>(new HandlerRoute(
            RuleOf(table), typeof(T), typeof(THandler),
            static (handler, change, cancel) => ((THandler)handler).HandleAsync(change.To<T>(), cancel)));
    }

    /// <summary>Emits the changes of a table from a <see cref="ChangeSource{T}"/>, which it adds to the container.
    /// Tables with the same <typeparamref name="T"/> share a source.</summary>
    public FeedBuilder Stream<T>(string table)
        where T : class
    {
        if (!_streams.TryGetValue(typeof(T), out StreamQueue? queue))
        {
            _streams[typeof(T)] = queue = new StreamQueue(TypeNames.Of(typeof(ChangeSource<T>)));
            NamedServices.Add(_services, _name, _ => new ChangeSource<T>(queue));
        }

        return Add<T>(new StreamRoute(RuleOf(table), typeof(T), queue, static change => change.To<T>()));
    }

    /// <summary>Sends each change of a table to an entity as the command <see cref="Change{T}"/>, in binlog order for
    /// each entity.</summary>
    /// <param name="kind">The name from <c>AddEntities</c> or <c>AddEntityClient</c>.</param>
    /// <param name="entityId">Returns the id of a row's entity, or null if the row has none. An update that changes the
    /// id becomes a delete for the old entity and an insert for the new one.</param>
    public FeedBuilder RouteToEntities<T>(string table, string kind, Func<T, string?> entityId)
        where T : class
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ArgumentNullException.ThrowIfNull(entityId);
        UseCodec<T>(static (orchestrator, codec) =>
            orchestrator.DefaultCodecs[typeof(Change<T>)] = MessageCodecs.Of(name: null, codec));
        return Add<T>(new ActorRoute(RuleOf(table), $"The route to the entities \"{kind}\"", typeof(T), CommandsOf));

        IEnumerable<JobCommand> CommandsOf(IServiceProvider services, Change change)
        {
            EntityCallClient entities = services.GetRequiredKeyedService<EntityCallClient>(kind);
            return JobCommand.Of(change, kind, entityId, JobCommand.ForEntities<T>(entities));
        }
    }

    /// <summary>Sends each change of a table to a job as the durable command <see cref="Change{T}"/>, in binlog order
    /// for each job. A job that does not exist is created.</summary>
    /// <param name="kind">The name from <c>AddJobs</c> or <c>AddJobClient</c>, whose value type is
    /// <see cref="NotUsed"/>.</param>
    /// <param name="jobId">Returns the id of a row's job, or null if the row has no job. An update that changes the id
    /// becomes a delete for the old job and an insert for the new one.</param>
    public FeedBuilder RouteToJobs<T>(string table, string kind, Func<T, string?> jobId)
        where T : class => RouteToJobs(table, kind, jobId, static _ => NotUsed.Instance);

    /// <summary>The same as <see cref="RouteToJobs{T}"/>, for jobs that have a value.</summary>
    /// <param name="value">Returns the value of a job that has to be created. An existing job keeps its value.</param>
    public FeedBuilder RouteToJobs<T, TValue>(string table, string kind, Func<T, string?> jobId, Func<T, TValue> value)
        where T : class
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ArgumentNullException.ThrowIfNull(jobId);
        ArgumentNullException.ThrowIfNull(value);
        UseCodec<T>((orchestrator, codec) =>
        {
            bool hasKind = orchestrator.Jobs.Exists(jobs => jobs.Name.Equals(kind, StringComparison.Ordinal));
            if (hasKind && !orchestrator.Messages.Exists(message => message.Type == typeof(Change<T>)))
            {
                orchestrator.AddMessage(codec: codec);
            }
        });
        return Add<T>(new ActorRoute(RuleOf(table), $"The route to the jobs \"{kind}\"", typeof(T), CommandsOf));

        IEnumerable<JobCommand> CommandsOf(IServiceProvider services, Change change)
        {
            IJobs<TValue> jobs = services.GetRequiredKeyedService<IJobs<TValue>>(kind);
            return JobCommand.Of(change, kind, jobId, JobCommand.ForJobs(jobs, value));
        }
    }

    /// <summary>Confirms that a table which an earlier version has declared is no longer needed. Without this call, a
    /// feed of <c>AddMySqlFeed</c> waits for a process that handles the table, so that none of its changes is lost.
    /// </summary>
    public FeedBuilder RemoveTable(string table)
    {
        RemovedTables.Add($"{RuleOf(table)}");
        return this;
    }

    /// <summary>Accepts that the application misses some changes of a table. Without this call, a feed of
    /// <c>AddMySqlFeed</c> stops before a gap that it cannot repair, and its error names the kind.</summary>
    /// <param name="gaps">Kinds of gaps, as in the field <c>accept</c> of a feed file, such as <c>cascades</c> or
    /// <c>truncates</c>.</param>
    /// <exception cref="ArgumentException">No kind is given, or a kind is unknown.</exception>
    public FeedBuilder Accept(string table, params string[] gaps)
    {
        ArgumentNullException.ThrowIfNull(gaps);
        string rule = $"{RuleOf(table)}";
        if (AcceptedGaps.Objection(rule, gaps, GapKinds.All) is { } objection)
        {
            throw new ArgumentException(objection, nameof(gaps));
        }

        Accepted = new AcceptedGaps([.. Accepted.Entries, new(rule, [.. gaps])]);
        return this;
    }

    /// <summary>Sets how long a handler's call, a stream's oldest change or a full inbox is waited for. Then the batch
    /// is canceled and retried. The default is 1 minute.</summary>
    /// <exception cref="ArgumentOutOfRangeException">It is less than 1 second.</exception>
    public FeedBuilder WithTimeout(TimeSpan timeout)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(timeout, TimeSpan.FromSeconds(1));
        _timeout = timeout;
        return this;
    }

    internal HandlerSink CreateSink(IServiceProvider services, SinkContext feed) => feed.Spec.SendsDdl
        ? throw new SinkException("Handlers do not receive DDL statements. Remove ddl: true.", isFinal: true)
        : new HandlerSink(Routes, _timeout, services, feed);

    /// <summary>Gives each orchestrator of the host a codec that knows the migrations of its feeds.</summary>
    private void UseCodec<T>(Action<OrchestratorOptions, ICodec<Change<T>>> register)
        where T : class
    {
        _services.TryAddSingleton<KnownMigrations>();
        _services.AddSingleton<IPostConfigureOptions<OrchestratorOptions>>(provider =>
            new PostConfigureOptions<OrchestratorOptions>(name: null, orchestrator =>
                register(orchestrator, new ChangeCodec<T>(provider.GetRequiredService<KnownMigrations>()))));
    }

    private FeedBuilder Add<T>(Route route)
        where T : class
    {
        RowMapper<T>.RequireMappable();
        _routes.Add(route);
        return this;
    }

    private TableRule RuleOf(string table)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(table);
        try
        {
            return TableRule.Parse(_qualify(table)) is { IsNot: false } rule
                ? rule
                : throw new ArgumentException($"'{table}' is an exclusion. Name the tables to route.", nameof(table));
        }
        catch (FormatException invalid)
        {
            throw new ArgumentException(invalid.Message, nameof(table), invalid);
        }
    }
}
