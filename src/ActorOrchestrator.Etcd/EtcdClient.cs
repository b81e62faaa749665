using ActorOrchestrator.Etcd.Auth;
using ActorOrchestrator.Etcd.Channels;
using ActorOrchestrator.Etcd.Channels.Network;
using ActorOrchestrator.Etcd.Electing;
using ActorOrchestrator.Etcd.Kv;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Etcd.Maintaining;
using ActorOrchestrator.Etcd.Watching;

namespace ActorOrchestrator.Etcd;

/// <summary>A client of etcd v3.</summary>
public sealed class EtcdClient : IEtcdClient
{
    private readonly Calls _calls;
    private readonly WatchClient _watch;
    private readonly LeaseClient _lease;
    private readonly EndpointRefresh? _refresh;
    private int _disposed;

    /// <summary>Creates a client. Nothing is sent before the first call.</summary>
    /// <param name="options">Read now; changing them later has no effect.</param>
    /// <exception cref="EtcdOptionsException">The options are invalid; the message lists all errors.</exception>
    public EtcdClient(EtcdClientOptions options)
        : this(options, Checked(options) ? new NetworkTransport(options) : null!)
    {
        Certificates = new CertificateProbe(NetworkOptions.From(options));
        Sizes = new SizeProbe(NetworkOptions.From(options));
    }

    /// <summary>Creates a client that uses the given transport.</summary>
    /// <param name="options">Read now; changing them later has no effect.</param>
    /// <param name="transport">The client takes ownership of the transport and disposes it.</param>
    /// <exception cref="EtcdOptionsException">The options are invalid; the message lists all errors.</exception>
    public EtcdClient(EtcdClientOptions options, IEtcdTransport transport)
    {
        ArgumentNullException.ThrowIfNull(transport);
        _ = Checked(options);
        KeyFile = options.Tls?.KeyFile;
        Secret = options.Secret;
        HasLogin = options.User is not null || options.Tls?.CertificateFile is not null;
        _calls = new Calls(options, transport);
        _watch = new WatchClient(_calls);
        _calls.Terms.OnAvoided = _watch.Leave;
        _lease = new LeaseClient(_calls);
        Kv = new KvClient(_calls);
        Election = new ElectionClient(_calls, Kv, _watch);
        Lock = new LockClient(_calls, Kv, _watch);
        Maintenance = new MaintenanceClient(_calls);
        Cluster = new ClusterClient(_calls);
        Auth = new AuthClient(_calls);
        _refresh = options.RefreshInterval is { } interval ? new EndpointRefresh(_calls, interval, options) : null;
    }

    /// <inheritdoc cref="IEtcdCalls.Continuations"/>
    internal TaskCreationOptions Continuations => ((IEtcdCalls)_calls).Continuations;

    /// <summary>The clock of its options.</summary>
    internal TimeProvider Time => ((IEtcdCalls)_calls).Time;

    /// <summary>Null if the application has supplied the transport.</summary>
    internal CertificateProbe? Certificates { get; }

    /// <inheritdoc cref="Certificates"/>
    internal SizeProbe? Sizes { get; }

    /// <inheritdoc cref="EtcdTlsOptions.KeyFile"/>
    internal string? KeyFile { get; }

    internal ClusterSecret Secret { get; }

    /// <summary>Whether it names a user, by a password or by a certificate.</summary>
    internal bool HasLogin { get; }

    /// <inheritdoc/>
    public IEtcdKv Kv { get; }

    /// <inheritdoc/>
    public IEtcdWatch Watch => _watch;

    /// <inheritdoc/>
    public IEtcdLease Lease => _lease;

    /// <inheritdoc/>
    public IEtcdElection Election { get; }

    /// <inheritdoc/>
    public IEtcdLock Lock { get; }

    /// <inheritdoc/>
    public IEtcdMaintenance Maintenance { get; }

    /// <inheritdoc/>
    public IEtcdCluster Cluster { get; }

    /// <inheritdoc/>
    public IEtcdAuth Auth { get; }

    /// <inheritdoc/>
    public EtcdClientStatus Status => _calls.Status();

    /// <summary>Creates a client for the given endpoints, with default options.</summary>
    /// <param name="endpoints">Such as <c>http://127.0.0.1:2379</c>; several are separated by commas. Or a connection
    /// string, such as <c>Endpoints=https://db1:2379;User=shop;Password=secret;CaFile=ca.crt</c>.</param>
    /// <exception cref="FormatException">The text cannot be parsed.</exception>
    public static EtcdClient Connect(string endpoints) => new(ConnectionString.Parse(endpoints));

    /// <summary>Closes the client: watches end, keep-alives stop (leases are left to expire), calls that wait
    /// fail.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) != 0)
        {
            return;
        }

        _refresh?.Dispose();
        _watch.Dispose();
        await _lease.DisposeAsync().ConfigureAwait(false);
        await _calls.DisposeAsync().ConfigureAwait(false);
    }

    private static bool Checked(EtcdClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        EtcdClientOptionsValidator.ThrowIfWrong(options);
        return true;
    }
}
