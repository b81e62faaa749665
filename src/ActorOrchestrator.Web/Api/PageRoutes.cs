using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Net.Http.Headers;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The files of the page, which are embedded. They hold no data of the cluster.</summary>
internal static class PageRoutes
{
    /// <summary>Nothing is loaded from elsewhere, nothing inline runs, and no text can be assigned as HTML.</summary>
    private const string Policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
        + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        + "require-trusted-types-for 'script'";

    /// <summary>Why there is no page, and how to get it; null if there is one.</summary>
    public static string? Absence { get; } =
        Embedded("index.html") is null && ErrorIndex.Find("AO-API-9510") is { } line
            ? $"{line.Message} {line.Cause} {line.Workaround}"
            : null;

    public static void Map(RouteGroupBuilder all)
    {
        RouteGroupBuilder page = all.MapGroup("").WithMetadata(new HasNoData());
        var index = new PageFile("text/html; charset=utf-8", Embedded("index.html") ?? Encoding.UTF8.GetBytes(
            $"""
            <!doctype html><html lang="en"><meta charset="utf-8"><title>ActorOrchestrator</title>
            <h1>ActorOrchestrator</h1><p>{Absence}</p><p><a href="openapi/v1.json">The API</a></p></html>
            """));

        // The page names its files relative to its folder, and a proxy may have put that anywhere.
        page.MapGet("/", IResult (HttpRequest request) => $"{request.PathBase}{request.Path}" is { } path
            && !path.EndsWith('/') ? Results.Redirect($"./{path[(path.LastIndexOf('/') + 1)..]}/") : index);
        foreach ((string name, string type) in (ReadOnlySpan<(string, string)>)
            [("app.js", "text/javascript"), ("app.css", "text/css"), ("icon.svg", "image/svg+xml")])
        {
            if (Embedded(name) is { } bytes)
            {
                var file = new PageFile($"{type}; charset=utf-8", bytes);
                page.MapGet($"/{name}", () => file);
            }
        }
    }

    private static byte[]? Embedded(string name)
    {
        using Stream? stream = typeof(PageRoutes).Assembly.GetManifestResourceStream($"page/{name}");
        byte[]? bytes = stream is null ? null : new byte[stream.Length];
        stream?.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Marks routes that need no token: health, and what a browser loads before it can show one.</summary>
    internal sealed record HasNoData;

    private sealed class PageFile(string type, byte[] plain) : IResult
    {
        private readonly EntityTagHeaderValue _tag =
            new($"\"{Convert.ToHexString(SHA256.HashData(plain), 0, 12)}\"", true);
        private readonly Lazy<byte[]> _packed = new(() =>
        {
            using var packed = new MemoryStream();
            using (var gzip = new GZipStream(packed, CompressionLevel.SmallestSize))
            {
                gzip.Write(plain);
            }

            return packed.ToArray();
        });

        public Task ExecuteAsync(HttpContext httpContext)
        {
            bool isPacked = httpContext.Request.GetTypedHeaders().AcceptEncoding
                .Any(one => one.Value.Equals("gzip", StringComparison.OrdinalIgnoreCase) && one.Quality is not 0);
            IHeaderDictionary headers = httpContext.Response.Headers;
            headers.ContentSecurityPolicy = Policy;
            headers.XContentTypeOptions = "nosniff";
            headers.CacheControl = "no-cache";
            headers.Vary = HeaderNames.AcceptEncoding;
            headers.ContentEncoding = isPacked ? "gzip" : null;
            return Results.Bytes(isPacked ? _packed.Value : plain, type, entityTag: _tag).ExecuteAsync(httpContext);
        }
    }
}
