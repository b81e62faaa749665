using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Http;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>The ports at which the other members call.</summary>
internal sealed class PeerListener : IAsyncDisposable
{
    // Two of each member, and as many that have died unnoticed. More are closed at once.
    private const int ConnectionsMax = 256;

    private readonly CancellationTokenSource _stopped = new();
    private readonly PeerNetwork _network;
    private readonly MemberCore _core;
    private readonly PeerSetting _setting;
    private readonly RefusedClients _refused;
    private readonly List<Socket> _sockets = [];
    private readonly Task _accepting;
    private int _connections;

    /// <summary>Begins to listen.</summary>
    /// <exception cref="ServerException">An address cannot be used.</exception>
    public PeerListener(PeerNetwork network, MemberCore core, PeerSetting setting)
    {
        (_network, _core, _setting) = (network, core, setting);
        _refused = new RefusedClients(setting.Time, setting.Log);
        try
        {
            foreach (EtcdEndpoint address in setting.Addresses)
            {
                _sockets.Add(setting.Sockets.Listen(address));
            }
        }
        catch
        {
            _sockets.ForEach(socket => socket.Dispose());
            throw;
        }

        _accepting = Task.WhenAll(setting.Addresses.Zip(_sockets, AcceptAsync));
    }

    /// <summary>Closes the ports and all connections.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopped.CancelAsync().ConfigureAwait(false);
        await _accepting.ConfigureAwait(false);
        _sockets.ForEach(socket => socket.Dispose());
    }

    private async Task AcceptAsync(EtcdEndpoint address, Socket listener)
    {
        PeerLog.Listening(_setting.Log, address);
        while (!_stopped.IsCancellationRequested)
        {
            try
            {
                Socket socket = await listener.AcceptAsync(_stopped.Token).ConfigureAwait(false);
                _ = Task.Run(() => ServeAsync(socket, address.Tls), CancellationToken.None);
            }
            catch (OperationCanceledException)
            {
                return;
            }
            catch (SocketException failure)
            {
                PeerLog.NotListening(_setting.Log, "AO-SRV-7204", failure);
                await Task.Delay(_setting.ElectionTimeout, _setting.Time, _stopped.Token)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task ServeAsync(Socket socket, bool isTls)
    {
        using var silence = new CancellationTokenSource(_setting.Patience, _setting.Time);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(silence.Token, _stopped.Token);
        using CancellationTokenRegistration closing = over.Token.UnsafeRegister(_ => socket.Dispose(), null);
        IPEndPoint? caller = null;
        bool hasPlace = Interlocked.Increment(ref _connections) <= ConnectionsMax;
        try
        {
            caller = socket.RemoteEndPoint as IPEndPoint;
            using Stream stream = hasPlace
                ? await _setting.Sockets.AcceptAsync(socket, isTls, over.Token).ConfigureAwait(false)
                : throw new InvalidDataException("there are too many connections");
            Greeting greeting = await Greeting.ReadAsync(stream, over.Token).ConfigureAwait(false);

            // Also to one that is refused, so that its log can say why.
            await stream.WriteAsync(_network.GreetingAsCalled().ToBytes(), over.Token).ConfigureAwait(false);
            if (!greeting.IsQuestion)
            {
                greeting.Demand(_network.Identity, expected: null);
                _network.OnCalled(greeting);
                await new PeerCaller(stream, greeting.Identity.MemberId, _core, _setting).RunAsync(silence)
                    .ConfigureAwait(false);
            }
        }
        catch (InvalidDataException wrong)
        {
            _refused.Add(caller, $"on the peer port, {wrong.Message}");
        }
        catch (Exception failure) when (PeerSockets.IsOfConnection(failure))
        {
            // The caller has gone, and this member's own link to it tells the log.
        }
        finally
        {
            socket.Dispose();
            Interlocked.Decrement(ref _connections);
        }
    }
}
