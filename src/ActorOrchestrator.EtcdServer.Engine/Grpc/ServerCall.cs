namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>What a service knows of a call besides its messages.</summary>
internal sealed class ServerCall
{
    private const string Bearer = "Bearer ";

    private readonly CallLife? _life;
    private readonly CancellationToken _cancelled;

    /// <summary>A call of this process itself: nobody has to log in, and nobody goes away.</summary>
    public static ServerCall Internal { get; } = new() { IsInternal = true };

    /// <summary>From the header <c>token</c> or <c>authorization</c>, without "Bearer "; null if there was none.
    /// </summary>
    public string? Token
    {
        get;
        init => field = value?.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase) is true
            ? value[Bearer.Length..]
            : value;
    }

    /// <summary>From the header <c>client-api-version</c>, such as <c>3.6</c>; null if there was none.</summary>
    public string? ClientApiVersion { get; init; }

    /// <summary>The common name of the certificate that the client has shown; null if it has none.</summary>
    public string? CertifiedName { get; init; }

    /// <summary>Whether <c>hasleader: true</c> was sent: without a leader the call ends with "no leader".</summary>
    public bool RequiresLeader { get; init; }

    /// <summary>Whether the server itself calls; such a call needs no permission.</summary>
    public bool IsInternal { get; init; }

    /// <summary>Cancelled when the client has gone, its deadline has passed, or the server stops.</summary>
    /// <remarks>The first look at it costs a timer and some registrations: whoever answers at once does not look. It
    /// means nothing any more when the service has answered.</remarks>
    public CancellationToken Cancelled
    {
        get => _life?.Cancelled ?? _cancelled;
        init => _cancelled = value;
    }

    /// <summary>Knows when the call is over, if it came from a client.</summary>
    public CallLife? Life
    {
        init => _life = value;
    }
}
