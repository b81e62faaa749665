using System.Net.Sockets;
using System.Text;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>Tells systemd how the server is, as <c>sd_notify</c> does, for units with <c>Type=notify</c>.</summary>
/// <param name="address">That of <see cref="Variable"/>: a path, or <c>@</c> and an abstract name. Null for none.
/// </param>
/// <param name="log">Is told if systemd cannot be.</param>
internal sealed class ServiceManager(string? address, LineLog log)
{
    /// <summary>Where systemd says that it listens.</summary>
    public const string Variable = "NOTIFY_SOCKET";

    // A manager whose queue is full must not hold up the stop.
    private const int SendMilliseconds = 5_000;

    /// <summary>The server serves.</summary>
    public void Ready() => Send("READY=1");

    /// <summary>The server has begun to stop.</summary>
    public void Stopping() => Send("STOPPING=1");

    private void Send(string state)
    {
        if (string.IsNullOrEmpty(address))
        {
            return;
        }

        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
            socket.SendTimeout = SendMilliseconds;
            socket.Connect(new UnixDomainSocketEndPoint(address is ['@', .. var name] ? $"\0{name}" : address));
            socket.Send(Encoding.ASCII.GetBytes(state));
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException or NotSupportedException)
        {
            log.Write(LogLevel.Warning, $"{state} cannot be sent to {Variable}={address}: {failure.Message}");
        }
    }
}
