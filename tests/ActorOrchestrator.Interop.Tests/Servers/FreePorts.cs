using System.Net;
using System.Net.Sockets;

namespace ActorOrchestrator.Interop.Tests.Servers;

/// <summary>Free ports of the loopback interface, none of them twice.</summary>
/// <remarks>They lie below those that the system gives out, so a server that was killed finds its ports again,
/// whatever the tests beside it have opened.</remarks>
internal static class FreePorts
{
    private const int First = 10_240;
    private const int Count = 32_768 - First;

    // Two runs on one machine begin at different places.
    private static int _next = new Random().Next(Count);

    /// <summary>So many ports, all different. They are free now; another process may still take one first.</summary>
    public static ImmutableArray<int> Take(int count) =>
    [
        .. Enumerable.Range(0, Count).Select(_ => First + (Interlocked.Increment(ref _next) % Count))
            .Where(IsFree).Take(count),
    ];

    private static bool IsFree(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException taken) when (taken.SocketErrorCode is SocketError.AddressAlreadyInUse)
        {
            return false;
        }
    }
}
