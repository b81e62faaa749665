using System.CommandLine;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.EtcdServer.Http;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary>The options by which <c>ao node</c> and <c>ao dashboard</c> secure their web servers.</summary>
internal sealed class WebOptions
{
    private readonly Option<string?> _certificate = new("--cert-file")
    {
        Description = "Serves HTTPS with the certificate in this PEM file; a renewed file needs no restart.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _key = new("--key-file")
    {
        Description = "PEM file with the private key for --cert-file.",
        HelpName = "FILE",
    };

    public Option[] All => [_certificate, _key];

    /// <exception cref="FormatException">Only one of the two files is named.</exception>
    public WebSecurity Read(Call call) => WebSecurity.Of(call.Settings) with
    {
        Tls = (call.Arguments.GetValue(_certificate), call.Arguments.GetValue(_key)) switch
        {
            (null, null) => null,
            ({ } certificate, { } key) => new ServerTlsFiles(certificate, key),
            _ => throw new FormatException("--cert-file and --key-file must be used together."),
        },
    };
}
