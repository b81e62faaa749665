using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>The options of a MySqlConnector connection string, each under its main name. Pure.</summary>
/// <remarks>It throws <see cref="FormatException"/>, whose message quotes neither a value nor an unknown name: both
/// may be part of a password whose semicolon was not quoted.</remarks>
internal sealed class ConnectionOptions
{
    private const string QuotingAdvice = "Put a value that contains a semicolon in quotes.";

    /// <summary>Each with its synonyms.</summary>
    private static readonly ImmutableArray<string> Relevant =
    [
        "Server Host DataSource Address Addr NetworkAddress", "Port", "User UserId Username Uid", "Password Pwd",
        "Database InitialCatalog", "Protocol ConnectionProtocol", "SslMode", "SslCa CaCertificateFile", "SslCert",
        "SslKey", "CertificateFile", "CertificatePassword", "CertificateStoreLocation", "CertificateThumbprint",
        "TlsVersion", "TlsCipherSuites", "AllowPublicKeyRetrieval", "ServerRsaPublicKeyFile", "GuidFormat", "OldGuids",
        "DateTimeKind", "ConvertZeroDateTime",
    ];

    /// <summary>Options of pools, commands and timeouts. Any other name is an error, since a misspelled SslMode would
    /// otherwise turn verification off.</summary>
    private static readonly ImmutableArray<string> Ignored =
    [
        "AllowLoadLocalInfile", "AllowUserVariables", "AllowZeroDateTime", "ApplicationName", "AutoEnlist",
        "CancellationTimeout", "CharacterSet CharSet", "ConnectionIdlePingTime", "ConnectionIdleTimeout",
        "ConnectionLifetime", "ConnectionReset", "ConnectionTimeout ConnectTimeout",
        "DefaultCommandTimeout CommandTimeout", "DeferConnectionReset", "DnsCheckInterval", "ForceSynchronous",
        "IgnoreCommandTransaction", "IgnorePrepare", "InteractiveSession Interactive", "Keepalive", "LoadBalance",
        "MaximumPoolSize MaxPoolSize", "MinimumPoolSize MinPoolSize", "NoBackslashEscapes", "PersistSecurityInfo",
        "Pipelining", "PipeName Pipe", "Pooling", "ServerRedirectionMode", "ServerSpn",
        "SkipCertificateRevocationCheck", "TreatTinyAsBoolean", "UseAffectedRows", "UseCompression Compress",
        "UseXaTransactions",
    ];

    private static readonly ImmutableDictionary<string, string> MainNames = Relevant.Concat(Ignored)
        .Select(option => option.Split(' '))
        .SelectMany(names => names.Select(name => KeyValuePair.Create(Names.Normalize(name), names[0])))
        .ToImmutableDictionary(StringComparer.Ordinal);

    private readonly Dictionary<string, string?> _values = new(StringComparer.Ordinal);

    public ConnectionOptions(string connectionString)
    {
        foreach ((int at, (string name, string? value)) in Splitter.Split(connectionString).Index())
        {
            if (!MainNames.TryGetValue(Names.Normalize(name), out string? mainName))
            {
                string? meant = Spelling.Nearest(Names.Normalize(name), MainNames.Keys.Order(StringComparer.Ordinal));
                string advice = meant is null ? QuotingAdvice : $"Did you mean {MainNames[meant]}?";
                throw new FormatException($"Option number {at + 1} is unknown. {advice}");
            }

            if (mainName is not ("Password" or "CertificatePassword") && ContainsOption(value ?? ""))
            {
                throw new FormatException($"Option number {at + 1} contains another one. Add the missing semicolon.");
            }

            _values[mainName] = value is "" ? null : value;
        }
    }

    /// <summary>Null if it is missing or empty.</summary>
    public string? this[string name] => _values.GetValueOrDefault(name);

    /// <param name="name">Of the option.</param>
    /// <param name="choices">The first is the default.</param>
    public string Choice(string name, params string[] choices) =>
        Array.Find(choices, choice => choice.Equals(this[name] ?? choices[0], StringComparison.OrdinalIgnoreCase))
        ?? throw new FormatException($"{name} must be one of: {string.Join(", ", choices)}.");

    public T Choice<T>(string name)
        where T : struct, Enum => Enum.Parse<T>(Choice(name, Enum.GetNames<T>()));

    public bool Flag(string name) => Choice(name, "False", "True", "No", "Yes") is "True" or "Yes";

    /// <summary>After a missing semicolon, a user or a database has the password, which would reach etcd.</summary>
    private static bool ContainsOption(string value) => value.Split('=')[..^1].Select(Names.Normalize).Any(before =>
        MainNames.Keys.Any(name => before.TrimEnd().EndsWith(name, StringComparison.Ordinal)));

    /// <summary>The parser of ADO.NET. It keeps the order of the options, because the last synonym wins.</summary>
    private sealed class Splitter : DbConnectionStringBuilder
    {
        private readonly List<(string Name, string? Value)> _options = [];

        [AllowNull]
        public override object this[string keyword]
        {
            set => _options.Add((keyword, (string?)value));
        }

        public static List<(string Name, string? Value)> Split(string connectionString)
        {
            try
            {
                return new Splitter { ConnectionString = connectionString }._options;
            }
            catch (ArgumentException failure)
            {
                throw new FormatException($"It must have the form Server=db;User=app. {QuotingAdvice}", failure);
            }
        }

        /// <summary>The parser calls this for an empty value.</summary>
        public override bool Remove(string keyword)
        {
            this[keyword] = null;
            return true;
        }
    }
}
