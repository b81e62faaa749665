using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Reads a server under <c>from</c> or <c>target-database</c>.</summary>
internal static class ServerFields
{
    public static DatabaseServer Read(Fields fields, FileContext context)
    {
        Fields? security = fields.Object("security");
        TlsSettings? tls = security is null ? null : Tls(security, context);
        return new DatabaseServer(fields.Text("host"), fields.Number("port", 3306), fields.Text("user"))
        {
            Password = Password(fields, context) is { Length: > 0 } password ? new Secret(password) : null,
            Security = tls,
            Session = fields.Named("session", (all, name) => all.Text(name)),
            MaxAllowedPacket = fields.Number("max-allowed-packet", 0L),

            // Kept for a warning: who writes the field expects TLS.
            Unknown = security is not null && tls is null
                ? new Dictionary<string, JsonElement>(StringComparer.Ordinal) { ["security"] = JsonElement.Parse("1") }
                : null,
        };
    }

    private static string Password(Fields fields, FileContext context)
    {
        (string text, string variable, string file) =
            (fields.Text("password"), fields.Text("password-env"), fields.Text("password-file"));
        if (new[] { text, variable, file }.Where(one => one is not "").Skip(1).Any())
        {
            fields.Refuse(
                "password", "AO-CFG-4132", "is given more than once.",
                "Keep one of password, password-env and password-file.");
            return "";
        }

        if (variable is "" && file is "")
        {
            return context.Key?.DecryptDmctl(text) ?? text;
        }

        string password = file is ""
            ? context.Variable(variable) ?? ""
            : FileOf(fields, "password-file", file, context).TrimEnd('\r', '\n');
        if (password is "")
        {
            // The name is not quoted: a password may have been written in its place.
            fields.Refuse(
                file is "" ? "password-env" : "password-file", "AO-CFG-4132",
                file is "" ? "names a variable that is empty or not set." : "names an empty file.",
                file is "" ? "Export it where this command runs." : "Write the password into it.");
        }

        return password;
    }

    private static TlsSettings? Tls(Fields fields, FileContext context)
    {
        (string ca, string certificate, string key) =
            (Pem(fields, "ssl-ca", context), Pem(fields, "ssl-cert", context), Pem(fields, "ssl-key", context));
        Dictionary<string, JsonElement>? names = fields.Keep("cert-allowed-cn");
        bool hasNames = new KeptFields(names).Texts("cert-allowed-cn") is not [];
        bool isEmpty = (ca, certificate, key) is ("", "", "");

        // As in DM, an authority of one's own suffices: the certificates that MySQL generates name no host.
        bool verifiesHost = fields.Flag("verify-host", hasNames || (ca is "" && !isEmpty));
        fields.End();
        Try(fields, "ssl-ca", ca is "" ? null : () => X509Certificate2.CreateFromPem(ca), "a certificate");
        Try(
            fields, "ssl-cert",
            (certificate, key) is ("", "") ? null : () => X509Certificate2.CreateFromPem(certificate, key),
            "a certificate with its unencrypted key in ssl-key");
        return (isEmpty && !verifiesHost) || fields.IsRefused("ssl-ca")
            ? null
            : new TlsSettings(Public(ca), Public(certificate), key is "" ? null : new Secret(key), verifiesHost)
            {
                Unknown = names,
            };
    }

    /// <summary>Only the certificates: the same file may hold a private key, which must not be stored as they are.
    /// </summary>
    private static string Public(ReadOnlySpan<char> pem)
    {
        var certificates = new StringBuilder();
        for (; PemEncoding.TryFind(pem, out PemFields found); pem = pem[found.Location.End..])
        {
            if (pem[found.Label] is "CERTIFICATE")
            {
                certificates.Append(pem[found.Location]).Append('\n');
            }
        }

        return certificates.ToString();
    }

    private static void Try(Fields fields, string name, Func<X509Certificate2>? load, string expected)
    {
        try
        {
            load?.Invoke().Dispose();
        }
        catch (Exception wrong) when (wrong is CryptographicException or ArgumentException)
        {
            fields.Refuse(name, "AO-CFG-4132", $"is not {expected}.", "Name files in PEM format.");
        }
    }

    /// <summary>From a file, or in one of the two forms in which dmctl exports it.</summary>
    private static string Pem(Fields fields, string name, FileContext context)
    {
        (string file, string base64) = (fields.Text(name), fields.Text($"{name}-base64"));
        ImmutableArray<string> numbers = fields.Texts($"{name}-bytes");
        try
        {
            byte[] bytes =
                base64 is "" ? [.. numbers.Select(one => Convert.ToByte(one, 10))] : Convert.FromBase64String(base64);
            return bytes is [] && file is not "" ? FileOf(fields, name, file, context) : Encoding.UTF8.GetString(bytes);
        }
        catch (Exception wrong) when (wrong is FormatException or OverflowException or ArgumentException)
        {
            fields.Refuse(name, "AO-CFG-4132", "has invalid -base64 or -bytes.", $"Write {name}: FILE instead.");
            return "";
        }
    }

    private static string FileOf(Fields fields, string name, string file, FileContext context)
    {
        try
        {
            string text = context.ReadText(file);
            return text is "" ? throw new IOException("It is empty.") : text;
        }
        catch (IOException failure)
        {
            // A key may have been pasted in place of its path.
            string why = file.Contains("-----", StringComparison.Ordinal) ? "It is not a path." : failure.Message;
            fields.Refuse(
                name, "AO-CFG-4132", $"cannot be read: {why}",
                "Name a readable file; a relative path starts in the folder of this file.");
            return "";
        }
    }
}
