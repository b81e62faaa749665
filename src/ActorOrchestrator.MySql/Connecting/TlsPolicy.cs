using System.Net;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>The one rule for all connections to database servers: beyond loopback, the server is verified, unless the
/// user has written down something else. Pure.</summary>
internal static class TlsPolicy
{
    public const string Off = "off";
    public const string Required = "required";
    public const string VerifyCa = "verify-ca";
    public const string Verify = "verify";

    private const string FingerprintPrefix = "sha256:";
    private const int FingerprintDigits = 64;

    /// <summary>Names are not resolved, because the answer could change between the check and the connection.</summary>
    public static bool IsLoopback(string host) => host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out IPAddress? address) && IPAddress.IsLoopback(address));

    /// <summary>Decides how a connection to a host is protected.</summary>
    /// <param name="host">A name or an address.</param>
    /// <param name="written">Null if the user has written nothing about TLS.</param>
    /// <returns>Null for plaintext.</returns>
    public static BinlogTlsOptions? For(string host, BinlogTlsOptions? written)
    {
        if (written is null)
        {
            return IsLoopback(host) ? null : new BinlogTlsOptions();
        }

        return written.Disabled ? null : written;
    }

    /// <summary>Reads the field <c>tls</c> of a source, a target or a feed.</summary>
    /// <param name="value">One of the four modes, or fingerprints. Empty if the field is missing.</param>
    /// <param name="certificates">The CA and the client's certificate that are named beside the field.</param>
    /// <returns>Null if nothing is written, which leaves the decision to <see cref="For"/>.</returns>
    /// <exception cref="BinlogException">The value is unknown, or does not fit the certificates.</exception>
    public static BinlogTlsOptions? Read(string value, BinlogTlsOptions certificates)
    {
        string mode = value.Trim().ToLowerInvariant();
        if (mode is "" && !certificates.HasCa && !certificates.HasCertificate)
        {
            return null;
        }

        BinlogTlsOptions tls = mode switch
        {
            "" or Verify => certificates with { Verification = TlsVerification.Identity },
            VerifyCa => certificates with { Verification = TlsVerification.Authority },
            Required => certificates with { Verification = TlsVerification.None },
            Off => certificates with { Disabled = true },
            _ when AreFingerprints(mode) => certificates with { Fingerprints = mode },
            _ => throw Invalid(
                $"It must be {Verify}, {VerifyCa}, {Required}, {Off}, or {FingerprintPrefix} and the "
                + $"{FingerprintDigits} hexadecimal digits of a fingerprint."),
        };
        if (tls.HasCa && mode is not ("" or Verify or VerifyCa))
        {
            throw Invalid($"A CA has an effect only with {Verify} or {VerifyCa}. Remove one of the two settings.");
        }

        // Anybody can get a certificate for some name from one of the system's CAs.
        if (mode is VerifyCa && !tls.HasCa)
        {
            throw Invalid($"Without a CA, {VerifyCa} would accept any public certificate. Name the CA's file.");
        }

        return tls is { Disabled: true, HasCertificate: true }
            ? throw Invalid("A client certificate needs TLS. Remove one of the two settings.")
            : tls;
    }

    /// <summary>The form in which a certificate's SHA-256 hash is printed and compared.</summary>
    public static string FingerprintOf(byte[] hash) => FingerprintPrefix + Convert.ToHexStringLower(hash);

    /// <summary>Splits a list of fingerprints, which may have the capitals and colons that OpenSSL prints.</summary>
    public static string[] SplitFingerprints(string list) =>
        [.. list.ToLowerInvariant().Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).Select(WithoutColons)];

    public static bool AreFingerprints(string list) =>
        SplitFingerprints(list) is [_, ..] all && Array.TrueForAll(all, IsFingerprint);

    private static string WithoutColons(string text) => text.StartsWith(FingerprintPrefix, StringComparison.Ordinal)
        ? FingerprintPrefix + text[FingerprintPrefix.Length..].Replace(":", "", StringComparison.Ordinal)
        : text;

    private static bool IsFingerprint(string text) => text.StartsWith(FingerprintPrefix, StringComparison.Ordinal)
        && text.Length == FingerprintPrefix.Length + FingerprintDigits
        && text[FingerprintPrefix.Length..].All(char.IsAsciiHexDigit);

    private static BinlogException Invalid(string why) => new(BinlogErrorKind.InvalidOptions, why);
}
