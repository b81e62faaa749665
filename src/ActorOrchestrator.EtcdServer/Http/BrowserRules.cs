using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Decides which web pages may call the gateway. Programs send no <c>Origin</c>, and are always served if
/// they call the server by a name that it may have.</summary>
/// <remarks><para>A browser sends a simple request of any page at once, and asks only whether the page may read the
/// answer. So it does not help to leave out the headers of CORS: what must not be done has to be refused.</para>
/// <para>gRPC needs no rules: no page can speak it without asking first, or over HTTP/2 without TLS.</para></remarks>
/// <param name="origins">Whose pages; <c>*</c> for everybody's.</param>
/// <param name="names">By which names the server may be called.</param>
/// <param name="refused">Is told of requests that are not served.</param>
internal sealed class BrowserRules(ImmutableArray<string> origins, HostNames names, RefusedClients refused)
{
    private const string Everybody = "*";

    private readonly ImmutableArray<string> _origins = [.. origins.Select(Normalize)];

    /// <summary>Answers a request that is not to be served.</summary>
    /// <returns>Whether it was answered.</returns>
    public bool Answers(Exchange exchange)
    {
        IHeaderDictionary headers = exchange.Request.Headers;
        var host = new HostString(headers.Host);
        if (!names.Allows(host.Host, exchange.Entrance))
        {
            return Refuse(
                exchange, StatusCodes.Status421MisdirectedRequest, $"it addressed the server as {host.Host}",
                $"This server is not known as {host.Host}. Use its address, or allow the name: "
                + $"--host-whitelist={host.Host}\n");
        }

        return (string?)headers.Origin is { } origin && Answers(exchange, host, origin);
    }

    private bool Answers(Exchange exchange, HostString host, string origin)
    {
        bool isOpen = _origins.Contains(Everybody, StringComparer.Ordinal);
        if (isOpen || _origins.Contains(Normalize(origin), StringComparer.Ordinal))
        {
            IHeaderDictionary headers = exchange.Response.Headers;
            headers.AccessControlAllowOrigin = isOpen ? Everybody : origin;
            headers.AccessControlAllowMethods = "POST, GET, OPTIONS, PUT, DELETE";
            headers.AccessControlAllowHeaders = "accept, content-type, authorization";
            return HttpMethods.IsOptions(exchange.Request.Method);
        }

        // What changes nothing is answered, and the browser keeps the answer from the page.
        return !HttpMethods.IsGet(exchange.Request.Method)
            && !IsOwnPage(exchange.Entrance, host, origin)
            && Refuse(
                exchange, StatusCodes.Status403Forbidden, $"it is a web page from {origin}",
                $"Pages from {origin} may not call this server. Allow them with --cors={origin}\n");
    }

    /// <summary>Whether a page comes from where it calls: a proxy serves both.</summary>
    private bool IsOwnPage(Entrance entrance, HostString host, string origin) =>
        Uri.TryCreate(origin, UriKind.Absolute, out Uri? page)
        && page.Authority.Equals(host.Value, StringComparison.OrdinalIgnoreCase)
        && (entrance.IsSecure || names.IsSafe(host.Host));

    // Browsers write origins without a slash at the end, and without the usual port.
    private static string Normalize(string origin) =>
        Uri.TryCreate(origin, UriKind.Absolute, out Uri? page) ? page.GetLeftPart(UriPartial.Authority) : origin;

    private bool Refuse(Exchange exchange, int status, string why, string advice)
    {
        refused.Add(exchange.Client, why);
        _ = exchange.AnswerAsync(status, advice);
        return true;
    }
}
