using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

/// <summary>Stands between one worker and a test server, and makes the worker die or freeze at a chosen query.
/// </summary>
internal sealed class CuttingProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _cut = new();
    private readonly Task _accepting;

    public CuttingProxy(LocalServer server)
    {
        _listener.Start();
        _accepting = AcceptAsync(server.Port);
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public ConcurrentQueue<string> Queries { get; } = [];

    /// <summary>Decides about each query; the query waits for it.</summary>
    public Func<string, Task<Fate>> OnQuery { get; set; } = _ => Task.FromResult(Fate.Pass);

    /// <summary>Gives the query that the server gets instead of the one that was sent.</summary>
    public Func<string, string>? Rewrite { get; set; }

    /// <summary>Whether a batch was begun more than once.</summary>
    public bool HasRetried => Queries
        .Select(sql => sql.Split(';').FirstOrDefault(one => one.Contains("lane=0 AND epoch", StringComparison.Ordinal)))
        .OfType<string>().CountBy(fence => fence).Any(fence => fence.Value > 1);

    public bool IsCut => _cut.IsCancellationRequested;

    /// <param name="number">Of the query, from 1, among those that begin with the text.</param>
    /// <param name="fate">What becomes of it.</param>
    /// <param name="text">Empty for all queries.</param>
    public void CutAt(int number, Fate fate, string text = "") => OnQuery = sql => Task.FromResult(
        sql.StartsWith(text, StringComparison.Ordinal) && Interlocked.Decrement(ref number) is 0 ? fate : Fate.Pass);

    public async ValueTask DisposeAsync()
    {
        await _cut.CancelAsync();
        _listener.Dispose();
        await _accepting;
    }

    private async Task AcceptAsync(int port)
    {
        List<Task> served = [];
        try
        {
            while (true)
            {
                served.Add(ServeAsync(await _listener.AcceptTcpClientAsync(), port));
            }
        }
        catch (Exception closed) when (closed is SocketException or InvalidOperationException)
        {
            await Task.WhenAll(served);
        }
    }

    private async Task ServeAsync(TcpClient accepted, int port)
    {
        using TcpClient worker = accepted;
        using var server = new TcpClient { NoDelay = worker.NoDelay = true };
        if (!IsCut)
        {
            await server.ConnectAsync(IPAddress.Loopback, port);
            await Task.WhenAny(
                server.GetStream().CopyToAsync(worker.GetStream(), _cut.Token),
                ForwardAsync(worker.GetStream(), server.GetStream()));
        }
    }

    private async Task ForwardAsync(Stream worker, Stream server)
    {
        while (true)
        {
            byte[] packet = new byte[4];
            await worker.ReadExactlyAsync(packet, _cut.Token);
            Array.Resize(ref packet, 4 + (BitConverter.ToInt32(packet) & 0xffffff));
            await worker.ReadExactlyAsync(packet.AsMemory(4), _cut.Token);
            Fate fate = Fate.Pass;
            if (packet is [_, _, _, 0, FlightChannel.Query or FlightChannel.Prepare, ..])
            {
                string sql = Encoding.UTF8.GetString(packet.AsSpan(5)).TrimStart('\0', '\u0001');
                Queries.Enqueue(sql);
                fate = await OnQuery(sql);
                if (Rewrite?.Invoke(sql) is { } other && !other.Equals(sql, StringComparison.Ordinal))
                {
                    byte[] body = [.. packet[4..^Encoding.UTF8.GetByteCount(sql)], .. Encoding.UTF8.GetBytes(other)];
                    packet = [.. BitConverter.GetBytes(body.Length), .. body];
                }
            }

            if (fate is not Fate.CutBefore)
            {
                await server.WriteAsync(packet, _cut.Token);
            }

            if (fate is not Fate.Pass)
            {
                await _cut.CancelAsync();
            }
        }
    }
}

/// <summary>What becomes of a query. A cut ends all connections for good, as kill -9 does.</summary>
internal enum Fate
{
    Pass,
    CutBefore,
    CutAfter,
}
