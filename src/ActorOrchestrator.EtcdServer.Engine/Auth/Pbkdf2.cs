using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>The hashes of passwords that are too long for bcrypt, and of all that version 0.2.0 or an older one has
/// stored: rounds, salt and hash as a text. etcd cannot verify them.</summary>
internal static class Pbkdf2
{
    private const int HashBytes = 32;

    /// <summary>Whether a text is a well-formed hash.</summary>
    public static bool IsHash(string text) =>
        text.Split(' ') is [var rounds, var salt, var hash]
        && int.TryParse(rounds, NumberStyles.None, CultureInfo.InvariantCulture, out int count) && count > 0
        && Base64.IsValid(salt)
        && Base64.IsValid(hash, out int bytes) && bytes == HashBytes;

    public static string Hash(string password, int rounds, byte[] salt) => string.Create(
        CultureInfo.InvariantCulture,
        $"{rounds} {Convert.ToBase64String(salt)} {Convert.ToBase64String(Derive(password, rounds, salt))}");

    /// <summary>Whether a password is the one in a well-formed hash.</summary>
    public static bool Matches(string password, string hash)
    {
        string[] parts = hash.Split(' ');
        byte[] derived =
            Derive(password, int.Parse(parts[0], CultureInfo.InvariantCulture), Convert.FromBase64String(parts[1]));
        return CryptographicOperations.FixedTimeEquals(derived, Convert.FromBase64String(parts[2]));
    }

    private static byte[] Derive(string password, int rounds, byte[] salt) =>
        Rfc2898DeriveBytes.Pbkdf2(password, salt, rounds, HashAlgorithmName.SHA256, HashBytes);
}
