using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Hosting;

namespace ActorOrchestrator.DataMigration;

/// <summary>Encrypts passwords and private keys before they reach the store, with AES-256-GCM.</summary>
public sealed class SecretKey
{
    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    private readonly Func<(SecretRing? Ring, string Obstacle)> _read;
    private readonly Func<bool> _isGiven;

    private SecretKey(Func<(SecretRing?, string)> read, Func<bool> isGiven) => (_read, _isGiven) = (read, isGiven);

    /// <summary>Eight hexadecimal digits that tell keys apart in messages. They do not disclose the key.</summary>
    public string Id => Ring.Id;

    /// <summary>The key itself, to recognize it in a text.</summary>
    internal IEnumerable<string> Disclosures => _read().Ring?.Disclosures ?? [];

    /// <summary>Why this process has no key that the other members could have too; null if it has one.</summary>
    internal string? Obstacle => _read() is (null, var obstacle) ? obstacle : null;

    private SecretRing Ring => _read() switch
    {
        ({ } ring, _) => ring,
        (_, var obstacle) => throw new RunnerException("AO-CFG-4133", obstacle) { IsWorkerSpecific = true },
    };

    /// <summary>Reads a key, such as the file of <c>ao secret create</c>.</summary>
    /// <param name="text">64 hexadecimal digits, as in DM's key file. White space around them is ignored. Keys on
    /// further lines only decrypt, while one key replaces another.</param>
    /// <exception cref="FormatException">A key is not 64 hexadecimal digits.</exception>
    public static SecretKey Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var ring = SecretRing.Parse(text);
        return new SecretKey(() => (ring, ""), isGiven: () => true);
    }

    /// <summary>Names the key by its <see cref="Id"/>.</summary>
    public override string ToString() => _read().Ring is { } ring ? $"key {ring.Id}" : "no key";

    /// <summary>The cluster secret of a client. It follows its file, which is not read before there is a password.
    /// </summary>
    /// <param name="client">Returns null before the process has a client.</param>
    internal static SecretKey OfCluster(Func<IEtcdClient?> client) =>
        new(() => ReadSecret(client()), isGiven: () => HostSecrets.ClusterSecretOf(client()).IsShared);

    /// <summary>Whether the secret was encrypted with one of its keys.</summary>
    internal bool Knows(Secret secret) => KeyOf(secret) is not null;

    /// <summary>Encrypts with the first key. What one of the others has encrypted is encrypted again; anything else
    /// that is encrypted stays as it is.</summary>
    /// <exception cref="RunnerException">AO-CFG-4133: the <see cref="Obstacle"/>.</exception>
    internal Secret Encrypt(Secret secret)
    {
        SecretRing ring = Ring;
        if (secret.KeyId is not null)
        {
            bool isCurrent = ring.Id.Equals(secret.KeyId, StringComparison.Ordinal);
            return !isCurrent && Decrypt(secret) is { } plain ? Encrypt(plain) : secret;
        }

        byte[] clear = Encoding.UTF8.GetBytes(secret.Text);
        Span<byte> all = new byte[NonceBytes + clear.Length + TagBytes];
        RandomNumberGenerator.Fill(all[..NonceBytes]);
        using AesGcm cipher = CipherOf(ring.Secrets[0]);
        cipher.Encrypt(all[..NonceBytes], clear, all[NonceBytes..^TagBytes], all[^TagBytes..]);
        return new Secret(Convert.ToBase64String(all)) { KeyId = ring.Id };
    }

    /// <returns>Null if another key has encrypted it, or it is damaged.</returns>
    internal Secret? Decrypt(Secret secret)
    {
        Span<byte> all = new byte[secret.Text.Length];
        if (KeyOf(secret) is not { } key
            || !Convert.TryFromBase64String(secret.Text, all, out int length) || length < NonceBytes + TagBytes)
        {
            return null;
        }

        all = all[..length];
        byte[] clear = new byte[length - NonceBytes - TagBytes];
        using AesGcm cipher = CipherOf(key);
        try
        {
            cipher.Decrypt(all[..NonceBytes], all[NonceBytes..^TagBytes], all[^TagBytes..], clear);
            return new Secret(Encoding.UTF8.GetString(clear));
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    /// <returns>Null unless <c>dmctl encrypt</c> has made the text with this key.</returns>
    /// <remarks>A plain password can have that form by chance, so a secret that was created here is not tried: it is
    /// never DM's key.</remarks>
    internal string? DecryptDmctl(string text) => DmctlPassword.Resembles(new Secret(text)) && _isGiven()
        ? _read().Ring?.Secrets.Select(key => DmctlPassword.Decrypt(text, key)).FirstOrDefault(one => one is not null)
        : null;

    private static (SecretRing?, string) ReadSecret(IEtcdClient? etcd)
    {
        try
        {
            // The user's own secret is unknown on other machines, and may vanish with a container. Passwords that it
            // had encrypted in a shared store would be lost to the other members.
            ClusterSecret secret = HostSecrets.ClusterSecretOf(etcd);
            bool isLocal = etcd?.Status.Endpoints.All(one => LoopbackHosts.Contains(one.Endpoint.Host)) is not false;
            SecretRing? ring = secret.IsShared || isLocal ? secret.Read() : null;
            return (secret.IsTemporary ? null : ring, $"Passwords need the cluster secret. {ClusterSecret.HowToShare}");
        }
        catch (IOException unusable)
        {
            return (null, unusable.Message);
        }
    }

    // DM may use the same bytes with another cipher mode.
    private static AesGcm CipherOf(byte[] key) => new(HMACSHA256.HashData(key, "stored secrets"u8), TagBytes);

    private byte[]? KeyOf(Secret secret) =>
        Ring.Secrets.FirstOrDefault(key => SecretRing.IdOf(key).Equals(secret.KeyId, StringComparison.Ordinal));
}
