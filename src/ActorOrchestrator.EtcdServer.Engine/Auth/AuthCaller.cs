namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Who asks, and the revision of users and roles at which the request came in. It goes into the log with the
/// request.</summary>
/// <param name="Name">The user; empty for nobody, and while auth is off.</param>
/// <param name="Revision">0 for nobody.</param>
internal readonly record struct AuthCaller(string Name, long Revision)
{
    /// <summary>The server itself: root, whatever has changed.</summary>
    public static AuthCaller Server { get; } = new("root", long.MaxValue);

    /// <summary>Nobody: no token was sent, or auth was off.</summary>
    public static AuthCaller Nobody { get; } = new("", 0);

    /// <summary>Reads it from an entry.</summary>
    public static AuthCaller Of(RequestHeader? header) =>
        header is null ? Nobody : new(header.Username, (long)header.AuthRevision);

    /// <summary>Writes it into an entry.</summary>
    public void WriteTo(RequestHeader header)
    {
        header.Username = Name;
        header.AuthRevision = (ulong)Revision;
    }
}
