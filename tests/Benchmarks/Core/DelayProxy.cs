using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Benchmarks.Core;

/// <summary>Puts a distance between the clients and a server on this machine.</summary>
/// <remarks>Only what the server sends is held back, by the whole round trip: clients cannot tell the difference. It
/// has threads of its own, since the pool is busy with what is measured, and timers are too coarse.</remarks>
internal sealed class DelayProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentBag<IDisposable> _sockets = [];
    private readonly int _serverPort;
    private readonly TimeSpan _roundTrip;

    public DelayProxy(int serverPort, TimeSpan roundTrip)
    {
        (_serverPort, _roundTrip) = (serverPort, roundTrip);
        _listener.Start();
        Url = $"http://{_listener.LocalEndpoint}";
        Run(Accept);
    }

    public string Url { get; }

    public void Dispose()
    {
        _listener.Dispose();
        foreach (IDisposable socket in _sockets)
        {
            socket.Dispose();
        }
    }

    private static void Run(Action work) => new Thread(() =>
    {
        try
        {
            work();
        }
        catch (Exception end) when (end is SocketException or ObjectDisposedException or InvalidOperationException)
        {
            // One side has closed, or the proxy has.
        }
    })
    { IsBackground = true }.Start();

    private static void Read(Socket from, Action<ArraySegment<byte>> each, Action atEnd)
    {
        try
        {
            byte[] buffer = new byte[256 * 1024];
            while (from.Receive(buffer) is > 0 and var length)
            {
                each(new ArraySegment<byte>(buffer, 0, length));
            }
        }
        finally
        {
            atEnd();
        }
    }

    [DllImport("libc", EntryPoint = "usleep")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SleepMicroseconds(uint microseconds);

    private void Accept()
    {
        while (true)
        {
            Socket client = _listener.AcceptSocket();
            var server = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            _sockets.Add(client);
            _sockets.Add(server);
            client.NoDelay = server.NoDelay = true;
            server.Connect(IPAddress.Loopback, _serverPort);
            var held = new Held();
            Run(() => Read(client, bytes => server.Send(bytes.AsSpan()), server.Close));
            Run(() => Read(server, bytes => held.Add([.. bytes]), () => held.Add([])));
            Run(() => Release(held, client));
        }
    }

    private void Release(Held held, Socket client)
    {
        while (held.Take() is (var at, { Length: > 0 } bytes))
        {
            while (_roundTrip - Stopwatch.GetElapsedTime(at) is { Ticks: > 0 } left)
            {
                _ = SleepMicroseconds((uint)left.TotalMicroseconds);
            }

            client.Send(bytes);
        }

        client.Close();
    }

    /// <summary>Bytes with their time of arrival; none mark the end. A <see cref="BlockingCollection{T}"/> spins before
    /// it waits, which would take a core from what is measured.</summary>
    private sealed class Held
    {
        private readonly Queue<(long At, byte[] Bytes)> _queue = new();

        public void Add(byte[] bytes)
        {
            lock (_queue)
            {
                _queue.Enqueue((Stopwatch.GetTimestamp(), bytes));
                Monitor.Pulse(_queue);
            }
        }

        public (long At, byte[] Bytes) Take()
        {
            lock (_queue)
            {
                while (_queue.Count == 0)
                {
                    Monitor.Wait(_queue);
                }

                return _queue.Dequeue();
            }
        }
    }
}
