using System.Net;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.EtcdServer.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace ActorOrchestrator.Cli.Nodes.Api;

/// <summary>Who may ask a member. Beyond the own machine, and through a proxy, that is who knows the cluster's token;
/// on it, everybody but the web page of a stranger.</summary>
/// <param name="token">Read when somebody calls, since it may have been renewed.</param>
/// <param name="listen">Where the member answers.</param>
/// <param name="time">The clock.</param>
internal sealed class Callers(ApiToken token, IPAddress listen, TimeProvider time)
{
    private const string Scheme = "Bearer ";

    private static readonly HostNames Names = new([], [$"http://{Environment.MachineName}"]);

    private readonly bool _isLocal = IPAddress.IsLoopback(listen);
    private volatile Known? _known;

    /// <summary>Whether callers on this machine need the token too: a proxy that adds no header looks like one.
    /// </summary>
    public bool RequiresToken { get; init; }

    /// <summary>The same rules, with the token of another cluster.</summary>
    public Callers Below(KeyPrefix root) => new(token.Below(root), listen, time) { RequiresToken = RequiresToken };

    /// <summary>Looks at a request.</summary>
    /// <returns>Why it is refused; null if it is not.</returns>
    public async ValueTask<IResult?> RefuseAsync(HttpContext http, CancellationToken stop)
    {
        string? shown = Shown(http.Request);
        bool isLocal = shown is null && _isLocal && !RequiresToken && !Access.IsProxied(http.Request);

        // Anybody can buy a name and let it point to this machine: a browser would read for a page of that name.
        if (isLocal && Names.IsSafe(http.Request.Host.Host))
        {
            return null;
        }

        try
        {
            if (shown is not null && await IsRightAsync(shown, stop))
            {
                return null;
            }

            // It is made before anybody is told to look for it.
            _ = await ReadAsync(Limits.TokenKept, stop);
        }
        catch (EtcdException failed)
        {
            return Answers.Problem(failed.Code, failed.Message, StatusCodes.Status503ServiceUnavailable);
        }

        http.Response.Headers.WWWAuthenticate = Scheme.TrimEnd();
        return Answers.Problem(
            Catalogue.Get(isLocal ? "AO-CLI-9208" : "AO-CLI-9207"), StatusCodes.Status401Unauthorized);
    }

    private static string? Shown(HttpRequest request) =>
        request.Headers[HeaderNames.Authorization].FirstOrDefault() is { } header
        && header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
            ? header[Scheme.Length..].Trim()
            : null;

    private async ValueTask<bool> IsRightAsync(string shown, CancellationToken stop) =>
        IsSame(shown, await ReadAsync(Limits.TokenKept, stop))
        || IsSame(shown, await ReadAsync(Limits.TokenPause, stop)); // It may be the new one.

    /// <summary>The token, which was read a moment ago at most. While etcd is away the last one holds.</summary>
    private async ValueTask<string> ReadAsync(TimeSpan age, CancellationToken stop)
    {
        Known? known = _known;
        if (known is not null && time.GetElapsedTime(known.ReadAt) < age)
        {
            return known.Token;
        }

        try
        {
            long now = time.GetTimestamp();
            _known = new Known(await token.ReadAsync(stop), now);
            return _known.Token;
        }
        catch (EtcdException) when (known is not null)
        {
            return known.Token;
        }
    }

    // The time that it takes says nothing about the token.
    private static bool IsSame(string shown, string known) => CryptographicOperations.FixedTimeEquals(
        SHA256.HashData(Encoding.UTF8.GetBytes(shown)), SHA256.HashData(Encoding.UTF8.GetBytes(known)));

    private sealed record Known(string Token, long ReadAt);
}
