namespace ActorOrchestrator.MySql.Connecting;

/// <summary>How the user writes TLS settings in one place, so that a refusal can print the line to add.</summary>
/// <param name="Place">Where a line goes.</param>
/// <param name="Pin">The start of the line that pins a certificate.</param>
/// <param name="Ca">The setting that names a CA, whatever name the certificate has.</param>
/// <param name="Off">The line that accepts plaintext.</param>
internal sealed record TlsAdvice(string Place, string Pin, string Ca, string Off)
{
    public static TlsAdvice Options { get; } = new(
        "in the options", "Tls.Fingerprints = ", "Tls.CaFile = ca.pem", "Tls.Disabled = true");

    public static TlsAdvice ServerFile { get; } = new(
        "beside host", "tls: ", "security: { ssl-ca: ca.pem }", "tls: off");

    public static TlsAdvice FeedFile { get; } = new("in source", "tls: ", "tls: verify-ca, ca: ca.pem", "tls: off");

    public static TlsAdvice ConnectionString { get; } = new(
        "in the connection string", "TlsFingerprints=", "SslMode=VerifyCA;SslCa=ca.pem", "SslMode=None");

    public BinlogException NotOffered(Exception? cause = null) => Refusal(
        "The server does not offer TLS. Start it with --ssl-cert and --ssl-key. To accept that rows cross the network "
        + $"in plaintext, write `{Off}` {Place}, instead of any other TLS setting.",
        cause);

    /// <param name="why">A sentence about the certificate.</param>
    /// <param name="fingerprint">Of the certificate that the server has shown.</param>
    /// <param name="tls">The settings that have refused it.</param>
    /// <param name="cause">The failure of the handshake.</param>
    public BinlogException Unverified(string why, string fingerprint, BinlogTlsOptions tls, Exception cause)
    {
        string others = tls switch
        {
            { IsPinned: true } => "To keep another fingerprint as well, separate the two with a space.",
            { HasCa: true } => "Then remove the CA. Or correct the CA or the host.",
            _ => $"Or name its CA with `{Ca}`.",
        };
        return Refusal(
            $"{why} No password was sent. If this is the fingerprint of your server's certificate, write "
            + $"`{Pin}{fingerprint}` {Place}. {others}",
            cause);
    }

    private static BinlogException Refusal(string detail, Exception? cause) =>
        new(BinlogErrorKind.TlsFailed, detail, cause) { IsTlsRefusal = true };
}
