using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using ActorOrchestrator.Dashboard.Reading;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Shows the token of its cluster to a member that asks for it, and then to all of that cluster.</summary>
/// <param name="token">Null for none.</param>
internal sealed class TokenHandler(ApiToken? token) : DelegatingHandler
{
    private readonly ConcurrentDictionary<string, string> _shown = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        string root = request.Options.TryGetValue(MemberClient.RootOfRequest, out string? named) ? named : "";
        string? shown = _shown.GetValueOrDefault(root);
        request.Headers.Authorization = shown is null ? null : new AuthenticationHeaderValue("Bearer", shown);
        HttpResponseMessage response = await base.SendAsync(request, cancellationToken);
        if (response.StatusCode is not HttpStatusCode.Unauthorized || token is null)
        {
            return response;
        }

        using HttpResponseMessage refused = response;
        shown = await (root is "" ? token : token.Below(KeyPrefix.Of(root))).ReadAsync(cancellationToken);
        _shown[root] = shown;
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", shown);
        return await base.SendAsync(request, cancellationToken);
    }
}
