using System.Text;
using System.Threading.Channels;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>Hashes passwords, so slowly that nobody can guess them (A2).</summary>
/// <remarks><para>Thread-safe. A few hashes are computed at a time; who has no turn waits without a thread.</para>
/// <para>After a restart all clients log in together, mostly as the same few users. So those who wait with the same
/// password for the same hash share one proof that it is right. A wrong password is always hashed.</para></remarks>
internal sealed class Passwords(AuthOptions options)
{
    /// <summary>Stands in for a hash that no password matches. Unlike an empty one, it can be changed.</summary>
    public const string Unusable = "*";

    private const int SaltBytes = 16;

    // All clients of a large cluster. One whose call has ended leaves the queue.
    private const int WaitingMax = 4_096;

    // Whoever holds one of these may work.
    private readonly Channel<int> _turns = Turns(options.PasswordsAtOnce);
    private readonly Dictionary<(string Password, string Hash), Proof> _proofs = [];
    private readonly Lock _gate = new();
    private int _waiting;

    /// <summary>Whether a text is a hash that a password can match.</summary>
    public static bool IsHash(string text) => Bcrypt.IsHash(text) || Pbkdf2.IsHash(text);

    /// <summary>Hashes a new password: as etcd does, unless bcrypt would ignore a part of it.</summary>
    /// <exception cref="RefusedException">Too many wait.</exception>
    public ValueTask<string> HashAsync(string password, CancellationToken cancelled)
    {
        byte[] salt = new byte[SaltBytes];
        options.Secrets(salt);
        return InTurnAsync(() => new ValueTask<string>(RunAsync(() => Hash(password, salt))), cancelled);
    }

    /// <summary>Whether a password is the one that was hashed.</summary>
    /// <param name="password">The password.</param>
    /// <param name="hash">From <see cref="HashAsync"/>, or from a backup. If it is none, the answer is no, and takes as
    /// long: nobody learns by the time whether there is a user.</param>
    /// <param name="cancelled">Ends the waiting for a turn.</param>
    /// <exception cref="RefusedException">Too many wait.</exception>
    public async ValueTask<bool> MatchAsync(string password, string hash, CancellationToken cancelled)
    {
        Proof proof = Join((password, hash));
        try
        {
            return await InTurnAsync(ProveAsync, cancelled).ConfigureAwait(false);
        }
        finally
        {
            Leave((password, hash), proof);
        }

        async ValueTask<bool> ProveAsync()
        {
            if (!proof.IsRight && await RunAsync(() => Matches(password, hash)).ConfigureAwait(false))
            {
                proof.IsRight = true;
            }

            return proof.IsRight;
        }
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

    private string Hash(string password, byte[] salt) => Encoding.UTF8.GetByteCount(password) <= Bcrypt.PasswordBytesMax
        ? Bcrypt.Hash(password, options.BcryptCost, salt)
        : Pbkdf2.Hash(password, options.PasswordRounds, salt);

    private bool Matches(string password, string hash)
    {
        if (Bcrypt.IsHash(hash))
        {
            return Bcrypt.Matches(password, hash);
        }

        if (Pbkdf2.IsHash(hash))
        {
            return Pbkdf2.Matches(password, hash);
        }

        Bcrypt.Hash(password, options.BcryptCost, new byte[SaltBytes]);
        return false;
    }

    private Proof Join((string, string) login)
    {
        lock (_gate)
        {
            Proof proof = _proofs[login] = _proofs.GetValueOrDefault(login) ?? new Proof();
            proof.Callers++;
            return proof;
        }
    }

    private void Leave((string, string) login, Proof proof)
    {
        lock (_gate)
        {
            if (--proof.Callers == 0)
            {
                _proofs.Remove(login);
            }
        }
    }

    private Task<T> RunAsync<T>(Func<T> work) => options.HashesOnOwnThreads
        ? Task.Factory.StartNew(
            work,
            CancellationToken.None,
            TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
            TaskScheduler.Default)
        : Task.FromResult(work());

    private async ValueTask<T> InTurnAsync<T>(Func<ValueTask<T>> work, CancellationToken cancelled)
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
            return await work().ConfigureAwait(false);
        }
        finally
        {
            _turns.Writer.TryWrite(turn);
        }
    }

    private sealed class Proof
    {
        public int Callers { get; set; }

        public bool IsRight { get; set; }
    }
}
