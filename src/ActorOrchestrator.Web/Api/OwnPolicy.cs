using System.Security.Claims;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The authorization that the host has chosen for the dashboard itself. Only that replaces the token.
/// </summary>
/// <remarks>A default policy, a fallback policy and the rules of an enclosing route group were written for the
/// application's users, and those may be anyone who has signed up.</remarks>
internal static class OwnPolicy
{
    /// <summary>Call it on the dashboard's group before the host gets that. Metadata is ordered from the outermost
    /// group inwards, so whatever precedes this mark is inherited.</summary>
    public static void MarkStart(RouteGroupBuilder dashboard) => dashboard.WithMetadata(new Start());

    /// <summary>Whether the caller of a request needs no token.</summary>
    public static async Task<bool> AdmitsAsync(HttpContext http)
    {
        object[] own = [.. http.GetEndpoint()?.Metadata.SkipWhile(one => one is not Start) ?? []];
        if (own.OfType<IAllowAnonymous>().Any())
        {
            return true;
        }

        if (await FindAsync(own, http.RequestServices) is not { } policy || await AdmitsAnyUserAsync(policy))
        {
            return false;
        }

        // The host's middleware may not have checked it: AllowAnonymous on an enclosing group turns off all policies.
        IAuthorizationService authorization = http.RequestServices.GetRequiredService<IAuthorizationService>();
        return (await authorization.AuthorizeAsync(http.User, http, policy)).Succeeded;
    }

    private static async Task<AuthorizationPolicy?> FindAsync(object[] own, IServiceProvider services)
    {
        IAuthorizeData[] named =
        [
            .. own.OfType<IAuthorizeData>()
                .Where(one => !string.IsNullOrWhiteSpace(one.Policy) || !string.IsNullOrWhiteSpace(one.Roles)),
        ];
        AuthorizationPolicy[] inline = [.. own.OfType<AuthorizationPolicy>()];
        if (named is [] && inline is [])
        {
            return null; // CombineAsync would return the fallback policy.
        }

        return await AuthorizationPolicy.CombineAsync(
            services.GetRequiredService<IAuthorizationPolicyProvider>(), named, inline);
    }

    // A policy can ask for a mere login in many ways, so it is tried on a user who has nothing but one. The host's
    // registered handlers are left out, because they may query a database or write an audit log.
    private static async Task<bool> AdmitsAnyUserAsync(AuthorizationPolicy policy)
    {
        const string Name = "any signed-in user";
        var user = new ClaimsPrincipal(new ClaimsIdentity(
            [new Claim(ClaimTypes.Name, Name), new Claim(ClaimTypes.NameIdentifier, Name)], authenticationType: Name));
        var trial = new AuthorizationHandlerContext(policy.Requirements, user, new DefaultHttpContext { User = user });
        try
        {
            foreach (IAuthorizationHandler requirement in policy.Requirements.OfType<IAuthorizationHandler>())
            {
                await requirement.HandleAsync(trial);
            }
        }
        catch (Exception)
        {
            // An assertion that reads a claim which this user lacks may throw, and then does not admit the user.
            return false;
        }

        return trial.HasSucceeded;
    }

    private sealed record Start;
}
