using System.Net;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Who may read and who may change, as far as the host's policies leave that open.</summary>
internal static class Access
{
    private static readonly ImmutableArray<string> ProxyHeaders =
        ["Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Original-For", "X-Real-IP"];

    /// <summary>Two lines of code must not publish a cluster's keys: until the application says who may see them, only
    /// its own machine does.</summary>
    public static ValueTask<object?> RefuseStrangersAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        HttpContext http = context.HttpContext;
        EndpointMetadataCollection said = http.GetEndpoint()?.Metadata ?? EndpointMetadataCollection.Empty;
        bool isDecided = said.Any(one => one is IAuthorizeData or IAllowAnonymous or AuthorizationPolicy)
            || http.RequestServices.GetService<IOptions<AuthorizationOptions>>()?.Value.FallbackPolicy is not null;
        return isDecided || IsLocal(http)
            ? next(context)
            : new(Answers.Problem("AO-API-9502", status: StatusCodes.Status403Forbidden));
    }

    /// <summary>Whether a proxy says that it has passed the request on.</summary>
    public static bool IsProxied(HttpRequest request) => ProxyHeaders.Any(request.Headers.ContainsKey);

    /// <summary>Whether the caller may send commands. The page offers them only then.</summary>
    public static async Task<bool> MayChangeAsync(HttpContext http, WebOptions options) =>
        options.AllowCommands && (options.CommandPolicy is not { } policy
            || (await http.RequestServices.GetRequiredService<IAuthorizationService>()
                .AuthorizeAsync(http.User, http, policy)).Succeeded);

    /// <summary>Why a command is refused; null if it is not.</summary>
    /// <param name="http">The request.</param>
    /// <param name="options">What is allowed.</param>
    /// <param name="isForOwnMember">Whether it is one of the commands that <c>ao</c> sends to a member.</param>
    public static async Task<IResult?> RefuseChangeAsync(
        HttpContext http, WebOptions options, bool isForOwnMember)
    {
        bool isOfPage = http.Request.Headers.Origin.Count > 0;
        return !IsSameOrigin(http.Request) || (isOfPage && options.IsMemberOnly)
            ? Answers.Problem("AO-CLI-9203", status: StatusCodes.Status403Forbidden)
            : (isForOwnMember && options.ObeysPrograms && !isOfPage) || await MayChangeAsync(http, options) ? null
            : options.AllowCommands ? Answers.Problem("AO-API-9511", status: StatusCodes.Status403Forbidden)
            : Answers.Problem("AO-API-9501", status: StatusCodes.Status403Forbidden);
    }

    // Browsers send Sec-Fetch-Site to HTTPS and to localhost, and it survives a proxy that rewrites Host.
    private static bool IsSameOrigin(HttpRequest request) =>
        ($"{request.Headers["Sec-Fetch-Site"]}", $"{request.Headers.Origin}") switch
        {
            ("", "") => true,
            ("", var origin) => Uri.TryCreate(origin, UriKind.Absolute, out Uri? page)
                && page.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase),
            (var site, _) => site is "same-origin",
        };

    // A public name can be pointed at 127.0.0.1, and its page would then be of the same origin (DNS rebinding).
    private static bool IsLocal(HttpContext http)
    {
        string host = http.Request.Host.Host.TrimEnd('.');
        return IsLoopback(http.Connection.RemoteIpAddress)
            && !IsProxied(http.Request)
            && (host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
                || host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
                || (IPAddress.TryParse(host, out IPAddress? address) && IsLoopback(address)));

        // A test server and a Unix socket have no address.
        static bool IsLoopback(IPAddress? address) => address is null
            || IPAddress.IsLoopback(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address);
    }
}
