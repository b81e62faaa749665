using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Channels;
using ActorOrchestrator.Testing.Model.Histories;
using ActorOrchestrator.Testing.Model.Members;
using ActorOrchestrator.Testing.Model.Serving;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Model;

/// <summary>
/// An in-memory etcd that runs in virtual time, and whose members, network and clocks fail on demand.
/// </summary>
/// <remarks>
/// <para>
/// Its clients are the real ones: they differ from those of production in the transport and the clock only, so faults
/// exercise their real retries, resumption and deadlines. Nothing happens unless <see cref="Time"/> is moved; see
/// <see cref="VirtualTime.Run(Func{Task}, TimeSpan?)"/>.
/// </para>
/// <para>
/// Its members are real too: each is the engine of the embedded server, with Raft, on a disk in memory. So what a test
/// writes from the outside (keys, compactions, ends of leases, alarms) is applied at once if there is a
/// <see cref="Leader"/>, and otherwise as soon as there is one.
/// </para>
/// <para>
/// The same options and the same program give the same run: compare <see cref="History"/> as text. Not thread-safe.
/// </para>
/// </remarks>
/// <example>
/// <code>
/// var etcd = new ModelEtcd();
/// etcd.Time.Run(async () =&gt;
/// {
///     await using IEtcdClient client = etcd.CreateClient("a");
///     await client.Kv.PutAsync("/key", "value");
/// });
/// </code>
/// </example>
public sealed partial class ModelEtcd : IEtcdTransport
{
    private readonly ModelTransport _transport;

    /// <summary>Starts a cluster. The first member leads.</summary>
    /// <param name="options">Null is one member with etcd's own settings.</param>
    /// <param name="time">The clock; null creates a new one.</param>
    /// <exception cref="ArgumentOutOfRangeException">An option is outside its bounds.</exception>
    public ModelEtcd(ModelEtcdOptions? options = null, VirtualTime? time = null)
    {
        Options = options ?? new ModelEtcdOptions();
        Options.Check();
        Time = time ?? new VirtualTime();
        Kernel = new ModelKernel(Options, Time);
        _transport = new ModelTransport(Kernel, "client");
    }

    /// <summary>The options of the cluster.</summary>
    public ModelEtcdOptions Options { get; }

    /// <summary>The clock of the cluster and of its clients.</summary>
    public VirtualTime Time { get; }

    /// <summary>What happened, as the clients saw it.</summary>
    public History History => Kernel.History;

    /// <summary>The members that run or were added, in creation order.</summary>
    public ImmutableArray<ModelMember> Members => [.. Kernel.Cluster.Faces.Select(ModelMember.Of)];

    /// <summary>Where the members answer.</summary>
    public ImmutableArray<EtcdEndpoint> Endpoints => [.. Kernel.Cluster.Faces.Select(face => face.Endpoint)];

    /// <summary>Which member leads; null if none does.</summary>
    public ModelMember? Leader => Kernel.Cluster.Elections.Leader is { } leader ? ModelMember.Of(leader) : null;

    /// <summary>The revision of the store.</summary>
    public long Revision => Kernel.Store.Revision;

    /// <summary>Always true: everything runs on the thread of <see cref="Time"/>.</summary>
    public bool SingleThreaded => true;

    internal ModelKernel Kernel { get; }

    /// <summary>Creates a client that is connected to all members.</summary>
    /// <param name="name">Its name in faults and in the history.</param>
    /// <param name="configure">Changes its options. Endpoints, clock and seed are already set.</param>
    public IEtcdClient CreateClient(string name, Action<EtcdClientOptions>? configure = null)
    {
        var options = new EtcdClientOptions { Time = ClockOf(name), Seed = Options.Seed };
        foreach (EtcdEndpoint endpoint in Endpoints)
        {
            options.Endpoints.Add(endpoint);
        }

        configure?.Invoke(options);
        return new EtcdClient(options, CreateTransport(name));
    }

    /// <summary>Creates the transport of one client, for testing the layers below the client.</summary>
    /// <param name="name">The client's name in faults and in the history.</param>
    public IEtcdTransport CreateTransport(string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return new ModelTransport(Kernel, name);
    }

    /// <summary>Opens a call of a client without a name of its own.</summary>
    /// <inheritdoc cref="IEtcdTransport.Open"/>
    public IEtcdCall Open(EtcdEndpoint endpoint, in CallHead head, ICallSink sink) =>
        _transport.Open(endpoint, head, sink);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _transport.DisposeAsync();

    private Face Find(string member) => Kernel.Cluster.Find(member)
        ?? throw new ArgumentException(
            $"There is no member {member}. Members: {string.Join(", ", Endpoints.Select(e => e.Host))}.",
            nameof(member));
}
