using System.Net;
using System.Net.Sockets;

namespace ActorOrchestrator.MySql.Tests.Support;

/// <summary>Forwards connections to a test's server, and cuts or freezes each after a number of its bytes.</summary>
internal sealed class BinlogProxy : IAsyncDisposable
{
    private const int ConnectionsMax = 50;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _serving;

    public BinlogProxy(int serverPort, bool freezes, params long[] budgets)
    {
        _listener.Start();
        _serving = ServeAsync(serverPort, freezes, budgets);
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public int Connections { get; private set; }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _serving);
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task ServeAsync(int serverPort, bool freezes, long[] budgets)
    {
        while (Connections < ConnectionsMax)
        {
            using TcpClient client = await _listener.AcceptTcpClientAsync(_stop.Token);
            using var server = new TcpClient();
            await server.ConnectAsync(IPAddress.Loopback, serverPort, _stop.Token);
            long budget = ++Connections <= budgets.Length ? budgets[Connections - 1] : long.MaxValue;
            Task requests = CopyAsync(client.GetStream(), server.GetStream(), long.MaxValue);
            Task answers = CopyAsync(server.GetStream(), client.GetStream(), budget);
            await Task.WhenAny(requests, freezes ? requests : answers);
        }
    }

    private async Task CopyAsync(NetworkStream source, NetworkStream target, long budget)
    {
        byte[] buffer = new byte[1 << 16];
        for (int read; budget > 0 && (read = await source.ReadAsync(buffer, _stop.Token)) > 0; budget -= read)
        {
            await target.WriteAsync(buffer.AsMemory(0, (int)Math.Min(read, budget)), _stop.Token);
        }
    }
}
