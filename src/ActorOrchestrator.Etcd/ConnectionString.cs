using System.Data.Common;

namespace ActorOrchestrator.Etcd;

/// <summary>Reads endpoints, a login and TLS files from one text. Pure. No message repeats a password.</summary>
internal static class ConnectionString
{
    private const string Example = "Endpoints=https://db1:2379,https://db2:2379;User=shop;Password=…;CaFile=ca.crt";

    private static readonly ImmutableSortedDictionary<string, Action<EtcdClientOptions, string>> Settings =
        new Dictionary<string, Action<EtcdClientOptions, string>>(StringComparer.Ordinal)
        {
            ["Endpoints"] = SetEndpoints,
            ["User"] = (options, value) => options.User = value,
            ["Password"] = (options, value) => options.Password = value,
            ["Insecure"] = (options, value) => options.Insecure = bool.TryParse(value, out bool isSet)
                ? isSet
                : throw Invalid("has an Insecure that is neither true nor false"),
            ["CaFile"] = (options, value) => options.Tls.CaFile = value,
            ["CertificateFile"] = (options, value) => options.Tls.CertificateFile = value,
            ["KeyFile"] = (options, value) => options.Tls.KeyFile = value,
            ["ServerName"] = (options, value) => options.Tls.ServerName = value,
        }.ToImmutableSortedDictionary(StringComparer.OrdinalIgnoreCase);

    /// <param name="text">A list of endpoints, or settings with semicolons between them.</param>
    /// <exception cref="FormatException">It is neither.</exception>
    public static EtcdClientOptions Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var options = new EtcdClientOptions();
        if (text.AsSpan().IndexOfAny('=', ';') < 0)
        {
            SetEndpoints(options, text);
            return options;
        }

        // An unknown name may be the rest of a password whose semicolon is not quoted.
        foreach ((int at, (string name, string value)) in Split(text).Index())
        {
            Action<EtcdClientOptions, string> set = Settings.GetValueOrDefault(name) ?? throw Invalid(
                $"has an unknown name in setting {at + 1}. Allowed: {string.Join(", ", Settings.Keys)}");
            if (set != Settings["Password"] && ContainsSetting(value))
            {
                throw Invalid($"has another setting inside setting {at + 1}. Separate settings with semicolons");
            }

            set(options, value);
        }

        if (options.Endpoints.Count == 0)
        {
            throw Invalid("has no Endpoints");
        }

        // Otherwise the login would travel in plaintext although its author has asked for TLS.
        bool wantsTls = (options.Tls.CaFile ?? options.Tls.CertificateFile ?? options.Tls.ServerName) is not null;
        return wantsTls && options.Endpoints.FirstOrDefault(endpoint => !endpoint.Tls) is { } plain
            ? throw Invalid($"has TLS settings, but the endpoint {plain} is not https")
            : options;
    }

    /// <summary>After a missing semicolon, a user or a path has the password, and later errors would quote it.
    /// </summary>
    private static bool ContainsSetting(string value) => value.Split('=')[..^1].Any(before =>
        Settings.Keys.Any(name => before.TrimEnd().EndsWith(name, StringComparison.OrdinalIgnoreCase)));

    private static IEnumerable<(string Name, string Value)> Split(string text)
    {
        bool beginsWithEndpoints = !text.Split(';')[0].Contains('=', StringComparison.Ordinal);
        var parts = new DbConnectionStringBuilder();
        try
        {
            parts.ConnectionString = beginsWithEndpoints ? $"Endpoints={text}" : text;
        }
        catch (ArgumentException)
        {
            throw Invalid("is not a list of Name=value pairs. Put a value that has a semicolon in quotes");
        }

        return parts.Keys.Cast<string>().Select(name => (name, (string)parts[name]));
    }

    private static void SetEndpoints(EtcdClientOptions options, string text)
    {
        // A comma in place of a semicolon would put the next setting, perhaps the password, into a message.
        if (text.Contains('=', StringComparison.Ordinal))
        {
            throw Invalid("has a setting inside its Endpoints. Separate settings with semicolons");
        }

        foreach (EtcdEndpoint endpoint in EtcdAddress.Parse(text).Endpoints)
        {
            options.Endpoints.Add(endpoint);
        }
    }

    private static FormatException Invalid(string why) =>
        new($"The etcd connection string {why}. For example: {Example}");
}
