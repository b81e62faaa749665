using System.Globalization;
using System.Security.Cryptography;
using System.Threading.Channels;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Hashes passwords, so slowly that nobody can guess them (A2).</summary>
/// <remarks><para>Thread-safe. The caller's thread does the work; who has no turn waits without one.</para></remarks>
internal sealed class Passwords(AuthOptions options)
{
    /// <summary>Stands in for a hash that no password matches. Unlike an empty one, it can be changed.</summary>
    public const string Unusable = "*";

    private const int SaltSize = 16;
    private const int HashSize = 32;

    // At ten a second nobody waits for longer than a call may take.
    private const int WaitingMax = 50;

    // Whoever holds one of these may work.
    private readonly Channel<int> _turns = Turns(options.PasswordsAtOnce);
    private int _waiting;

    /// <summary>Hashes a new password.</summary>
    /// <returns>Text: rounds, salt and hash.</returns>
    /// <exception cref="RefusedException">Too many wait.</exception>
    public async ValueTask<string> HashAsync(string password, CancellationToken cancelled)
    {
        byte[] salt = new byte[SaltSize];
        options.Secrets(salt);
        byte[] hash = await HashAsync(password, salt, options.PasswordRounds, cancelled).ConfigureAwait(false);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{options.PasswordRounds} {Convert.ToBase64String(salt)} {Convert.ToBase64String(hash)}");
    }

    /// <summary>Whether a password is the one that was hashed.</summary>
    /// <param name="password">The password.</param>
    /// <param name="text">From <see cref="HashAsync(string, CancellationToken)"/>, or from a snapshot of etcd. If
    /// empty, the answer is no, and takes as long: nobody learns by the time whether there is a user.</param>
    /// <param name="cancelled">Ends the waiting for a turn.</param>
    /// <exception cref="RefusedException">Too many wait.</exception>
    public async ValueTask<bool> MatchAsync(string password, string text, CancellationToken cancelled)
    {
        if (Bcrypt.IsHash(text))
        {
            return await InTurnAsync(() => Bcrypt.Matches(password, text), cancelled).ConfigureAwait(false);
        }

        if (text.Split(' ') is not [var rounds, var salt, var expected])
        {
            await HashAsync(password, new byte[SaltSize], options.PasswordRounds, cancelled).ConfigureAwait(false);
            return false;
        }

        byte[] hash = await HashAsync(
            password,
            Convert.FromBase64String(salt),
            int.Parse(rounds, CultureInfo.InvariantCulture),
            cancelled).ConfigureAwait(false);
        return CryptographicOperations.FixedTimeEquals(hash, Convert.FromBase64String(expected));
    }

    private static Channel<int> Turns(int count)
    {
        var turns = Channel.CreateUnbounded<int>();
        for (int turn = 0; turn < count; turn++)
        {
            turns.Writer.TryWrite(turn);
        }

        return turns;
    }

    private ValueTask<byte[]> HashAsync(string password, byte[] salt, int rounds, CancellationToken cancelled) =>
        InTurnAsync(
            () => Rfc2898DeriveBytes.Pbkdf2(password, salt, rounds, HashAlgorithmName.SHA256, HashSize), cancelled);

    private async ValueTask<T> InTurnAsync<T>(Func<T> work, CancellationToken cancelled)
    {
        int turn;
        try
        {
            Refusal.If(Interlocked.Increment(ref _waiting) > WaitingMax, EtcdErrorTexts.TooManyRequests);
            turn = await _turns.Reader.ReadAsync(cancelled).ConfigureAwait(false);
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
        }

        try
        {
            return work();
        }
        finally
        {
            _turns.Writer.TryWrite(turn);
        }
    }
}
