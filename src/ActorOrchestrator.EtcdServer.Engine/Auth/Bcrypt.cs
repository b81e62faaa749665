using System.Buffers;
using System.Globalization;

namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>The password hashes of etcd, which users bring along in its snapshots.</summary>
/// <remarks><para>Such a hash stays until the password is changed: then a login changes nothing that is stored, and an
/// export can take the password back to etcd.</para></remarks>
internal static class Bcrypt
{
    // etcd's default for --bcrypt-cost.
    private const int Cost = 10;
    private const int Length = 60;

    private static readonly SearchValues<char> Letters =
        SearchValues.Create("./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789");

    /// <summary>Whether a text is a well-formed hash: variant, cost, then salt and hash.</summary>
    public static bool IsHash(ReadOnlySpan<char> text) => text.Length == Length
        && text is ['$', '2', 'a' or 'b' or 'y', '$', _, _, '$', ..]
        && int.TryParse(text[4..6], NumberStyles.None, CultureInfo.InvariantCulture, out int cost)
        && cost is >= 4 and <= 31
        && !text[7..].ContainsAnyExcept(Letters);

    /// <summary>Whether a password is the one that was hashed. As in etcd, its first 72 bytes count.</summary>
    public static bool Matches(string password, string hash) => BCrypt.Net.BCrypt.Verify(password, hash);

    /// <summary>Hashes a password for etcd.</summary>
    public static string Hash(string password) => BCrypt.Net.BCrypt.HashPassword(password, Cost);
}
