using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Serving;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>The options that every verb has. All but the last two can also be said in the environment (AO_ENDPOINTS)
/// and in the profile (<c>endpoints = …</c>).</summary>
internal sealed class GlobalOptions
{
    private readonly ImmutableArray<Option<string>> _settings =
    [
        Setting("--endpoints", "The etcd endpoints, such as http://db1:2379,http://db2:2379.", "URL,…"),
        Setting("--root", "The cluster's key prefix; /dm/default/ by default.", "PREFIX"),
        Setting("--output", "Output format: table, json, yaml, plain.", "FORMAT", "-o"),
        Setting("--timeout", "Timeout for each request and for --wait; 5s by default.", "TIME", "--command-timeout"),
        Setting("--user", "The etcd user name, or user:password.", "NAME"),
        Setting("--password", "The etcd password; set AO_PASSWORD instead to keep it out of the process list.", "TEXT"),
        Setting("--cacert", "PEM file with the trusted CA certificates.", "FILE"),
        Setting("--cert", "PEM file with the client certificate.", "FILE"),
        Setting("--key", "PEM file with the client certificate's key.", "FILE"),
        Setting("--secret-key-file", "The file with the cluster secret; ~/.config/ao/secret.key by default.", "FILE"),
    ];

    private readonly Option<bool> _insecure = new("--insecure")
    {
        Description = "Allows plaintext beyond loopback for the HTTP API, its token and etcd's password.",
        Recursive = true,
    };

    private readonly Option<bool> _yes = new("--yes", "-y")
    {
        Description = "Answers yes to all prompts.",
        Recursive = true,
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Shows what would change without changing anything.",
        Recursive = true,
    };

    /// <summary>All of them, for the root.</summary>
    public IEnumerable<Option> All => [.. _settings, _insecure, _yes, _dryRun];

    /// <summary>Reads them, wherever they were said.</summary>
    /// <exception cref="CliException">One is not usable.</exception>
    public Settings Read(ParseResult parsed, Shell shell) =>
        Sources(parsed, shell).Read(parsed.GetValue(_yes), parsed.GetValue(_dryRun));

    /// <summary>Where they are said.</summary>
    public SettingSources Sources(ParseResult parsed, Shell shell) => new(
        name => Typed(parsed, name), shell.Variable, Profile(shell), DevFolder.ReadEndpoints(shell.Folder))
    {
        Folder = shell.Folder,
        SecretLog = new LineLog(new LogSetting(), shell),
        DefaultEndpoint = () => DefaultStore.Find(ProfilePath(shell)),
    };

    /// <returns>Null if the user has no home folder.</returns>
    public static string? ProfilePath(Shell shell)
    {
        string? home = shell.Variable("HOME") ?? shell.Variable("USERPROFILE");
        string? folder = shell.Variable("XDG_CONFIG_HOME") ?? (home is null ? null : Path.Combine(home, ".config"));
        return folder is null ? null : Path.Combine(folder, "ao", "config");
    }

    private string? Typed(ParseResult parsed, string name)
    {
        if (name is "insecure")
        {
            return parsed.GetResult(_insecure) is { Implicit: false } ? $"{parsed.GetValue(_insecure)}" : null;
        }

        return parsed.GetResult(Find(name)) is { Implicit: false, Tokens: [var last, ..] } ? last.Value : null;
    }

    private Option<string> Find(string name) => _settings.First(option => option.Name.AsSpan(2).SequenceEqual(name));

    private static string Profile(Shell shell) =>
        ProfilePath(shell) is { } file && File.Exists(file) ? File.ReadAllText(file) : "";

    private static Option<string> Setting(string name, string what, string value, params string[] aliases) =>
        new(name, aliases) { Description = what, HelpName = value, Recursive = true };
}
