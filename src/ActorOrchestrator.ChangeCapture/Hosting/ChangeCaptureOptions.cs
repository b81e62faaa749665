using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Hosting;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>The options of a capture: its etcd, its sinks, and the feeds that it applies at startup.</summary>
public sealed class ChangeCaptureOptions
{
    private readonly IServiceCollection _services;

    internal ChangeCaptureOptions(IServiceCollection services) => _services = services;

    internal Dictionary<string, DeclaredFeed> DeclaredFeeds { get; } = new(StringComparer.Ordinal);

    internal List<Action<OrchestratorOptions>> Orchestrator { get; } = [];

    internal List<Func<FeedDefinition>> Feeds { get; } = [];

    internal ReferencePolicy References { get; set; } = ReferencePolicy.Unconfined;

    internal Dictionary<string, Func<IServiceProvider, SinkContext, IChangeSink>> Sinks { get; } =
        CaptureScope.BuiltIn.ToDictionary(
            sink => sink.Key,
            sink => (Func<IServiceProvider, SinkContext, IChangeSink>)((_, context) => sink.Value(context)),
            StringComparer.Ordinal);

    /// <inheritdoc cref="OrchestratorOptions.UseEtcd(string, Action{EtcdClientOptions})" path="/summary|/param"/>
    public ChangeCaptureOptions UseEtcd(string address, Action<EtcdClientOptions>? configure = null) =>
        Configure(orchestrator => orchestrator.UseEtcd(address, configure));

    /// <summary>Uses the server that <c>AddEmbeddedEtcd</c> has added to the container before.</summary>
    public ChangeCaptureOptions UseEmbeddedEtcd() => Configure(orchestrator => orchestrator.UseEmbeddedEtcd());

    /// <inheritdoc cref="OrchestratorOptions.UseConfiguredEtcd" path="/summary|/remarks"/>
    public ChangeCaptureOptions UseConfiguredEtcd() => Configure(orchestrator => orchestrator.UseConfiguredEtcd());

    /// <summary>Changes the orchestrator, such as its <c>MemberId</c> or <c>SessionTtl</c>. Its options also come from
    /// the configuration, in the section <c>ActorOrchestrator:{cluster}</c>.</summary>
    public ChangeCaptureOptions Configure(Action<OrchestratorOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        Orchestrator.Add(configure);
        return this;
    }

    /// <summary>Restricts what <c>${file:PATH}</c> and <c>${env:NAME}</c> in a feed may name, on this capture and in
    /// the dashboard of its host. A feed with another reference fails with AO-CAP-8100.</summary>
    /// <param name="folder">Files must be in it or below it, after symbolic links are followed. Null, as by default,
    /// allows every folder.</param>
    /// <param name="variablePrefix">Names of variables must begin with it, such as <c>FEED_</c>. Null, as by default,
    /// allows every name.</param>
    /// <exception cref="ArgumentException">One of them is empty.</exception>
    public ChangeCaptureOptions ConfineReferences(string? folder, string? variablePrefix)
    {
        References = References.Confine(folder, variablePrefix);
        return this;
    }

    /// <summary>Applies a file when the host starts, as <c>ao feed apply</c> does. An invalid one stops the host.
    /// </summary>
    /// <param name="path">Relative to the current folder, or else to the program's folder.</param>
    public ChangeCaptureOptions AddFeed(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        string beside = Path.Combine(AppContext.BaseDirectory, path);
        Feeds.Add(() => FeedDefinition.Load(!File.Exists(path) && File.Exists(beside) ? beside : path));
        return this;
    }

    /// <summary>Applies a feed when the host starts.</summary>
    public ChangeCaptureOptions AddFeed(FeedDefinition feed)
    {
        ArgumentNullException.ThrowIfNull(feed);
        Feeds.Add(() => feed);
        return this;
    }

    /// <summary>Declares a feed from MySQL or MariaDB to this application's handlers, streams and jobs. It is applied
    /// when the host starts, and runs in one of the processes that declare all of its tables.</summary>
    /// <param name="name">Up to 63 of a-z, 0-9, <c>-</c> and <c>_</c>. The checkpoint is stored under it.</param>
    /// <param name="connectionString">In MySqlConnector's format. It is not stored in etcd.</param>
    /// <param name="configure">Routes the tables.</param>
    /// <param name="settings">Further fields of a feed file as YAML or JSON, such as <c>snapshot: none</c>.</param>
    /// <exception cref="ArgumentException">The name is taken, the connection string is invalid, or no table is routed.
    /// </exception>
    /// <exception cref="FeedException">AO-CAP-8100: the name or the settings are invalid.</exception>
    /// <example><code>
    /// o.AddMySqlFeed("orders", connectionString, feed => feed.Handle&lt;Order, OrderHandler&gt;("orders"));
    /// </code></example>
    public ChangeCaptureOptions AddMySqlFeed(
        string name, string connectionString, Action<FeedBuilder> configure, string? settings = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(connectionString);
        var connection = SourceConnection.Parse(connectionString);
        var feed = new DeclaredFeed(name, Build(name, configure, connection.Qualify), settings);
        if (DeclaredFeeds.Count is 0)
        {
            AddSink(FeedLabels.SinkType, CreateDeclaredSink);
        }

        DeclaredFeeds.Add(name, feed);
        References = References.WithConnection(name, connection);
        return this;
    }

    /// <summary>Adds a sink type that passes the changes of a feed from a file to handlers, streams and jobs. The feed
    /// is blocked at a change of a table that has no route.</summary>
    /// <param name="type">The name that feed files use as <c>sink.type</c>.</param>
    /// <param name="configure">Routes the tables, which are written as <c>schema.table</c>.</param>
    /// <exception cref="ArgumentException">The name is invalid or taken, or no table is routed.</exception>
    public ChangeCaptureOptions AddHandlers(string type, Action<FeedBuilder> configure) =>
        AddSink(type, Build(type, configure, static table => table).CreateSink);

    /// <summary>
    /// Adds a sink type whose instances the container creates. Feeds of this type are only assigned to captures that
    /// have it.
    /// </summary>
    /// <typeparam name="TSink">Its constructor may take a <see cref="SinkContext"/> beside singleton services.
    /// </typeparam>
    /// <param name="type">
    /// The name that feed files use as <c>sink.type</c>: up to 63 of a-z, 0-9, <c>-</c> and <c>_</c>.
    /// </param>
    /// <exception cref="ArgumentException">The name is invalid or taken.</exception>
    public ChangeCaptureOptions AddSink<TSink>(string type)
        where TSink : class, IChangeSink
    {
        bool takesContext = typeof(TSink).GetConstructors()
            .Any(one => one.GetParameters().Any(parameter => parameter.ParameterType == typeof(SinkContext)));
        return AddSink(type, (services, context) =>
            ActivatorUtilities.CreateInstance<TSink>(services, takesContext ? [context] : []));
    }

    /// <summary>Adds a sink type whose instances a factory function creates.</summary>
    /// <param name="type">
    /// The name that feed files use as <c>sink.type</c>: up to 63 of a-z, 0-9, <c>-</c> and <c>_</c>.
    /// </param>
    /// <param name="make">Creates a new sink on each call. If it throws, the feed retries.</param>
    /// <exception cref="ArgumentException">The name is invalid or taken.</exception>
    public ChangeCaptureOptions AddSink(string type, Func<IServiceProvider, SinkContext, IChangeSink> make)
    {
        ArgumentNullException.ThrowIfNull(type);
        ArgumentNullException.ThrowIfNull(make);
        return FeedReader.IsName(type) && Sinks.TryAdd(type, make)
            ? this
            : throw new ArgumentException($"'{type}' is taken, or is not 1 to 63 of a-z, 0-9, - and _.", nameof(type));
    }

    private FeedBuilder Build(string name, Action<FeedBuilder> configure, Func<string, string> qualify)
    {
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(configure);
        if (_services.Any(service => service.ServiceType == typeof(FeedBuilder) && Equals(name, service.ServiceKey)))
        {
            throw new ArgumentException($"'{name}' has already been added to this host.", nameof(name));
        }

        var builder = new FeedBuilder(name, _services, qualify);
        configure(builder);
        if (builder.Tables.IsEmpty)
        {
            throw new ArgumentException(
                $"'{name}' has no tables. Call Handle, Stream, RouteToEntities or RouteToJobs.", nameof(configure));
        }

        _services.AddKeyedSingleton(name, builder);
        return builder;
    }

    private IChangeSink CreateDeclaredSink(IServiceProvider services, SinkContext context) =>
        DeclaredFeeds.GetValueOrDefault(context.Feed)?.CreateSink(services, context)
        ?? throw new SinkException($"This process does not declare the feed {context.Feed} with AddMySqlFeed.");
}
