using System.Net;
using System.Net.Sockets;

namespace ActorOrchestrator.TestSupport;

/// <summary>Free ports of the loopback interface, none of them twice.</summary>
/// <remarks>
/// A server that was killed must find its ports again, whatever runs beside it. So the ports lie below those that
/// the system gives out, and test processes take them from different blocks: a process owns a block by listening on
/// the block's first port until it ends.
/// </remarks>
public static class FreePorts
{
    internal const int BlockSize = 64;

    private const int First = 10_240;
    private const int Blocks = (32_768 - First) / BlockSize;

    private static readonly Pool Shared = new(Random.Shared.Next(Blocks));

    /// <summary>So many ports, all different.</summary>
    /// <exception cref="InvalidOperationException">All are taken.</exception>
    public static ImmutableArray<int> Take(int count) => Shared.Take(count);

    /// <summary>The ports of one process.</summary>
    internal sealed class Pool(int firstBlock) : IDisposable
    {
        private readonly Lock _gate = new();
        private readonly List<Socket> _claims = [];
        private readonly Queue<int> _ports = new();
        private int _blocksTried;

        public ImmutableArray<int> Take(int count)
        {
            lock (_gate)
            {
                return [.. Enumerable.Range(0, count).Select(_ => Next())];
            }
        }

        public void Dispose() => _claims.ForEach(claim => claim.Dispose());

        private int Next()
        {
            while (true)
            {
                while (_ports.TryDequeue(out int port))
                {
                    using Socket? probe = TryListen(port);
                    if (probe is not null)
                    {
                        return port;
                    }
                }

                TryNextBlock();
            }
        }

        private void TryNextBlock()
        {
            if (_blocksTried == Blocks)
            {
                throw new InvalidOperationException("No free port is left.");
            }

            int start = First + ((firstBlock + _blocksTried++) % Blocks * BlockSize);
            if (TryListen(start) is { } claim)
            {
                _claims.Add(claim);
                for (int port = start + 1; port < start + BlockSize; port++)
                {
                    _ports.Enqueue(port);
                }
            }
        }

        private static Socket? TryListen(int port)
        {
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            try
            {
                socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
                socket.Listen();
                return socket;
            }
            catch (SocketException taken) when (taken.SocketErrorCode is SocketError.AddressAlreadyInUse)
            {
                socket.Dispose();
                return null;
            }
        }
    }
}
