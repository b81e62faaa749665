using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;

namespace ActorOrchestrator.DataMigration.Configuration.Secrets;

/// <summary>What <c>dmctl encrypt</c> prints: Base64 of an IV, <c>@</c>, and the password in AES-256-CFB.</summary>
internal static class DmctlPassword
{
    /// <summary>The end of a sentence about a password that could not be decrypted.</summary>
    public const string Advice = "looks like the output of `dmctl encrypt`, and is used as it is. Give DM's key with "
        + "--secret-key-file (DM 8.0 and later), or put the plaintext password in a file and set password-file: FILE.";

    private const int BlockBytes = 16;

    public static bool Resembles(Secret? password) => password is { KeyId: null } && Bytes(password.Text) is not null;

    /// <returns>Null if the result is not readable text: the format has no checksum.</returns>
    public static string? Decrypt(string text, byte[] key)
    {
        if (Bytes(text) is not { } bytes)
        {
            return null;
        }

        int length = bytes.Length - BlockBytes - 1;
        byte[] blocks = new byte[((length / BlockBytes) + 1) * BlockBytes];
        bytes.AsSpan(BlockBytes + 1).CopyTo(blocks);
        using var aes = Aes.Create();
        aes.Key = key;
        byte[] clear = aes.DecryptCfb(blocks, bytes[..BlockBytes], PaddingMode.None, 8 * BlockBytes)[..length];
        return Utf8.IsValid(clear) && Encoding.UTF8.GetString(clear) is var password && !password.Any(char.IsControl)
            ? password
            : null;
    }

    private static byte[]? Bytes(string text)
    {
        byte[] bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out int length) && length > BlockBytes
            && bytes[BlockBytes] is (byte)'@'
            ? bytes[..length]
            : null;
    }
}
