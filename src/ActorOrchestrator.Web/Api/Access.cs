using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>Which of the <see cref="Callers"/> may change something.</summary>
internal static class Access
{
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
}
