using System.Net;
using System.Net.Http.Headers;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Shows the token of the cluster to a member that asks for it, and then to all.</summary>
/// <param name="token">Null for none.</param>
internal sealed class TokenHandler(ApiToken? token) : DelegatingHandler
{
    private volatile string? _shown;

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        string? shown = _shown;
        request.Headers.Authorization = shown is null ? null : new AuthenticationHeaderValue("Bearer", shown);
        HttpResponseMessage response = await base.SendAsync(request, cancellationToken);
        if (response.StatusCode is not HttpStatusCode.Unauthorized || token is null)
        {
            return response;
        }

        using HttpResponseMessage refused = response;
        _shown = await token.ReadAsync(cancellationToken);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", _shown);
        return await base.SendAsync(request, cancellationToken);
    }
}
