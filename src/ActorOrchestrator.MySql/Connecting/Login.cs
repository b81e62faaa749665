using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>The handshake: greeting, TLS, and the rounds of the authentication method.</summary>
/// <param name="channel">Just connected.</param>
/// <param name="options">Of the account.</param>
/// <param name="isForFlights">Whether to ask for what a <see cref="FlightChannel"/> needs.</param>
internal sealed class Login(PacketChannel channel, BinlogOptions options, bool isForFlights = false)
{
    /// <summary>The advice for an account with any other method, with either driver.</summary>
    public const string SupportedMethods = $"Give the account {CachingSha2}, {Native}, {Sha256} or ed25519; "
        + "mysql_clear_password needs TLS that verifies the server's identity.";

    private const string Native = "mysql_native_password";
    private const string CachingSha2 = "caching_sha2_password";
    private const string Sha256 = "sha256_password";
    private const uint Tls = 0x800;
    private const byte Utf8Collation = 45;

    /// <summary>Long passwords and flags, protocol 4.1, transactions, secure connection, plug-ins.</summary>
    private const uint Capabilities = 0x1 | 0x4 | 0x200 | 0x2000 | 0x8000 | 0x80000;

    /// <summary>Counts of found rows, LOAD DATA LOCAL, several statements and results.</summary>
    private const uint FlightCapabilities = 0x2 | 0x80 | 0x10000 | 0x20000;

    /// <summary>A side that leaves this bit out has MariaDB's further capabilities in its last reserved bytes.
    /// </summary>
    private const uint OnlyMySql = 0x1;

    private const uint MariaDbBulk = 0x4;

    private readonly byte[] _password = Encoding.UTF8.GetBytes(options.Password ?? "");
    private BinlogTlsOptions? _tls = TlsPolicy.For(options.Host, options.Tls);
    private string _method = Native;
    private byte[] _salt = [];
    private bool _hasAskedForKey;

    private byte[] Salt => new ByteReader(_salt).Take(20).ToArray();

    /// <summary>Whether an error of the server says that the account's method cannot be used: the client lacks it, it
    /// is the one from before MySQL 4.1, or its plug-in is not loaded.</summary>
    public static bool IsMethodRefused(int serverError) => serverError is 1251 or 1275 or 1524;

    public async Task RunAsync(CancellationToken cancellation)
    {
        Greet(new(await channel.ReadAsync(Limits.LoginBytesMax, cancellation).ConfigureAwait(false)));
        uint capabilities = Capabilities | (_tls is null ? 0 : Tls) | (isForFlights ? FlightCapabilities : 0);
        byte[] head =
        [
            .. Little.Bytes(channel.HasBulk ? capabilities & ~OnlyMySql : capabilities, 4),
            .. Little.Bytes(Limits.EventBytesMax, 4), Utf8Collation, .. new byte[19],
            .. Little.Bytes(channel.HasBulk ? MariaDbBulk : 0, 4),
        ];
        if (_tls is { } tls)
        {
            await channel.WriteAsync(head, cancellation).ConfigureAwait(false);
            await TlsHandshake.RunAsync(channel, options.Host, tls, options.TlsAdvice, cancellation)
                .ConfigureAwait(false);
        }

        byte[] proof = Proof();
        byte[]? answer =
        [
            .. head, .. Encoding.UTF8.GetBytes(options.User), 0, (byte)proof.Length, .. proof,
            .. Encoding.UTF8.GetBytes(_method), 0,
        ];
        for (int round = 0; round < Limits.LoginRoundsMax; round++)
        {
            if (answer is not null)
            {
                await channel.WriteAsync(answer, cancellation).ConfigureAwait(false);
            }

            byte[] packet = await channel.ReadAsync(Limits.LoginBytesMax, cancellation).ConfigureAwait(false);
            if (packet[0] == 0)
            {
                return;
            }

            answer = Answer(packet);
        }

        throw BinlogException.Corrupt("the login does not end");
    }

    private void Greet(ByteReader reader)
    {
        if (reader.Byte() != 10)
        {
            throw BinlogException.Corrupt("the greeting is not that of MySQL or MariaDB");
        }

        reader.ZeroText();
        reader.Take(4);
        ReadOnlySpan<byte> first = reader.Take(9).Span[..8];
        long offered = reader.Little(2);
        if ((offered & Tls) == 0 && _tls is not null)
        {
            _tls = _tls.IsOptional ? null : throw options.TlsAdvice.NotOffered();
        }

        reader.Take(5);
        int saltBytes = reader.Byte();
        reader.Take(6);
        channel.HasBulk = (reader.Little(4) & MariaDbBulk) != 0 && (offered & OnlyMySql) == 0 && isForFlights;
        _salt = [.. first, .. reader.Take(Math.Max(13, saltBytes - 8)).Span];

        // The greeting names the server's default; it asks for a switch if the user has another method.
        _method = reader.RestText().TrimEnd('\0') is CachingSha2 ? CachingSha2 : Native;
    }

    private byte[]? Answer(byte[] packet)
    {
        var reader = new ByteReader(packet.AsMemory(1));
        switch (packet)
        {
            case [0xfe, ..]:
                _method = reader.IsEmpty ? "mysql_old_password" : reader.ZeroText();
                _salt = reader.Rest().ToArray();
                return Proof();
            case [1, 3] when _method is CachingSha2:
                return null;
            case [1, 4] when _method is CachingSha2:
                return WholePassword(keyRequest: 2);
            case [1, ..] when _hasAskedForKey:
                return Encrypt(reader.RestText());
            default:
                throw BinlogException.Corrupt("a packet of the login is unknown");
        }
    }

    private byte[] Proof() => _method switch
    {
        Native or CachingSha2 when _password.Length == 0 => [],
        Native => Scramble(HashAlgorithmName.SHA1, Salt, []),
        CachingSha2 => Scramble(HashAlgorithmName.SHA256, [], Salt),
        Sha256 => _password.Length == 0 ? [0] : WholePassword(keyRequest: 1),
        "client_ed25519" => Ed25519.Sign(_password, _salt),
        "mysql_clear_password" when _tls is { Verification: TlsVerification.Identity } => [.. _password, 0],
        _ => throw new BinlogException(
            BinlogErrorKind.LoginUnsupported, $"The server asks for the login method '{_method}'. {SupportedMethods}"),
    };

    private byte[] WholePassword(byte keyRequest)
    {
        if (_tls is not null)
        {
            return [.. _password, 0];
        }

        if (options.ServerPublicKeyPem is { Length: > 0 } key)
        {
            return Encrypt(key);
        }

        _hasAskedForKey = options.AllowPublicKeyRetrieval;
        return _hasAskedForKey ? [keyRequest] : throw new BinlogException(
            BinlogErrorKind.LoginUnsupported,
            "The server asks for the password itself: it is wrong, or not in the server's cache. Turn on TLS, set "
                + "ServerPublicKeyPem, or on a trusted network AllowPublicKeyRetrieval.");
    }

    private byte[] Encrypt(string key)
    {
        using var rsa = RSA.Create();
        try
        {
            rsa.ImportFromPem(key);
            return rsa.Encrypt(Xor([.. _password, 0], Salt), RSAEncryptionPadding.OaepSHA1);
        }
        catch (Exception error) when (error is ArgumentException or CryptographicException)
        {
            throw new BinlogException(
                BinlogErrorKind.LoginUnsupported,
                "The server's RSA key is invalid, or too short for the password. Check the key, or turn on TLS.",
                error);
        }
    }

    private byte[] Scramble(HashAlgorithmName algorithm, byte[] before, byte[] after)
    {
        byte[] Hash(byte[] bytes) => CryptographicOperations.HashData(algorithm, bytes);

        return Xor(Hash(_password), Hash([.. before, .. Hash(Hash(_password)), .. after]));
    }

    private static byte[] Xor(byte[] bytes, byte[] mask) =>
        [.. bytes.Select((one, index) => (byte)(one ^ mask[index % mask.Length]))];
}
