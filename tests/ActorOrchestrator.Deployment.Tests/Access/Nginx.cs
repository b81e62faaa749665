using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace ActorOrchestrator.Deployment.Tests.Access;

/// <summary>nginx with the shipped configuration, on a free port of loopback, and a visitor who trusts it.</summary>
internal sealed class Nginx : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-nginx-");
    private readonly ToolProcess _process;

    /// <param name="upstream">What <c>proxy_pass</c> names.</param>
    /// <param name="addsHeaders">False leaves out all that would show the upstream that there is a proxy.</param>
    public Nginx(string upstream, bool addsHeaders)
    {
        int port = FreePorts.Take(1)[0];
        var tls = new TlsFiles(_folder.FullName);
        IEnumerable<string> server = Checkout.Read("docs/operate/nginx.conf")
            .Replace("listen 443", $"listen 127.0.0.1:{port}").Replace("http://127.0.0.1:7070/", upstream)
            .Replace("/etc/ao/page.crt", tls.ServerCertificate).Replace("/etc/ao/page.key", tls.ServerKey)
            .Split('\n').Where(line => addsHeaders || !line.Contains("proxy_set_header", StringComparison.Ordinal));
        IEnumerable<string> temporary =
            from kind in (string[])["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
            select $"{kind}_temp_path {kind};";
        string file = Path.Combine(_folder.FullName, "nginx.conf");
        const string Head = "daemon off; master_process off; pid pid; events {} http { access_log off;";
        File.WriteAllLines(file, [Head, .. temporary, .. server, "}"]);
        _process = ToolProcess.Start(
            Prerequisites.Find("/usr/sbin/nginx") ?? "nginx", ["-p", _folder.FullName, "-c", file, "-e", "stderr"]);

        var trust = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        trust.CustomTrustStore.ImportFromPemFile(tls.CaFile);
        Visitor = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            SslOptions = { CertificateChainPolicy = trust },
        })
        {
            BaseAddress = new Uri($"https://127.0.0.1:{port}/ao/"),
        };
    }

    /// <summary>It keeps cookies.</summary>
    public HttpClient Visitor { get; }

    public Task ReadyAsync() => RealTime.UntilAsync(
        async () => await Record.ExceptionAsync(() => StatusAsync("openapi/v1.json")) is null, () => _process.Output);

    public async Task<HttpStatusCode> StatusAsync(string path, HttpMethod? method = null)
    {
        using var request = new HttpRequestMessage(method ?? HttpMethod.Get, path);
        using HttpResponseMessage response = await Visitor.SendAsync(request);
        return response.StatusCode;
    }

    /// <summary>Opens the cluster's stream of events.</summary>
    /// <returns>Completes when the server ends it.</returns>
    public async Task<Task> FollowEventsAsync()
    {
        var request = new HttpRequestMessage(HttpMethod.Get, "api/v1/cluster/events");
        request.Headers.Add("Accept", "text/event-stream");
        HttpResponseMessage response = await Visitor.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal("text/event-stream", response.Content.Headers.ContentType?.MediaType);
        return DrainAsync(response);

        static async Task DrainAsync(HttpResponseMessage stream)
        {
            using (stream)
            {
                await stream.Content.CopyToAsync(Stream.Null);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        Visitor.Dispose();
        await _process.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
