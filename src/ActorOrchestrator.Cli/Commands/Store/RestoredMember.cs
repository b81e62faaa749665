using System.CommandLine;
using ActorOrchestrator.Cli.Serving;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>Which member of which new cluster a snapshot becomes, said as etcdutl does.</summary>
internal sealed class RestoredMember
{
    private readonly Option<string?> _name = Text("--name", "The name of this member.", "NAME");
    private readonly Option<string?> _cluster =
        Text("--initial-cluster", "All members of the new cluster; restore the same file on each.", "NAME=URL,…");

    private readonly Option<string?> _urls =
        Text("--initial-advertise-peer-urls", "The URLs that the other members use to reach this member.", "URL,…");

    private readonly Option<string?> _token =
        Text("--initial-cluster-token", "The token from which the new cluster and member ids are derived.", "TEXT");

    /// <summary>Adds its options to a verb.</summary>
    public RestoredMember(Command verb) => Array.ForEach(All, verb.Add);

    private Option<string?>[] All => [_name, _cluster, _urls, _token];

    /// <summary>The flags as they were typed, each behind a blank: <c>ao etcd</c> takes the same.</summary>
    public string Typed(ParseResult arguments) => string.Concat(
        All.Select(option => arguments.GetValue(option) is { } value ? $" {option.Name} {value}" : ""));

    /// <summary>What was said, without the data folder.</summary>
    /// <exception cref="CliException">It is invalid, or the member is not in the cluster.</exception>
    public EtcdServerOptions Read(ParseResult arguments)
    {
        var options = new EtcdServerOptions { InitialClusterToken = arguments.GetValue(_token) };
        options.Name = arguments.GetValue(_name) is { Length: > 0 } name ? name : options.Name;
        ImmutableArray<(string Name, string Url)> cluster = Parse(arguments, _cluster, FlagValues.Members);
        ImmutableArray<string> typed = Parse(arguments, _urls, FlagValues.Urls);
        ImmutableArray<string> listed =
            [.. cluster.Where(one => one.Name.Equals(options.Name, StringComparison.Ordinal)).Select(one => one.Url)];
        if (!cluster.IsEmpty && listed.IsEmpty)
        {
            throw CliException.Usage(
                "AO-CLI-9003", $"--initial-cluster has no member {options.Name}.",
                $"Name this member, for example with --name {cluster[0].Name}.");
        }

        if (!listed.IsEmpty && !typed.IsEmpty && !listed.ToHashSet(StringComparer.Ordinal).SetEquals(typed))
        {
            throw CliException.Usage(
                "AO-CLI-9003", $"--initial-cluster and {_urls.Name} have different URLs for {options.Name}.",
                $"Use {_urls.Name} {string.Join(',', listed)}, or omit the option.");
        }

        if ((listed.IsEmpty ? typed : listed) is { IsEmpty: false } urls)
        {
            options.InitialAdvertisePeerUrls.Clear();
            urls.ToList().ForEach(options.InitialAdvertisePeerUrls.Add);
        }

        cluster.ToList().ForEach(one => options.InitialCluster.Add($"{one.Name}={one.Url}"));
        return options;
    }

    private static ImmutableArray<T> Parse<T>(
        ParseResult arguments, Option<string?> option, Func<string, ImmutableArray<T>> parse)
    {
        string? text = arguments.GetValue(option);
        try
        {
            return text is null ? [] : parse(text);
        }
        catch (FormatException wrong)
        {
            throw CliException.Usage("AO-CLI-9003", $"{option.Name}={text} is invalid. {wrong.Message}");
        }
    }

    private static Option<string?> Text(string name, string what, string value) =>
        new(name) { Description = what, HelpName = value };
}
