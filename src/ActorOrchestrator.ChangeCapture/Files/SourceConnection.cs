using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>The source of a feed that is declared in code, from a MySqlConnector connection string. No part of it is
/// stored, so no stored feed can combine its password with another host (decision 0052).</summary>
internal sealed class SourceConnection
{
    private SourceConnection(ConnectionOptions options)
    {
        ImmutableArray<(string Host, int Port)> hosts = HostsOf(options);
        Database = options["Database"];
        if (Database?.Contains('=', StringComparison.Ordinal) is true)
        {
            // The database becomes part of the stored feed.
            throw new FormatException("Database contains an equals sign. Add the missing semicolon.");
        }

        // The server quotes the user when it refuses a login, and a mistyped one can contain the password.
        bool isUserOdd = options["User"]?.AsSpan().ContainsAny("=: ,") is true;
        string[] secret = isUserOdd ? ["Password", "CertificatePassword", "User"] : ["Password", "CertificatePassword"];
        Secrets = secret.Where(name => options[name] is not null)
            .ToImmutableDictionary(name => $"${{connection:{name}}}", name => options[name]!, StringComparer.Ordinal);
        Spec = new MySqlSpec
        {
            Hosts = hosts,
            User = options["User"] ?? throw new FormatException("User is missing."),
            Password = options["Password"] ?? "",
            Tls = TlsOf(options),
            ServerId = 0,
            AllowsPublicKeyRetrieval =
                options.Flag("AllowPublicKeyRetrieval") || hosts.All(one => SourceReader.IsLoopback(one.Host)),
            ServerPublicKeyPem = Load(options, "ServerRsaPublicKeyFile", File.ReadAllText),
            Conventions = ConventionsOf(options),
        };
    }

    public string? Database { get; }

    public MySqlSpec Spec { get; }

    /// <summary>The passwords, by what messages show in their place.</summary>
    public ImmutableDictionary<string, string> Secrets { get; }

    /// <exception cref="ArgumentException">It is invalid, or has an option that feeds do not support.</exception>
    public static SourceConnection Parse(string connectionString)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(connectionString);
        try
        {
            return new SourceConnection(new ConnectionOptions(connectionString));
        }
        catch (FormatException invalid)
        {
            throw WithoutCause(invalid.Message);
        }

        // A cause may quote part of the connection string.
        ArgumentException WithoutCause(string reason) =>
            new($"A feed cannot use this connection string. {reason}", nameof(connectionString));
    }

    /// <summary>Adds <see cref="Database"/> to a table rule that names no schema.</summary>
    /// <exception cref="ArgumentException">There is no database to add.</exception>
    public string Qualify(string tableRule)
    {
        string negation = tableRule.StartsWith('!') ? "!" : "";
        string name = tableRule[negation.Length..];
        bool hasUnquotedDot = name.Split('`').Where((_, at) => int.IsEvenInteger(at)).Any(part => part.Contains('.'));
        bool isRegex = name.StartsWith('/');
        if (hasUnquotedDot || isRegex)
        {
            return tableRule;
        }

        return Database is not null
            ? $"{negation}{new NamePart(Database, null)}.{name}"
            : throw new ArgumentException(
                $"The table {name} has no schema. Write it as shop.{name}, or add Database to the connection string.",
                nameof(tableRule));
    }

    private static ImmutableArray<(string Host, int Port)> HostsOf(ConnectionOptions options)
    {
        string servers = options["Server"] ?? "localhost";
        bool isTcp = options["Protocol"]?.ToLowerInvariant() is null or "tcp" or "socket" or "sockets";
        if (!isTcp || servers is ['/' or '.', ..])
        {
            throw new FormatException("Unix sockets and named pipes are not supported. Connect over TCP.");
        }

        if (!ushort.TryParse(options["Port"] ?? "3306", CultureInfo.InvariantCulture, out ushort port) || port is 0)
        {
            throw new FormatException("Port must be a number from 1 to 65535.");
        }

        return [.. servers.Split(',', StringSplitOptions.TrimEntries).Select(server => HostOf(server, port))];
    }

    private static (string Host, int Port) HostOf(string server, int port)
    {
        // SQL Server's form db,3306 would otherwise pass as two hosts.
        if (server.All(char.IsAsciiDigit))
        {
            throw new FormatException("Server must be a list of hosts. Write the port as Port=3306.");
        }

        bool isBareAddress = !server.StartsWith('[') && IPAddress.TryParse(server, out _);
        return isBareAddress ? (server, port) : SourceReader.HostOf(server, port);
    }

    private static ValueConventions ConventionsOf(ConnectionOptions options)
    {
        GuidFormat guids = options.Choice<GuidFormat>("GuidFormat");
        if (options.Flag("OldGuids"))
        {
            guids = guids is GuidFormat.Default
                ? GuidFormat.LittleEndianBinary16
                : throw new FormatException("OldGuids cannot be combined with GuidFormat.");
        }

        return new(guids, options.Choice<DateTimeKind>("DateTimeKind"), options.Flag("ConvertZeroDateTime"));
    }

    private static BinlogTlsOptions? TlsOf(ConnectionOptions options)
    {
        string mode = options.Choice("SslMode", "Preferred", "None", "Disabled", "Required", "VerifyCA", "VerifyFull");
        if (mode is "None" or "Disabled")
        {
            return null;
        }

        RequireSupportedTls(options);
        BinlogTlsOptions client =
            Load(options, "CertificateFile", path => ReadPkcs12(path, options["CertificatePassword"]))
            ?? new BinlogTlsOptions { CertificateFile = options["SslCert"], KeyFile = options["SslKey"] };
        return client with
        {
            IsOptional = mode is "Preferred",
            CaFile = options["SslCa"],
            Verification = mode switch
            {
                "VerifyFull" => TlsVerification.Identity,
                "VerifyCA" => TlsVerification.Authority,
                _ => TlsVerification.None,
            },
        };
    }

    private static void RequireSupportedTls(ConnectionOptions options)
    {
        if (options.Choice("CertificateStoreLocation", "None", "CurrentUser", "LocalMachine") is not "None")
        {
            throw new FormatException("Certificate stores are not supported. Use CertificateFile, or SslCert.");
        }

        if ((options["TlsVersion"] ?? options["TlsCipherSuites"]) is not null)
        {
            throw new FormatException(
                "TlsVersion and TlsCipherSuites are not supported. Remove them to use the system's defaults.");
        }

        if ((options["SslCert"] is null) != (options["SslKey"] is null))
        {
            throw new FormatException("SslCert and SslKey must be given together.");
        }
    }

    private static BinlogTlsOptions ReadPkcs12(string path, string? password)
    {
        X509Certificate2[] chain =
        [
            .. X509CertificateLoader.LoadPkcs12CollectionFromFile(path, password, X509KeyStorageFlags.Exportable)
                .OrderByDescending(certificate => certificate.HasPrivateKey),
        ];
        using X509Certificate2? own = chain.FirstOrDefault();
        using AsymmetricAlgorithm key = own?.GetRSAPrivateKey() ?? (AsymmetricAlgorithm?)own?.GetECDsaPrivateKey()
            ?? throw new CryptographicException("It has no RSA or ECDSA private key.");
        return new BinlogTlsOptions
        {
            CertificatePem = string.Join('\n', chain.Select(certificate => certificate.ExportCertificatePem())),
            KeyPem = key.ExportPkcs8PrivateKeyPem(),
        };
    }

    private static T? Load<T>(ConnectionOptions options, string name, Func<string, T> read)
        where T : class
    {
        try
        {
            return options[name] is { } path ? read(path) : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            // The message of an I/O error has the path, which ends with the next option if a semicolon is missing.
            string reason = failure is CryptographicException ? failure.Message : "Check its path and permissions.";
            throw new FormatException($"{name} cannot be read. {reason}", failure);
        }
    }
}
