using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.DataMigration.Configuration.Secrets;

namespace ActorOrchestrator.DataMigration;

/// <summary>Encrypts passwords and private keys before they reach the store, with AES-256-GCM.</summary>
public sealed class SecretKey
{
    private const int KeyBytes = 32;
    private const int NonceBytes = 12;
    private const int TagBytes = 16;
    private const int IdBytes = 4;

    private readonly byte[] _bytes;

    private SecretKey(byte[] bytes)
    {
        _bytes = bytes;
        Id = Convert.ToHexStringLower(Derive("key id"u8), 0, IdBytes);
    }

    /// <summary>Eight hexadecimal digits that tell keys apart in messages. They do not disclose the key.</summary>
    public string Id { get; }

    /// <summary>The key itself, to recognize it in a text.</summary>
    internal string Digits => Convert.ToHexString(_bytes);

    /// <summary>Reads a key, such as the output of <c>openssl rand -hex 32</c>.</summary>
    /// <param name="text">64 hexadecimal digits, as in DM's key file. White space around them is ignored.</param>
    /// <exception cref="FormatException">The text is not 64 hexadecimal digits.</exception>
    public static SecretKey Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return text.Trim() is { Length: 2 * KeyBytes } digits && digits.All(char.IsAsciiHexDigit)
            ? new SecretKey(Convert.FromHexString(digits))
            : throw new FormatException("A secret key is 64 hexadecimal digits.");
    }

    /// <summary>Names the key by its <see cref="Id"/>.</summary>
    public override string ToString() => $"key {Id}";

    /// <summary>One that is encrypted already stays as it is.</summary>
    internal Secret Encrypt(Secret secret)
    {
        if (secret.KeyId is not null)
        {
            return secret;
        }

        byte[] clear = Encoding.UTF8.GetBytes(secret.Text);
        Span<byte> all = new byte[NonceBytes + clear.Length + TagBytes];
        RandomNumberGenerator.Fill(all[..NonceBytes]);
        using AesGcm cipher = Cipher();
        cipher.Encrypt(all[..NonceBytes], clear, all[NonceBytes..^TagBytes], all[^TagBytes..]);
        return new Secret(Convert.ToBase64String(all)) { KeyId = Id };
    }

    /// <returns>Null if another key has encrypted it, or it is damaged.</returns>
    internal Secret? Decrypt(Secret secret)
    {
        Span<byte> all = new byte[secret.Text.Length];
        if (!Convert.TryFromBase64String(secret.Text, all, out int length) || length < NonceBytes + TagBytes)
        {
            return null;
        }

        all = all[..length];
        byte[] clear = new byte[length - NonceBytes - TagBytes];
        using AesGcm cipher = Cipher();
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
    internal string? DecryptDmctl(string text) => DmctlPassword.Decrypt(text, _bytes);

    private AesGcm Cipher() => new(Derive("stored secrets"u8), TagBytes);

    // DM may use the same bytes with another cipher mode.
    private byte[] Derive(ReadOnlySpan<byte> purpose) => HMACSHA256.HashData(_bytes, purpose);
}
