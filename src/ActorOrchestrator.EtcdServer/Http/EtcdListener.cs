using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.EtcdServer.Gateway;
using ActorOrchestrator.EtcdServer.Grpc;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Serves clients over the network: gRPC, the JSON gateway and the pages of health and metrics.</summary>
internal sealed class EtcdListener : IAsyncDisposable
{
    /// <summary>What gRPC lets through above the largest request, which the application refuses by itself (G3).
    /// </summary>
    private const int Overhead = 512 * 1024;

    // Monitors have places of their own: a probe that waits behind clients gets a busy member killed.
    private const int MonitorsMax = 1_000;

    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _stopping;
    private readonly ImmutableArray<ClientPort> _ports;
    private readonly KestrelServer _kestrel;
    private readonly Lock _gate = new();
    private Task? _stopped;

    private EtcdListener(
        ListenerOptions options,
        ImmutableArray<ClientPort> ports,
        KestrelServer kestrel,
        CancellationTokenSource stopping)
    {
        _time = options.Time;
        _ports = ports;
        _kestrel = kestrel;
        _stopping = stopping;
        ImmutableArray<EtcdEndpoint> taken =
        [
            .. options.Addresses.Concat(options.MetricsAddresses)
                .Zip(ports, (address, port) => address with { Port = port.Port }),
        ];
        (Endpoints, MetricsEndpoints) = (taken[..options.Addresses.Length], taken[options.Addresses.Length..]);
    }

    /// <summary>Where clients are served, with the ports that were taken.</summary>
    public ImmutableArray<EtcdEndpoint> Endpoints { get; }

    /// <summary>Where only metrics and health are served, with the ports that were taken.</summary>
    public ImmutableArray<EtcdEndpoint> MetricsEndpoints { get; }

    /// <summary>Starts to listen.</summary>
    /// <exception cref="ServerException">An address or a certificate cannot be used.</exception>
    public static async Task<EtcdListener> StartAsync(
        ListenerOptions options, IEtcdServices services, IServerState state, ILogger log)
    {
        IServerCertificates? certificates =
            options.Tls is { } files ? new ServerCertificates(files, options.Time, log) : options.Derived;
        var http1 = new ConnectionQueue("http1");
        var http2 = new ConnectionQueue("http2");
        var stopping = new CancellationTokenSource();
        KestrelServer kestrel = KestrelSetup.Create(http1, http2, log);
        var refused = new RefusedClients(options.Time, log);
        FrontDoor door = MakeDoor(options, services, state, refused, log, stopping.Token);
        await kestrel.StartAsync(door, CancellationToken.None).ConfigureAwait(false);

        (SemaphoreSlim clients, SemaphoreSlim monitors) = Places(options);
        var ports = new List<ClientPort>();
        try
        {
            SocketTransportFactory sockets = KestrelSetup.CreateSockets(log);
            foreach ((int i, EtcdEndpoint address) in options.Addresses.Concat(options.MetricsAddresses).Index())
            {
                bool isForMetrics = i >= options.Addresses.Length;
                int last = address.Port == 0 && !isForMetrics ? options.LastPorts.ElementAtOrDefault(i) : 0;
                IConnectionListener listener =
                    (last == 0 ? null : await TryBindAsync(sockets, address with { Port = last }, certificates)
                        .ConfigureAwait(false))
                    ?? await BindAsync(sockets, address, certificates).ConfigureAwait(false);
                ports.Add(new ClientPort(
                    listener, address.Tls ? certificates : null, isForMetrics, http1, http2,
                    isForMetrics ? monitors : clients, options.Time, refused, log));
            }
        }
        catch
        {
            await Task.WhenAll(ports.Select(port => port.DisposeAsync().AsTask())).ConfigureAwait(false);
            kestrel.Dispose();
            throw;
        }

        foreach (ClientPort port in ports)
        {
            port.Start();
        }

        var started = new EtcdListener(options, [.. ports], kestrel, stopping);
        started.Announce(log, needsCertificates: options.Tls?.ClientCaFile is not null);
        return started;
    }

    /// <summary>Serves no more. Proposed writes are answered; calls that wait end with "server stopped".</summary>
    /// <param name="deadline">Connections that are open after it are cut.</param>
    public Task StopAsync(TimeSpan deadline)
    {
        lock (_gate)
        {
            return _stopped ??= StopOnceAsync(deadline);
        }
    }

    /// <summary>Stops at once.</summary>
    public ValueTask DisposeAsync() => new(StopAsync(TimeSpan.Zero));

    private static (SemaphoreSlim Clients, SemaphoreSlim Monitors) Places(ListenerOptions options)
    {
        int wanted = options.MetricsAddresses.IsEmpty ? 0 : MonitorsMax;
        int all = OpenFiles.ConnectionsMax(options.MaxConnections + wanted, OpenFiles.Limit());
        int monitors = Math.Min(wanted, (all / 10) + 1);
        return (new(Math.Min(options.MaxConnections, all - monitors)), new(monitors));
    }

    private void Announce(ILogger log, bool needsCertificates)
    {
        foreach (EtcdEndpoint open in Endpoints.Where(
            endpoint => !endpoint.Tls && (needsCertificates || !LoopbackHosts.Contains(endpoint.Host))))
        {
            AccessLog.Open(log, "AO-SRV-7206", open);
        }

        foreach (EtcdEndpoint address in MetricsEndpoints)
        {
            AccessLog.ServingMetrics(log, address);
        }
    }

    private async Task StopOnceAsync(TimeSpan deadline)
    {
        using var patience = new CancellationTokenSource(deadline, _time);
        await Task.WhenAll(_ports.Select(port => port.DisposeAsync().AsTask())).ConfigureAwait(false);
        await _stopping.CancelAsync().ConfigureAwait(false);
        await _kestrel.StopAsync(patience.Token).ConfigureAwait(false);
        _kestrel.Dispose();
    }

    private static FrontDoor MakeDoor(
        ListenerOptions options,
        IEtcdServices services,
        IServerState state,
        RefusedClients refused,
        ILogger log,
        CancellationToken stopping)
    {
        var healthy = new HealthServices(services, state, options.Time);
        var ledger = new CallLedger(state.Metrics, log) { SlowCall = options.SlowCall };
        long maxMessageBytes = (long)options.MaxRequestBytes + Overhead;
        return new FrontDoor(
            options,
            new GrpcEndpoint(healthy, state.Metrics, maxMessageBytes, ledger, stopping),
            new GatewayEndpoint(healthy, maxMessageBytes, ledger, stopping),
            new Pages(new HealthPages(services, state), state, options.Version),
            new BrowserRules(
                options.CorsOrigins, new HostNames(options.HostWhitelist, options.AdvertisedUrls), refused),
            stopping);
    }

    /// <returns>Null if somebody else has the port now: any other will do.</returns>
    private static async Task<IConnectionListener?> TryBindAsync(
        SocketTransportFactory sockets, EtcdEndpoint address, IServerCertificates? certificates)
    {
        try
        {
            return await BindAsync(sockets, address, certificates).ConfigureAwait(false);
        }
        catch (ServerException taken) when (taken.InnerException is SocketException or AddressInUseException)
        {
            return null;
        }
    }

    private static async Task<IConnectionListener> BindAsync(
        SocketTransportFactory sockets, EtcdEndpoint address, IServerCertificates? certificates)
    {
        if (address.Tls && certificates is null)
        {
            throw new ServerException("AO-SRV-7203", $"{address} needs a certificate, but none is configured.");
        }

        try
        {
            IPAddress ip = address.Host is "localhost" ? IPAddress.Loopback : IPAddress.Parse(address.Host);
            return await sockets.BindAsync(new IPEndPoint(ip, address.Port)).ConfigureAwait(false);
        }
        catch (Exception e) when (e is FormatException or SocketException or AddressInUseException)
        {
            throw new ServerException("AO-SRV-7202", $"{address}: {e.Message}", e);
        }
    }
}
