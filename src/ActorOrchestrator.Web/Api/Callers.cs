using System.Net;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Who may read: who shows the cluster's token, or meets the dashboard's <see cref="OwnPolicy"/>.
/// </summary>
/// <remarks>An address is no identity, since a proxy or another user calls from loopback too. Only in Development is it
/// taken for one.</remarks>
/// <param name="secret">The token is derived from it.</param>
internal sealed class Callers(ClusterSecret secret)
{
    public const string RefusalCode = "AO-API-9502";

    private const string Scheme = "Bearer";

    private static readonly ImmutableArray<string> ProxyHeaders =
        ["Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Original-For", "X-Real-IP"];

    public ClusterSecret Secret => secret;

    public static Callers Of(HttpContext http) => http.RequestServices.GetRequiredService<Callers>();

    public static async ValueTask<object?> RefuseStrangersAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        HttpContext http = context.HttpContext;
        bool hasNoData = http.GetEndpoint()?.Metadata.GetMetadata<PageRoutes.HasNoData>() is not null;
        if (hasNoData || await Of(http).KnowsAsync(http))
        {
            return await next(context);
        }

        http.Response.Headers.WWWAuthenticate = Scheme;
        return Answers.Problem(RefusalCode, status: StatusCodes.Status401Unauthorized);
    }

    /// <summary>Whether the caller of a request may read.</summary>
    public async Task<bool> KnowsAsync(HttpContext http) =>
        await OwnPolicy.AdmitsAsync(http) || HasToken(http.Request) || IsDeveloper(http);

    /// <summary>Whether a request that was let in may continue: its token has not been replaced, and the host's
    /// sign-in has not expired.</summary>
    public async Task<bool> StillKnowsAsync(HttpContext http, DateTimeOffset now)
    {
        AuthenticateResult? signIn = http.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult;
        bool hasExpired = signIn?.Properties?.ExpiresUtc <= now;
        return !hasExpired && await KnowsAsync(http);
    }

    // A public name can be pointed at 127.0.0.1, and its page would then be of the same origin (DNS rebinding).
    private static bool IsDeveloper(HttpContext http)
    {
        string host = http.Request.Host.Host.TrimEnd('.');
        IPAddress? caller = http.Connection.RemoteIpAddress; // A test server and a Unix socket have none.
        return http.RequestServices.GetService<IHostEnvironment>()?.IsDevelopment() is true
            && (caller is null || IPAddress.IsLoopback(caller.IsIPv4MappedToIPv6 ? caller.MapToIPv4() : caller))
            && !ProxyHeaders.Any(http.Request.Headers.ContainsKey)
            && (LoopbackHosts.Contains(host) || host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase));
    }

    private bool HasToken(HttpRequest request) =>
        $"{request.Headers.Authorization}".Split(' ', 2, StringSplitOptions.TrimEntries) is [var scheme, var token]
        && scheme.Equals(Scheme, StringComparison.OrdinalIgnoreCase) && secret.Read().IsToken(token);
}
