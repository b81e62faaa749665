using ActorOrchestrator.MySql.Connecting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.MySql;

/// <summary>Which server to read, and how. Binds to configuration; the client copies it when it connects.</summary>
public sealed record BinlogOptions
{
    /// <summary>The server's name or address. Required.</summary>
    public string Host { get; set; } = "";

    /// <summary>The server's TCP port. The default is 3306.</summary>
    public int Port { get; set; } = 3306;

    /// <summary>A user with the privileges <c>REPLICATION SLAVE</c> and <c>REPLICATION CLIENT</c>. Required.</summary>
    public string User { get; set; } = "";

    /// <summary>The user's password. It never appears in logs or errors.</summary>
    public string Password { get; set; } = "";

    /// <summary>This client's id. Required: above 0, and used by neither the server nor another replica.</summary>
    public uint ServerId { get; set; }

    /// <summary>How the connection is protected. The default, null, is plaintext on loopback. Any other server must
    /// then have a certificate for <see cref="Host"/> from one of the system's CAs.</summary>
    public BinlogTlsOptions? Tls { get; set; }

    /// <summary>MySQL's RSA public key as PEM text, which encrypts the password where there is no TLS.</summary>
    public string? ServerPublicKeyPem { get; set; }

    /// <summary>Asks the server for that key. Off by default: an impostor could then read the password.</summary>
    public bool AllowPublicKeyRetrieval { get; set; }

    /// <summary>
    /// The time limit for connecting, and for the server to find the start position. 30 s; 100 ms to 1 h.
    /// </summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>How often an idle server reports. Three silent periods end a connection. 5 s; 10 ms to 1 h.</summary>
    public TimeSpan HeartbeatPeriod { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The wait before the first reconnect; it doubles up to 10 s. 200 ms; 0 to 10 s.</summary>
    public TimeSpan ReconnectDelay { get; set; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Reconnects in a row before a read fails. The default is 10; 0 never reconnects.</summary>
    public int ReconnectsMax { get; set; } = 10;

    /// <summary>The largest event or value, also after decompression. 1 GiB; 1 KiB to 1 GiB.</summary>
    public int EventBytesMax { get; set; } = Limits.EventBytesMax;

    /// <summary>Acknowledges a transaction when the caller asks for the event after its commit. Off by default.
    /// </summary>
    public bool SemiSync { get; set; }

    /// <summary>Ends at the end of the log instead of waiting for more. Off by default.</summary>
    public bool StopAtEnd { get; set; }

    /// <summary>Delivers changes that were logged as SQL (<see cref="Events.QueryEvent.ChangesRows"/>) instead of
    /// failing. Off by default. The server's global <c>binlog_format</c> must be ROW in any case.</summary>
    public bool AllowStatements { get; set; }

    /// <summary>Receives a warning for each reconnect. The default is no log.</summary>
    public ILogger? Logger { get; set; }

    /// <summary>Measures time-outs and delays. The default is the system's clock.</summary>
    public TimeProvider? Clock { get; set; }

    internal TlsAdvice TlsAdvice { get; init; } = TlsAdvice.Options;

    /// <summary>Checks all values without connecting.</summary>
    /// <returns>One sentence for each error; empty if the options are valid.</returns>
    public ImmutableArray<string> Validate()
    {
        (bool IsWrong, string Text)[] checks =
        [
            (string.IsNullOrWhiteSpace(Host) || Host.Length > 255, "Host must be the server's name or address."),
            (Port is < 1 or > 65535, $"Port is {Port}. Allowed: 1 to 65535."),
            (string.IsNullOrEmpty(User) || User.Contains('\0'), "User must be the name of a user."),
            (ServerId == 0, "ServerId is 0. Choose a number that no server or replica uses."),
            (ConnectTimeout.TotalSeconds is < 0.1 or > 3600,
                $"ConnectTimeout is {ConnectTimeout}. Allowed: 100 ms to 1 h."),
            (HeartbeatPeriod.TotalSeconds is < 0.01 or > 3600,
                $"HeartbeatPeriod is {HeartbeatPeriod}. Allowed: 10 ms to 1 h."),
            (ReconnectDelay < TimeSpan.Zero || ReconnectDelay > Limits.ReconnectDelayMax,
                $"ReconnectDelay is {ReconnectDelay}. Allowed: 0 to 10 s."),
            (ReconnectsMax < 0, $"ReconnectsMax is {ReconnectsMax}. Allowed: 0 or more."),
            (EventBytesMax is < 1024 or > Limits.EventBytesMax,
                $"EventBytesMax is {EventBytesMax}. Allowed: 1 KiB to 1 GiB."),
            .. Tls?.Checks() ?? [],
        ];
        return [.. checks.Where(check => check.IsWrong).Select(check => check.Text)];
    }

    /// <summary>Returns <c>user@host:port</c>, without secrets.</summary>
    public override string ToString() => $"{User}@{Host}:{Port}";
}
