using System.Net;
using System.Net.Sockets;
using System.Text;

namespace ActorOrchestrator.Cluster.Tests.Support;

/// <summary>The network between nodes of Akka.Remote. Node n is known to the others as 127.0.0.(n + 2), where a proxy
/// listens. The first bytes of a connection name the node that it comes from, so each pair can be cut by itself.
/// </summary>
internal sealed class PeerProxy : IAsyncDisposable
{
    private readonly Socket[] _listeners;
    private readonly ProxyFlow[,] _flows;
    private readonly Task[] _accepting;
    private readonly List<ProxyConnection> _connections = [];

    public PeerProxy(int nodes)
    {
        // Below the ports that the system hands to clients: one of them could take ours during a restart.
        Ports = FreePorts.Take(nodes);
        _listeners = [.. Enumerable.Range(0, nodes).Select(Listen)];
        _flows = new ProxyFlow[nodes, nodes];
        for (int pair = 0; pair < nodes * nodes; pair++)
        {
            _flows[pair / nodes, pair % nodes] = new ProxyFlow();
        }

        _accepting = [.. Enumerable.Range(0, nodes).Select(AcceptAsync)];
    }

    /// <summary>Where the nodes themselves listen, at 127.0.0.1.</summary>
    public ImmutableArray<int> Ports { get; }

    public long Bytes => _flows.Cast<ProxyFlow>().Sum(flow => flow.Forwarded);

    public string HoconOf(int node) => $$"""
        akka.remote.dot-netty.tcp {
          hostname = "127.0.0.1", port = {{Ports[node]}}
          public-hostname = "{{HostOf(node)}}", public-port = {{((IPEndPoint)_listeners[node].LocalEndPoint!).Port}}
        }
        """;

    /// <summary>Nothing passes between this node and the others, and no connection ends.</summary>
    public void Cut(int node)
    {
        for (int other = 0; other < Ports.Length; other++)
        {
            Cut(node, other);
        }
    }

    public void Cut(int node, int other)
    {
        _flows[node, other].Pause();
        _flows[other, node].Pause();
    }

    public void Heal()
    {
        foreach (ProxyFlow flow in _flows)
        {
            flow.Resume();
        }
    }

    public async ValueTask DisposeAsync()
    {
        Array.ForEach(_listeners, listener => listener.Dispose());
        await Task.WhenAll(_accepting);
        lock (_connections)
        {
            _connections.ForEach(connection => connection.Cut(reset: true));
        }
    }

    private static string HostOf(int node) => $"127.0.0.{node + 2}";

    private static Socket Listen(int node)
    {
        var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.Parse(HostOf(node)), 0));
        listener.Listen();
        return listener;
    }

    private async Task AcceptAsync(int node)
    {
        try
        {
            while (true)
            {
                _ = CarryAsync(await _listeners[node].AcceptAsync(), node);
            }
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // The proxy is disposed.
        }
    }

    private async Task CarryAsync(Socket client, int to)
    {
        var server = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        client.NoDelay = true;
        try
        {
            ProxyFlow flow = _flows[await OriginAsync(client), to];
            await server.ConnectAsync(IPAddress.Loopback, Ports[to]);
            var connection = new ProxyConnection(client, server, flow, flow);
            lock (_connections)
            {
                _connections.Add(connection);
            }

            await connection.RunAsync();
        }
        catch (SocketException)
        {
            // One of the two nodes is dead, and the other one sees its connection end.
            client.Dispose();
            server.Dispose();
        }
    }

    private async Task<int> OriginAsync(Socket client)
    {
        byte[] head = new byte[512];
        for (int tries = 0; tries < 200; tries++)
        {
            string text = Encoding.ASCII.GetString(head, 0, await client.ReceiveAsync(head, SocketFlags.Peek));
            for (int node = 0; node < Ports.Length; node++)
            {
                if (text.Contains(HostOf(node), StringComparison.Ordinal))
                {
                    return node;
                }
            }

            await RealTime.DelayAsync(TimeSpan.FromMilliseconds(10));
        }

        throw new SocketException((int)SocketError.ConnectionAborted);
    }
}
