using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Output;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Where settings are said: an option, else the environment, else the profile. Pure.</summary>
/// <param name="Option">What was typed for a name such as <c>endpoints</c>; null if nothing was.</param>
/// <param name="Variable">The environment: <c>endpoints</c> is AO_ENDPOINTS there.</param>
/// <param name="Profile">Lines such as <c>endpoints = http://db1:2379</c>.</param>
/// <param name="DevEndpoints">What <c>ao dev</c> has left in this folder; null if it has not.</param>
internal sealed record SettingSources(
    Func<string, string?> Option, Func<string, string?> Variable, string Profile, string? DevEndpoints)
{
    private static readonly ImmutableArray<string> Names =
    [
        "endpoints", "root", "output", "timeout", "user", "password", "cacert", "cert", "key", "secret-key-file",
        "insecure",
    ];

    // Of the sample that ao dev and ao node run.
    public const string DefaultRoot = "/dm/default/";

    /// <summary>What a relative path of the secret begins at.</summary>
    public string Folder { get; init; } = ".";

    /// <summary>Is told if the secret's file becomes unusable while a command runs.</summary>
    public ILogger? SecretLog { get; init; }

    /// <summary>Is asked only if nothing names the endpoints.</summary>
    public Func<EtcdEndpoint> DefaultEndpoint { get; init; } = () => DefaultStore.Find(profile: null);

    /// <summary>Reads them all.</summary>
    /// <exception cref="CliException">A value is not usable; the message says which one, and where it was
    /// said.</exception>
    public Settings Read(bool yes, bool dryRun)
    {
        (string Text, string From) endpoints = Find("endpoints")
            ?? (DevEndpoints is { } dev ? (dev, $"{DevFolder.Name}/, left by ao dev")
                : ($"{DefaultEndpoint()}", "the default"));
        (string? user, string? password) = Credentials(Find("user")?.Text, Find("password")?.Text);
        return new Settings
        {
            Endpoints = Parse("endpoints", endpoints, EtcdAddress.Parse),
            EndpointsFrom = endpoints.From,
            Root = Parse("root", Find("root") ?? (DefaultRoot, "the default"), ParseRoot),
            AreEndpointsGiven = Find("endpoints") is not null,
            IsRootGiven = Find("root") is not null,
            Output = Find("output") is { } output ? Parse("output", output, ParseFormat) : OutputFormat.Table,
            Timeout = Find("timeout") is { } timeout ? Parse("timeout", timeout, ParseTimeout) : Limits.Timeout,
            IsTimeoutGiven = Find("timeout") is not null,
            Yes = yes,
            DryRun = dryRun,
            User = user,
            Password = password,
            CaFile = Find("cacert")?.Text,
            CertificateFile = Find("cert")?.Text,
            KeyFile = Find("key")?.Text,
            Secret = ClusterSecret.Find(
                Find("secret-key-file") is { } file ? Path.Combine(Folder, file.Text) : null, SecretLog),
            Insecure = Find("insecure") is { } insecure && Parse("insecure", insecure, bool.Parse),
        };
    }

    /// <summary>How errors are written when the settings themselves are wrong.</summary>
    public OutputFormat OutputOrTable() => Find("output") is ({ } text, _)
        && Enum.TryParse(text, ignoreCase: true, out OutputFormat format) ? format : OutputFormat.Table;

    /// <summary>Lines of the profile that say nothing, each in a sentence. Values are not shown: one may be a
    /// password.</summary>
    public IEnumerable<string> ProfileFaults()
    {
        foreach ((int i, string line) in Profile.Split('\n').Index())
        {
            string name = line.Split('=')[0].Trim();
            if (name is "" or ['#', ..] || (line.Contains('=') && Names.Contains(name, StringComparer.Ordinal)))
            {
                continue;
            }

            string question = Suggestions.Question(name.Split(' ')[0], Names);
            yield return line.Contains('=')
                ? $"Line {i + 1} of the profile is ignored: {name} is not a setting.{question}"
                : $"Line {i + 1} of the profile is ignored: it has no '='.{question}";
        }
    }

    private (string Text, string From)? Find(string name)
    {
        string variable = $"AO_{name.ToUpperInvariant().Replace('-', '_')}";
        return Option(name) is { } typed ? (typed, $"--{name}")
            : Variable(variable) is { Length: > 0 } set ? (set, variable)
            : Line(name) is { } line ? (line, "the profile")
            : null;
    }

    private string? Line(string name) => Profile.Split('\n')
        .Where(line => !line.TrimStart().StartsWith('#'))
        .Select(line => line.Split('=', 2, StringSplitOptions.TrimEntries))
        .Where(parts => parts is [var key, _] && key.Equals(name, StringComparison.Ordinal))
        .Select(parts => parts[1])
        .LastOrDefault();

    private static T Parse<T>(string name, (string Text, string From) said, Func<string, T> parse)
    {
        try
        {
            return parse(said.Text);
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9004", $"{name} is invalid (from {said.From}): {wrong.Message}");
        }
    }

    private static OutputFormat ParseFormat(string text) =>
        Enum.TryParse(text, ignoreCase: true, out OutputFormat format) && Enum.IsDefined(format)
            ? format
            : throw new FormatException(
                $"'{text}' is not one of table, json, yaml, plain."
                + Suggestions.Question(text, ["table", "json", "yaml", "plain"]));

    private static KeyPrefix ParseRoot(string text)
    {
        try
        {
            return KeyPrefix.Of(text);
        }
        catch (ArgumentException wrong)
        {
            throw new FormatException(
                $"'{text}' is not a prefix. It must begin with a slash and have no empty part, such as /dm/default/.",
                wrong);
        }
    }

    private static TimeSpan ParseTimeout(string text) => Durations.Parse(text) is var timeout && timeout > TimeSpan.Zero
        ? timeout
        : throw new FormatException("It must be greater than zero.");

    /// <summary>As etcdctl: <c>name:password</c>, or the password by itself.</summary>
    private static (string? User, string? Password) Credentials(string? user, string? password) =>
        password is null && user?.Split(':', 2) is [var name, var secret] ? (name, secret) : (user, password);
}
