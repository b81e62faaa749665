using System.Buffers;
using System.Globalization;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>The password hashes of etcd. They let users log in whichever server restores a backup.</summary>
internal static class Bcrypt
{
    /// <summary>etcd's default for <c>--bcrypt-cost</c>.</summary>
    public const int DefaultCost = 10;

    /// <summary>How much of a password counts.</summary>
    public const int PasswordBytesMax = 72;

    private const int Length = 60;
    private const string Alphabet = "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private const string Base64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    private static readonly SearchValues<char> Letters = SearchValues.Create(Alphabet);

    /// <summary>Whether a text is a well-formed hash: variant, cost, then salt and hash.</summary>
    public static bool IsHash(ReadOnlySpan<char> text) => text.Length == Length
        && text is ['$', '2', 'a' or 'b' or 'y', '$', _, _, '$', ..]
        && int.TryParse(text[4..6], NumberStyles.None, CultureInfo.InvariantCulture, out int cost)
        && cost is >= 4 and <= 31
        && !text[7..].ContainsAnyExcept(Letters);

    /// <summary>Whether a password is the one that was hashed. As in etcd, its first 72 bytes count.</summary>
    public static bool Matches(string password, string hash) => BCrypt.Net.BCrypt.Verify(password, hash);

    /// <summary>Hashes a password with a random salt.</summary>
    public static string Hash(string password) => BCrypt.Net.BCrypt.HashPassword(password, DefaultCost);

    /// <summary>Hashes a password with a salt of 16 bytes.</summary>
    public static string Hash(string password, int cost, byte[] salt)
    {
        // bcrypt writes base 64 with an alphabet of its own, and without padding.
        string letters = string.Concat(Convert.ToBase64String(salt).TrimEnd('=')
            .Select(letter => Alphabet[Base64.IndexOf(letter, StringComparison.Ordinal)]));
        return BCrypt.Net.BCrypt.HashPassword(
            password, string.Create(CultureInfo.InvariantCulture, $"$2a${cost:d2}${letters}"));
    }
}
