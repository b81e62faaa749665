using System.CommandLine;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Member;

/// <summary><c>ao member token</c>: for browsers, and for programs that call members without <c>ao</c>.</summary>
internal sealed class MemberToken : Verb
{
    private readonly Option<string?> _link =
        Value<string?>("--link", "Prints a link that signs in to the dashboard at this URL instead.", "URL");

    public MemberToken()
        : base("token", "Shows the bearer token of the HTTP API and the dashboard.", "ao member token -o plain") =>
        Add(_link);

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        SecretRing secret = call.ReadSecret();
        if (call.Arguments.GetValue(_link) is not { } url)
        {
            return Task.FromResult(call.Print(Report.One(("token", secret.Token))));
        }

        if (!Uri.TryCreate(url, UriKind.Absolute, out Uri? page) || page.Scheme is not ("http" or "https"))
        {
            throw CliException.Usage(
                "AO-CLI-9003", "--link needs the URL of a dashboard.", "For example `--link https://shop.example/ao`.");
        }

        string link = WebHosts.SignInLink(page.GetLeftPart(UriPartial.Path), secret);
        return Task.FromResult(call.Print(Report.One(("link", link))));
    }
}
