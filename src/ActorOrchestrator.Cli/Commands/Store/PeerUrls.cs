using System.CommandLine;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>Where members of etcd reach one of them, said as etcdctl does: <c>--peer-urls</c>.</summary>
internal sealed class PeerUrls
{
    private readonly Option<string> _urls = new("--peer-urls")
    {
        Description = "The URLs that the other etcd members use to reach this member.",
        HelpName = "URL,…",
        Required = true,
    };

    /// <summary>Adds it to a verb.</summary>
    public PeerUrls(Command verb) => verb.Add(_urls);

    /// <summary>What was said. etcd judges it.</summary>
    public string[] Read(ParseResult arguments) =>
        arguments.GetRequiredValue(_urls).Split(',', StringSplitOptions.TrimEntries);
}
