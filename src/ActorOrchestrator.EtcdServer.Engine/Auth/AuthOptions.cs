namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>How users are known.</summary>
internal sealed record AuthOptions
{
    /// <summary>Fills in what nobody may guess: <c>RandomNumberGenerator.Fill</c>, or a seeded generator in a
    /// simulation. Called by any thread.</summary>
    public required Action<Span<byte>> Secrets { get; init; }

    /// <summary>Whether callers without a token are authenticated by their certificate's name.</summary>
    public bool ClientCertAuth { get; init; }

    /// <summary>The cost of bcrypt for new passwords; each step doubles the time of a login.</summary>
    /// <value>The default is 10; 4 to 31.</value>
    public int BcryptCost { get; init; } = Bcrypt.DefaultCost;

    /// <summary>How often a password is hashed that is too long for bcrypt.</summary>
    /// <value>The default is 210,000 rounds of PBKDF2 with SHA-256; 1 or more.</value>
    public int PasswordRounds { get; init; } = 210_000;

    /// <summary>How many passwords are hashed at a time: each takes a processor for a tenth of a second.</summary>
    /// <value>The default is 1.</value>
    public int PasswordsAtOnce { get; init; } = 1;

    /// <summary>Whether each hash has a thread of its own: the caller's thread may have heartbeats or other calls to
    /// serve next. Simulations stay on their one thread.</summary>
    public bool HashesOnOwnThreads { get; init; }

    /// <summary>How long a token lives after its last use.</summary>
    /// <value>The default is 300 seconds.</value>
    public TimeSpan TokenTtl { get; init; } = TimeSpan.FromSeconds(300);
}
