using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>The secrets of one version of the file, and what is derived from them. Immutable.</summary>
/// <remarks>A process signs and encrypts with the first secret, and accepts all of them. So a cluster can change its
/// secret one machine at a time: all accept the new one, then all use it, then none accepts the old one.</remarks>
internal sealed class SecretRing
{
    private const int SecretBytes = 32;
    private const int MaxSecrets = 8;
    private const int IdBytes = 4;
    private const int TokenBytes = 16;

    private readonly Lazy<DerivedAuthority> _clients;
    private readonly Lazy<DerivedAuthority> _members;

    private SecretRing(ImmutableArray<byte[]> secrets)
    {
        Secrets = secrets;
        _clients = new(() => new DerivedAuthority(secrets, "clients"));
        _members = new(() => new DerivedAuthority(secrets, "members"));
    }

    /// <summary>At least one.</summary>
    public ImmutableArray<byte[]> Secrets { get; }

    /// <summary>Of the first secret.</summary>
    public string Id => IdOf(Secrets[0]);

    /// <summary>The bearer token of the HTTP API.</summary>
    public string Token => TokenOf(Secrets[0]);

    /// <summary>Signs the certificates of the store's client port, of its clients, and of the HTTP API.</summary>
    public DerivedAuthority Clients => _clients.Value;

    /// <summary>Signs the certificates between members. It is a second CA, so that an exported client certificate does
    /// not open the peer port, on which etcd's users and roles do not apply.</summary>
    public DerivedAuthority Members => _members.Value;

    /// <summary>The texts that would disclose it, to recognize them.</summary>
    public IEnumerable<string> Disclosures => Secrets.Select(Convert.ToHexString).Concat(Secrets.Select(TokenOf));

    /// <summary>The content of a new file.</summary>
    public static string NewText() => RandomNumberGenerator.GetHexString(2 * SecretBytes, lowercase: true) + "\n";

    public static bool Resembles(string text) => text.Length == 2 * SecretBytes && text.All(char.IsAsciiHexDigit);

    /// <exception cref="FormatException">The text is not a list of secrets. The message does not quote it.</exception>
    public static SecretRing Parse(string text)
    {
        // Files that are joined keep their byte order marks.
        string[] lines = text.Replace('\uFEFF', '\n').Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        return lines.Length is > 0 and <= MaxSecrets && lines.All(Resembles)
            ? new SecretRing([.. lines.Select(Convert.FromHexString)])
            : throw new FormatException(
                $"A secret key is 64 hexadecimal digits, and its file has 1 to {MaxSecrets} keys, one on each line."
                + (lines.FirstOrDefault(line => line.Length != 2 * SecretBytes) is { } wrong
                    ? $" Key {Array.IndexOf(lines, wrong) + 1} has {wrong.Length} characters."
                    : ""));
    }

    /// <summary>Eight hexadecimal digits that tell secrets apart in messages. They do not disclose the secret.
    /// </summary>
    /// <remarks>Stored passwords have this id, so its formula is part of their format.</remarks>
    public static string IdOf(byte[] secret) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(secret, "key id"u8), 0, IdBytes);

    public static byte[] Derive(byte[] secret, string purpose, int length) => HKDF.DeriveKey(
        HashAlgorithmName.SHA256, secret, length, salt: null, Encoding.ASCII.GetBytes($"ActorOrchestrator {purpose}"));

    /// <summary>Compares in constant time.</summary>
    public bool IsToken(string shown) => Secrets.Any(secret => CryptographicOperations.FixedTimeEquals(
        Encoding.UTF8.GetBytes(shown), Encoding.UTF8.GetBytes(TokenOf(secret))));

    private static string TokenOf(byte[] secret) => Convert.ToHexStringLower(Derive(secret, "API token", TokenBytes));
}
