using System.Text.Json;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator;

/// <content>What is added and chosen, rather than set.</content>
public sealed partial class OrchestratorOptions
{
    private readonly List<ViewSlot> _views = [];
    private readonly List<KeySchema> _schemas = [];

    /// <summary>Makes the client; null takes the container's.</summary>
    internal Func<IServiceProvider?, IEtcdClient>? Etcd { get; private set; }

    /// <summary>Whether the client ends with the orchestrator.</summary>
    internal bool OwnsEtcd { get; private set; }

    /// <summary>Uses an external etcd.</summary>
    /// <param name="address">Such as <c>http://db1:2379,http://db2:2379</c>. Or a connection string, such
    /// as <c>Endpoints=https://db1:2379;User=shop;Password=secret;CaFile=ca.crt</c>.</param>
    /// <param name="configure">Changes the options of the client.</param>
    /// <exception cref="FormatException">It is not an address.</exception>
    /// <example><code>
    /// o.UseEtcd("http://db1:2379,http://db2:2379", client => client.CallDeadline = TimeSpan.FromSeconds(3));
    /// </code></example>
    public OrchestratorOptions UseEtcd(string address, Action<EtcdClientOptions>? configure = null)
    {
        _ = ConnectionString.Parse(address);
        return Connect(_ => new ClientSource(ConnectionString.Parse(address)), configure);
    }

    /// <summary>Uses the etcd that the host's configuration chooses: the connection string <c>etcd</c> if it is set,
    /// else the store of <c>AddConfiguredEtcd</c>.</summary>
    /// <remarks>The setting <c>etcd</c> is a short form of <c>ConnectionStrings:etcd</c>. The host does not start if
    /// the connection string is invalid, or if there is neither.</remarks>
    /// <param name="configure">Changes the options of the client after they were read.</param>
    public OrchestratorOptions UseConfiguredEtcd(Action<EtcdClientOptions>? configure = null) =>
        Connect(ClientSource.Configured, configure);

    /// <summary>Uses the server in this process that <c>AddEmbeddedEtcd</c> has added to the container, before this
    /// orchestrator.</summary>
    /// <param name="configure">Changes the options of the client.</param>
    public OrchestratorOptions UseEmbeddedEtcd(Action<EtcdClientOptions>? configure = null) =>
        Connect(ClientSource.Embedded, configure);

    /// <summary>Uses a client that the application has created and is responsible for disposing.</summary>
    public OrchestratorOptions UseEtcd(IEtcdClient client)
    {
        ArgumentNullException.ThrowIfNull(client);
        OwnsEtcd = false;
        Etcd = _ => client;
        return this;
    }

    /// <summary>
    /// Reads options that are not set in code from a HOCON file, below <c>actororchestrator.{name}</c>. All keys are
    /// listed in <c>hocon/reference.conf</c>.
    /// </summary>
    /// <remarks>
    /// Files have the lowest precedence, below code, variables such as
    /// <c>ACTORORCHESTRATOR__ORDERS__SESSIONTTL=10s</c>, the host's configuration, and the actor system's HOCON. A
    /// later file overrides an earlier one.
    /// </remarks>
    /// <param name="path">Relative to the current folder, or to the program's folder.</param>
    public OrchestratorOptions WithHocon(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        Files.Add(path);
        return this;
    }

    /// <summary>Adds a reactor that is created by the dependency injection container.</summary>
    /// <typeparam name="TReactor">The type of the reactor; its name becomes the reactor's name.</typeparam>
    /// <param name="prefix">The prefix that it watches and writes under.</param>
    /// <param name="scope">When it runs.</param>
    /// <param name="configure">Configures the reactor's options.</param>
    /// <example><code>
    /// o.AddReactor&lt;Restocker&gt;(KeyPrefix.Of("/shop/"), configure: r => r.TickInterval = TimeSpan.FromSeconds(1));
    /// </code></example>
    public OrchestratorOptions AddReactor<TReactor>(
        KeyPrefix prefix, ReactorScope scope = ReactorScope.Owner, Action<ReactorOptions>? configure = null)
        where TReactor : class, IReactor => Add(
            typeof(TReactor).Name, prefix, scope, configure,
            services => services is null
                ? Activator.CreateInstance<TReactor>()
                : ActivatorUtilities.CreateInstance<TReactor>(services));

    /// <summary>Adds a reactor.</summary>
    /// <param name="name">Unique in the orchestrator.</param>
    /// <param name="prefix">The prefix that it watches and writes under.</param>
    /// <param name="make">Creates a new instance for each tenure.</param>
    /// <param name="scope">When it runs.</param>
    /// <param name="configure">Configures the reactor's options.</param>
    public OrchestratorOptions AddReactor(
        string name, KeyPrefix prefix, Func<IReactor> make, ReactorScope scope = ReactorScope.Owner,
        Action<ReactorOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(make);
        return Add(name, prefix, scope, configure, _ => make());
    }

    /// <inheritdoc cref="AddReactor(string, KeyPrefix, Func{IReactor}, ReactorScope, Action{ReactorOptions})"/>
    /// <param name="name">Unique in the orchestrator.</param>
    /// <param name="prefix">The prefix that it watches and writes under.</param>
    /// <param name="make">Creates a new instance for each tenure, using the container if there is one.</param>
    /// <param name="scope">When it runs.</param>
    /// <param name="configure">Configures the reactor's options.</param>
    public OrchestratorOptions AddReactor(
        string name, KeyPrefix prefix, Func<IServiceProvider?, IReactor> make, ReactorScope scope = ReactorScope.Owner,
        Action<ReactorOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(make);
        return Add(name, prefix, scope, configure, make);
    }

    /// <summary>
    /// Runs an application actor under the orchestrator. It receives every <see cref="OrchestratorEvent"/>, and can
    /// answer its sender with the commands of <see cref="OrchestratorProtocol"/>.
    /// </summary>
    /// <remarks>When it fails or stops, it is started again after 1 second, doubling to 30. After 5 times in 5 minutes
    /// it stays off, and the orchestrator counts as not alive.</remarks>
    /// <param name="name">Unique in the orchestrator.</param>
    /// <param name="make">Creates its Props, using the container if there is one.</param>
    public OrchestratorOptions AddActor(string name, Func<IServiceProvider?, Props> make)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(make);
        Shells.Add(new ActorRegistration(name, make));
        return this;
    }

    /// <summary>Lets every member send inputs of a type to the leader's reactors. A follower forwards
    /// <see cref="OrchestratorProtocol.SendInput"/> through etcd; the input is delivered at most once.</summary>
    /// <param name="name">Identifies the type between members. Unique in the orchestrator.</param>
    /// <param name="codec">Encodes an input in up to 256 KiB. Not used for inputs sent on the leader.</param>
    /// <example><code>o.AddInput("restock", Codec.Json&lt;Restock&gt;());</code></example>
    public OrchestratorOptions AddInput<T>(string name, ICodec<T> codec)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(codec);
        ContractCheck.RequireUpgrades(codec);
        Inputs.Add(InputCodec.Of(name, (codec as CheckedJson<T>)?.As(JsonRole.Command) ?? codec));
        return this;
    }

    /// <summary>Changes the options of the default JSON codec, for all states, commands, replies, job values and
    /// checkpoints of this orchestrator. Its checks and upgrades stay on.</summary>
    /// <remarks>All processes need the same options.</remarks>
    /// <example><code>o.ConfigureJson(json => json.Converters.Add(NodaConverters.InstantConverter));</code></example>
    public OrchestratorOptions ConfigureJson(Action<JsonSerializerOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(configure);
        Json.Add(configure);
        return this;
    }

    /// <summary>Adds a view to all reactors that are added afterwards.</summary>
    internal OrchestratorOptions AddView<TView>()
        where TView : class, IView<TView>
    {
        _views.Add(ViewSlot.Of<TView>());
        return this;
    }

    /// <summary>
    /// Declares the known keys for all reactors that are added afterwards. Keys below its prefix that match no template
    /// are kept in the snapshot, counted in <see cref="TreeStatus.UnknownKeys"/>, and logged when they appear (Debug):
    /// a newer program may have written them.
    /// </summary>
    public OrchestratorOptions AddSchema(KeySchema schema)
    {
        ArgumentNullException.ThrowIfNull(schema);
        _schemas.Add(schema);
        return this;
    }

    /// <summary>Adds a step that brings stored keys towards a newer version. Steps happen in the order of versions,
    /// then in the order in which they were added.</summary>
    /// <param name="to">The version that is reached when all its steps are done; up to
    /// <see cref="AdvancedOrchestratorOptions.SchemaVersion"/>.</param>
    /// <param name="migrate">See <see cref="MigrationStep.Migrate"/>.</param>
    public OrchestratorOptions AddMigration(int to, Func<Snapshot, ImmutableArray<PatchGroup>> migrate)
    {
        ArgumentNullException.ThrowIfNull(migrate);
        Migrations.Add(new MigrationStep(to, migrate));
        return this;
    }

    /// <param name="find">Finds the address.</param>
    /// <param name="configure">Changes the options of the client.</param>
    /// <param name="transport">Makes the transport; null takes the client's own.</param>
    internal OrchestratorOptions UseEtcd(
        Func<IServiceProvider?, EtcdAddress> find, Action<EtcdClientOptions>? configure,
        Func<EtcdClientOptions, IEtcdTransport>? transport = null) =>
        Connect(services => ClientSource.At(find(services)) with { Transport = transport }, configure);

    private OrchestratorOptions Connect(
        Func<IServiceProvider?, ClientSource> find, Action<EtcdClientOptions>? configure)
    {
        OwnsEtcd = true;
        Etcd = services =>
        {
            (EtcdClientOptions options, Func<EtcdClientOptions, IEtcdTransport>? transport) = find(services);
            options.Time = services?.GetService<TimeProvider>() ?? options.Time;
            options.Log = services?.GetService<ILoggerFactory>()?.CreateLogger<EtcdClient>() ?? options.Log;
            options.Secret = SecretServices.Find(services);
            configure?.Invoke(options);
            return transport is null ? new EtcdClient(options) : new EtcdClient(options, transport(options));
        };
        return this;
    }

    private OrchestratorOptions Add(
        string name, KeyPrefix prefix, ReactorScope scope, Action<ReactorOptions>? configure,
        Func<IServiceProvider?, IReactor> make)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(prefix);
        var options = new ReactorOptions { Inputs = Inputs };
        configure?.Invoke(options);
        Reactors.Add(new ReactorRegistration(name, prefix, scope, options, Make)
        {
            Views = [.. _views],
            Schemas = [.. _schemas],
        });
        return this;

        IReactor Make(IServiceProvider? services)
        {
            IReactor made = make(services);
            options.IdleDefault = made is IKeyReactor ? Limits.KeyReactorIdle : TimeSpan.Zero;
            return made;
        }
    }
}
