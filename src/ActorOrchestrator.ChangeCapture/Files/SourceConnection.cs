using System.Data.Common;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;
using MySqlConnector;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>The source of a feed that is declared in code, from a MySqlConnector connection string. No part of it is
/// stored, so no stored feed can combine its password with another host (decision 0052).</summary>
internal sealed class SourceConnection
{
    /// <summary>Our own option, since MySqlConnector cannot pin a certificate.</summary>
    private const string FingerprintsOption = "TlsFingerprints";

    private SourceConnection(string connectionString)
    {
        MySqlConnectionStringBuilder options = OptionsOf(connectionString, out string fingerprints);
        ImmutableArray<(string Host, int Port)> hosts = HostsOf(options);
        bool isLoopback = hosts.All(one => TlsPolicy.IsLoopback(one.Host));
        Database = OrNull(options.Database);

        // The server quotes the user when it refuses a login, and a mistyped one can contain the password.
        (string Name, string Value)[] secrets =
        [
            ("Password", options.Password), ("CertificatePassword", options.CertificatePassword),
            ("User", options.UserID.AsSpan().ContainsAny(": ,") ? options.UserID : ""),
        ];
        Secrets = secrets.Where(secret => secret.Value is not "")
            .ToImmutableDictionary(one => $"${{connection:{one.Name}}}", one => one.Value, StringComparer.Ordinal);
        Spec = new MySqlSpec
        {
            Hosts = hosts,
            User = OrNull(options.UserID) ?? throw new FormatException("User is missing."),
            Password = options.Password,
            Tls = TlsOf(options, fingerprints, isLoopback),
            TlsAdvice = TlsAdvice.ConnectionString,
            ServerId = 0,
            AllowsPublicKeyRetrieval = options.AllowPublicKeyRetrieval || isLoopback,
            ServerPublicKeyPem = Load("ServerRsaPublicKeyFile", options.ServerRsaPublicKeyFile, File.ReadAllText),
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
            return new SourceConnection(connectionString);
        }
        catch (FormatException invalid)
        {
            throw WithoutCause(invalid.Message);
        }
        catch (BinlogException invalid)
        {
            throw WithoutCause($"Its TLS options do not fit together. {invalid.Detail}");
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

    private static string? OrNull(string value) => value is "" ? null : value;

    private static MySqlConnectionStringBuilder OptionsOf(string connectionString, out string fingerprints)
    {
        MySqlConnectionStringBuilder options;
        try
        {
            var all = new DbConnectionStringBuilder { ConnectionString = connectionString };
            fingerprints = all.TryGetValue(FingerprintsOption, out object? value) ? $"{value}" : "";
            options = new MySqlConnectionStringBuilder(
                all.Remove(FingerprintsOption) ? all.ConnectionString : connectionString);
        }
        catch (Exception invalid) when (invalid is ArgumentException or FormatException or InvalidOperationException
            or OverflowException)
        {
            // The message quotes the option, which may be part of a password whose semicolon was not quoted.
            throw new FormatException(
                "MySqlConnector refuses it. Check the names and values of its options, and put a value that contains "
                + "a semicolon in quotes.",
                invalid);
        }

        // After a missing semicolon, such a value has the password, which would reach etcd or a log.
        string[] shown =
            [options.Server, options.UserID, options.Database, options.SslCa, options.SslCert, options.SslKey];
        return shown.Any(value => value.Contains('=', StringComparison.Ordinal))
            ? throw new FormatException("A value contains an equals sign. Add the missing semicolon.")
            : options;
    }

    private static ImmutableArray<(string Host, int Port)> HostsOf(MySqlConnectionStringBuilder options)
    {
        string servers = OrNull(options.Server) ?? "localhost";
        if (options.ConnectionProtocol is not MySqlConnectionProtocol.Sockets || servers is ['/' or '.', ..])
        {
            throw new FormatException("Unix sockets and named pipes are not supported. Connect over TCP.");
        }

        if (options.Port is 0 or > ushort.MaxValue)
        {
            throw new FormatException("Port must be a number from 1 to 65535.");
        }

        int port = (int)options.Port;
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

    private static ValueConventions ConventionsOf(MySqlConnectionStringBuilder options)
    {
        GuidFormat guids = Enum.Parse<GuidFormat>($"{options.GuidFormat}");
        if (options.OldGuids)
        {
            guids = guids is GuidFormat.Default
                ? GuidFormat.LittleEndianBinary16
                : throw new FormatException("OldGuids cannot be combined with GuidFormat.");
        }

        return new(guids, (DateTimeKind)options.DateTimeKind, options.ConvertZeroDateTime);
    }

    /// <summary>Translates the driver's options for <see cref="TlsPolicy"/>.</summary>
    private static BinlogTlsOptions? TlsOf(MySqlConnectionStringBuilder options, string fingerprints, bool isLoopback)
    {
        bool isVerified = options.SslMode is MySqlSslMode.VerifyCA or MySqlSslMode.VerifyFull;
        bool isOff = options.SslMode is MySqlSslMode.None;
        if (fingerprints is not "" && (isVerified || isOff || !TlsPolicy.AreFingerprints(fingerprints)))
        {
            throw new FormatException(
                $"Each of {FingerprintsOption} must be sha256: and 64 hexadecimal digits, and SslMode must be Required "
                + "or left out.");
        }

        if (isOff)
        {
            return TlsPolicy.Read(TlsPolicy.Off, new BinlogTlsOptions());
        }

        RequireSupportedTls(options);
        BinlogTlsOptions client =
            Load("CertificateFile", options.CertificateFile, path => ReadPkcs12(path, options.CertificatePassword))
            ?? new BinlogTlsOptions { CertificateFile = OrNull(options.SslCert), KeyFile = OrNull(options.SslKey) };
        BinlogTlsOptions certificates = client with { CaFile = OrNull(options.SslCa) };

        // The driver's default, Preferred, accepts any server. Beyond loopback, it counts only if it is written.
        bool isDefault = !options.ContainsKey(nameof(options.SslMode)) && !isLoopback;
        if (fingerprints is not "" || isDefault)
        {
            return TlsPolicy.Read(fingerprints, certificates);
        }

        // Unlike tls: verify-ca, the driver's VerifyCA may rely on the system's CAs.
        return certificates with
        {
            IsOptional = options.SslMode is MySqlSslMode.Preferred,
            Verification = options.SslMode switch
            {
                MySqlSslMode.VerifyFull => TlsVerification.Identity,
                MySqlSslMode.VerifyCA => TlsVerification.Authority,
                _ => TlsVerification.None,
            },
        };
    }

    private static void RequireSupportedTls(MySqlConnectionStringBuilder options)
    {
        if (options.CertificateStoreLocation is not MySqlCertificateStoreLocation.None)
        {
            throw new FormatException("Certificate stores are not supported. Use CertificateFile, or SslCert.");
        }

        if (options.TlsVersion is not "" || options.TlsCipherSuites is not "")
        {
            throw new FormatException(
                "TlsVersion and TlsCipherSuites are not supported. Remove them to use the system's defaults.");
        }

        if ((options.SslCert is "") != (options.SslKey is ""))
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

    private static T? Load<T>(string name, string path, Func<string, T> read)
        where T : class
    {
        try
        {
            return path is "" ? null : read(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            // The message of an I/O error has the path, which ends with the next option if a semicolon is missing.
            string reason = failure is CryptographicException ? failure.Message : "Check its path and permissions.";
            throw new FormatException($"{name} cannot be read. {reason}", failure);
        }
    }
}
