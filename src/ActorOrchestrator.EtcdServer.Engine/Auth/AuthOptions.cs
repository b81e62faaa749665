namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>How users are known.</summary>
internal sealed record AuthOptions
{
    /// <summary>Fills in what nobody may guess: <c>RandomNumberGenerator.Fill</c>, or a seeded generator in a
    /// simulation. Called by any thread.</summary>
    public required Action<Span<byte>> Secrets { get; init; }

    /// <summary>Whether callers without a token are authenticated by their certificate's name.</summary>
    public bool ClientCertAuth { get; init; }

    /// <summary>How often a password is hashed.</summary>
    /// <value>The default is 210,000 rounds of PBKDF2 with SHA-256; 1 or more.</value>
    public int PasswordRounds { get; init; } = 210_000;

    /// <summary>How many passwords are hashed at a time: each takes a processor for a tenth of a second.</summary>
    /// <value>The default is 1.</value>
    public int PasswordsAtOnce { get; init; } = 1;

    /// <summary>How long a token lives after its last use.</summary>
    /// <value>The default is 300 seconds.</value>
    public TimeSpan TokenTtl { get; init; } = TimeSpan.FromSeconds(300);
}
