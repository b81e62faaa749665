using System.Net;
using System.Net.NetworkInformation;
using System.Security.Cryptography;
using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Entities.Calls;
using ActorOrchestrator.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Carries frames of direct calls over Akka.Remote, and follows the cluster secret.</summary>
/// <remarks>Akka checks a certificate only in the handshake, keeps a connection for as long as both processes run, and
/// cannot change its own certificate. So each change of the secret restarts the <see cref="CallSystem"/>, at the
/// address that the other processes have read. Frames are lost meanwhile, and their calls are stored.</remarks>
internal sealed class AkkaCallTransport : ICallTransport
{
    private readonly ClusterSecret _secret;
    private readonly Func<CallSystem> _startAgain;
    private readonly ILogger _log;
    private readonly PeriodicTimer _polls;
    private readonly Task _following;
    private volatile CallSystem? _system;

    private AkkaCallTransport(
        CallSystem first, Func<CallSystem> startAgain, ClusterSecret secret, TimeProvider time, ILogger log)
    {
        _system = first;
        _startAgain = startAgain;
        _secret = secret;
        _log = log;
        Address = first.Address;
        _polls = new PeriodicTimer(ClusterSecret.PollInterval, time);
        _following = FollowSecretAsync();
    }

    public string Address { get; }

    /// <param name="host">Null for the default.</param>
    /// <exception cref="InvalidOperationException">The port is taken, or the host is beyond loopback and there is no
    /// shared secret.</exception>
    public static AkkaCallTransport Start(
        IServiceProvider? services, TimeProvider time, string? host, int port, Action<byte[]> onFrame)
    {
        ClusterSecret secret = HostSecrets.ClusterSecretOf(services);
        var address = CallAddress.Choose(host, secret.IsShared, [.. OwnAddresses()]);
        if (!IPAddress.IsLoopback(address.Listen) && !secret.IsShared)
        {
            throw new InvalidOperationException(
                $"AO-CFG-0001  Direct calls at {address.Host} need the cluster secret of all machines. "
                    + ClusterSecret.HowToShare);
        }

        // A later process may get the same port, and must not take the replies that were meant for this one.
        string receiverName = RandomNumberGenerator.GetHexString(16);
        var log = new EscapingLogger(
            services?.GetService<ILoggerFactory>()?.CreateLogger("ActorOrchestrator.Cluster") ?? NullLogger.Instance);
        CallSystem first = StartAt(port);
        int taken = first.Port;
        return new AkkaCallTransport(first, () => StartAt(taken), secret, time, log);

        CallSystem StartAt(int at) => CallSystem.Start(address, at, secret, receiverName, onFrame);
    }

    public void Send(string address, byte[] frame) => _system?.Send(address, frame);

    public string? FailureOf(string address) =>
        _system is { } system ? system.FailureOf(address) : "the port of this process is closed";

    public async ValueTask DisposeAsync()
    {
        _polls.Dispose();
        await _following.ConfigureAwait(false);
        await StopAsync().ConfigureAwait(false);
    }

    private static IEnumerable<OwnAddress> OwnAddresses() =>
        from one in NetworkInterface.GetAllNetworkInterfaces()
        where one.OperationalStatus is not OperationalStatus.Down
        let properties = one.GetIPProperties()
        from unicast in properties.UnicastAddresses
        select new OwnAddress(unicast.Address, HasGateway: properties.GatewayAddresses.Count > 0);

    private async Task FollowSecretAsync()
    {
        bool hasFailed = false;
        while (await _polls.WaitForNextTickAsync().ConfigureAwait(false))
        {
            if (_system?.Ring == _secret.Read())
            {
                continue;
            }

            try
            {
                await StopAsync().ConfigureAwait(false);
                _system = _startAgain();
                hasFailed = false;
            }
            catch (Exception failure)
            {
                // Another socket may have taken the port meanwhile. Whatever the cause is, the next poll tries again.
                if (!hasFailed)
                {
                    _log.CallPortClosed(Address, failure);
                }

                hasFailed = true;
            }
        }
    }

    private ValueTask StopAsync() => Interlocked.Exchange(ref _system, null)?.DisposeAsync() ?? default;
}
