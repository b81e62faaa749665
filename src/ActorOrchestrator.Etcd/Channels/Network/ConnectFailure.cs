using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Why a connection was not made, in words that say what to look at.</summary>
internal static class ConnectFailure
{
    private const byte TlsAlert = 21;
    private const byte TlsHandshake = 22;
    private const byte SettingsFrame = 4;
    private const byte GoAwayFrame = 7;

    /// <summary>Describes a failure in one line: what the innermost exceptions add is said too.</summary>
    public static string Describe(Exception failure) => failure switch
    {
        SocketException { SocketErrorCode: SocketError.HostNotFound or SocketError.NoData } =>
            $"the name cannot be resolved ({failure.Message})",
        AuthenticationException => $"TLS failed: {Messages(failure)}",
        _ => Messages(failure),
    };

    /// <summary>The endpoint's <c>http</c> or <c>https</c> is not the peer's: real etcd then closes the connection
    /// without a word.</summary>
    /// <param name="endpoint">Where the peer was asked.</param>
    /// <param name="hasAnswered">Whether the peer showed it; else it is only likely.</param>
    public static IOException OtherScheme(EtcdEndpoint endpoint, bool hasAnswered)
    {
        EtcdEndpoint other = endpoint with { Tls = !endpoint.Tls };
        string what = endpoint.Tls ? "does not speak TLS" : "speaks TLS";
        return new IOException(hasAnswered
            ? $"the peer {what}: use {other}"
            : $"the peer closed the connection without an answer; if it {what}, use {other}");
    }

    /// <summary>Whether a server that speaks TLS can begin with this byte.</summary>
    public static bool BeginsTls(byte first) => first is TlsAlert or TlsHandshake;

    /// <param name="endpoint">Where the peer was asked.</param>
    /// <param name="greeting">The peer's first bytes.</param>
    /// <exception cref="IOException">The peer speaks something else; the text says what.</exception>
    public static void ThrowIfNotHttp2(EtcdEndpoint endpoint, ReadOnlySpan<byte> greeting)
    {
        // A frame begins with three bytes for its length, and one for its type.
        if (greeting is [0, _, _, SettingsFrame or GoAwayFrame, ..])
        {
            return;
        }

        if (!endpoint.Tls && (greeting.IsEmpty || BeginsTls(greeting[0])))
        {
            throw OtherScheme(endpoint, hasAnswered: !greeting.IsEmpty);
        }

        string line = Encoding.ASCII.GetString(greeting).Split('\r', '\n')[0];
        throw new IOException(greeting.IsEmpty
            ? "the peer closed the connection before the HTTP/2 preface"
            : $"the peer does not speak HTTP/2; it answered '{UserText.Escape(line)}'");
    }

    private static string Messages(Exception failure)
    {
        string text = failure.Message;
        for (Exception? inner = failure.InnerException; inner is not null; inner = inner.InnerException)
        {
            text = text.Contains(inner.Message, StringComparison.Ordinal) ? text : $"{text} {inner.Message}";
        }

        return text;
    }
}
