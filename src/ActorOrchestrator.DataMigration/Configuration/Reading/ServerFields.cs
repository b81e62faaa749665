using System.Text;
using System.Text.Json;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Reads a server under <c>from</c> or <c>target-database</c>.</summary>
internal static class ServerFields
{
    public static DatabaseServer Read(Fields fields, FileContext context)
    {
        Fields? security = fields.Object("security");
        string mode = fields.Text("tls").Trim().ToLowerInvariant();
        TlsSettings? tls = security is null ? null : Certificates(security, mode, context);
        return new DatabaseServer(
            Resolved(fields, "host", context), fields.Number("port", 3306), Resolved(fields, "user", context))
        {
            Password = Password(fields, context) is { Length: > 0 } password ? new Secret(password) : null,
            Tls = mode is "" ? null : mode,
            Security = tls,
            Session = fields.Named("session", (all, name) => all.Text(name)),
            MaxAllowedPacket = fields.Number("max-allowed-packet", 0L),

            // Kept for a warning: who writes the field expects TLS.
            Unknown = security is not null && tls is null && mode is ("" or TlsPolicy.Off)
                ? new Dictionary<string, JsonElement>(StringComparer.Ordinal) { ["security"] = JsonElement.Parse("1") }
                : null,
        };
    }

    private static string Password(Fields fields, FileContext context)
    {
        bool mayHideText = fields.MayHideText("password");
        switch (SecretReferences.Find("password", name => fields.Text(name)))
        {
            case null:
                fields.Refuse(
                    "password", "AO-CFG-4132", "is given more than once.",
                    "Keep one of password, password-env and password-file.");
                return "";
            case { Value: "" } when mayHideText:
                fields.Refuse(
                    "password", "AO-CFG-4132", "has no value: YAML reads what follows as a comment or as null.",
                    "Write password: 'text' in single quotes, or password: '' for none.");
                return "";
            case { Kind: not SecretKind.Text } named:
                return ValueOf(fields, named.Name, named.Kind, named.Value, context);
            case { Value: Secret.Mask } when context.IsRemote:
                fields.Refuse(
                    "password", "AO-CFG-4132", "is the mask that is shown in its place.", "Write the password itself.");
                return "";
            case { Value: var text } when SecretReferences.IsShellVariable(text):
                fields.Refuse("password", "AO-CFG-4132", "looks like a shell's variable.", SecretReferences.HowToWrite);
                return "";
            case { Value: var text }:
                return context.Key?.DecryptDmctl(text) ?? Resolve(fields, "password", text, context);
        }
    }

    private static string Resolved(Fields fields, string name, FileContext context) =>
        Resolve(fields, name, fields.Text(name), context);

    private static string Resolve(Fields fields, string name, string text, FileContext context) =>
        SecretReferences.Resolve(text, (kind, named) => ValueOf(fields, name, kind, named, context));

    private static string ValueOf(Fields fields, string name, SecretKind kind, string named, FileContext context)
    {
        if (kind is SecretKind.File)
        {
            return FileOf(fields, name, named, context);
        }

        string value = context.Variable(named) ?? "";
        if (value is "")
        {
            // The name is not quoted: a password may have been written in its place.
            fields.Refuse(
                name, "AO-CFG-4132", "names a variable that is empty or not set.",
                context.IsRemote
                    ? "The API reads no variables; write the value itself."
                    : "Export it where this command runs.");
        }

        return value;
    }

    private static TlsSettings? Certificates(Fields fields, string mode, FileContext context)
    {
        (string ca, string certificate, string key) =
            (Pem(fields, "ssl-ca", context), Pem(fields, "ssl-cert", context), Pem(fields, "ssl-key", context));
        Dictionary<string, JsonElement>? names = fields.Keep("cert-allowed-cn");
        bool hasNames = new KeptFields(names).Texts("cert-allowed-cn") is not [];
        bool isEmpty = (ca, certificate, key) is ("", "", "");
        if (mode is not "" && fields.Has("verify-host"))
        {
            fields.Refuse("verify-host", "AO-CFG-4130", "is given together with tls.", "Keep one of the two.");
        }

        // As in DM, an authority of one's own suffices: the certificates that MySQL generates name no host.
        bool verifiesHost =
            fields.Flag("verify-host", mode is TlsPolicy.Verify || hasNames || (ca is "" && !isEmpty));
        fields.End();
        if (ca is not "" && !TlsCertificates.IsValid(ca))
        {
            fields.Refuse("ssl-ca", "AO-CFG-4132", "is not a certificate.", "Name files in PEM format.");
        }

        if ((certificate, key) is not ("", "") && !TlsCertificates.IsValid(certificate, key))
        {
            fields.Refuse(
                "ssl-cert", "AO-CFG-4132", "is not a certificate with its unencrypted key in ssl-key.",
                "Name files in PEM format.");
        }

        if ((isEmpty && !verifiesHost) || fields.IsRefused("ssl-ca"))
        {
            return null;
        }

        // Certificates are stored as they are, and only the key as a secret.
        return new TlsSettings(
            TlsCertificates.WithoutKeys(ca), TlsCertificates.WithoutKeys(certificate),
            key is "" ? null : new Secret(key), verifiesHost)
        {
            Unknown = names,
        };
    }

    /// <summary>From a file, or in one of the two forms in which dmctl exports it.</summary>
    private static string Pem(Fields fields, string name, FileContext context)
    {
        (string file, string base64) = (Resolved(fields, name, context), fields.Text($"{name}-base64"));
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
                context.IsRemote
                    ? "Write the value itself, or use the field with -base64."
                    : "Name a readable file; a relative path starts in the folder of this file.");
            return "";
        }
    }
}
