using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;

namespace ActorOrchestrator.Deployment.Tests.Kubernetes;

/// <summary>A kube-apiserver on a free port of the loopback interface, and its config maps.</summary>
internal sealed class ApiServer : IAsyncDisposable
{
    private const string Token = "test-token";
    private const string Maps = "/api/v1/namespaces/default/configmaps";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-kube-");
    private readonly ToolProcess _process;
    private readonly HttpClient _http;

    public ApiServer(EtcdAddress etcd)
    {
        var tls = new TlsFiles(_folder.FullName);
        string tokens = Path.Combine(_folder.FullName, "tokens.csv");
        File.WriteAllText(tokens, $"{Token},admin,1,system:masters\n");
        int port = FreePorts.Take(1)[0];
        _process = ToolProcess.Start(
            Path.Combine(
                Environment.GetFolderPath(Environment.SpecialFolder.UserProfile),
                ".cache", "actororchestrator", "kubernetes", "bin", "kube-apiserver"),
            [
                $"--etcd-servers={string.Join(',', etcd.Endpoints)}", "--bind-address=127.0.0.1",
                $"--secure-port={port}", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                $"--tls-cert-file={tls.ServerCertificate}", $"--tls-private-key-file={tls.ServerKey}",
                $"--token-auth-file={tokens}", "--service-account-issuer=test",
                $"--service-account-key-file={tls.ClientCertificate}",
                $"--service-account-signing-key-file={tls.ClientKey}",
                "--service-cluster-ip-range=10.0.0.0/24", "--enable-priority-and-fairness=false",
            ]);
        var trust = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        trust.CustomTrustStore.ImportFromPemFile(tls.CaFile);
        _http = new HttpClient(new SocketsHttpHandler { SslOptions = { CertificateChainPolicy = trust } })
        {
            BaseAddress = new Uri($"https://127.0.0.1:{port}"),
            DefaultRequestHeaders = { Authorization = new("Bearer", Token) },
        };
    }

    public string Log => _process.Output;

    public Task ReadyAsync() => RealTime.UntilAsync(IsReadyAsync, () => Log, TimeSpan.FromMilliseconds(200));

    /// <returns>Whether it exists now. An earlier try may have created it, and lost its answer.</returns>
    public async Task<bool> CreateAsync(string name)
    {
        using HttpResponseMessage answer = await _http.PostAsJsonAsync(Maps, new { metadata = new { name } });
        return answer.StatusCode is HttpStatusCode.Created or HttpStatusCode.Conflict;
    }

    /// <summary>Has it validate a manifest, unknown fields too, without storing it.</summary>
    public async Task ValidateAsync(string route, string yaml)
    {
        using var body = new StringContent(yaml, null, "application/yaml");
        using HttpResponseMessage answer = await _http.PostAsync($"{route}?dryRun=All&fieldValidation=Strict", body);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
    }

    /// <summary>All names, in pages of one revision, and that revision.</summary>
    public async Task<(List<string> Names, string Version)> ListAsync()
    {
        List<string> names = [];
        JsonNode? head = null;
        do
        {
            JsonNode page = (await _http.GetFromJsonAsync<JsonNode>($"{Maps}?limit=37&continue={head?["continue"]}"))!;
            names.AddRange(page["items"]!.AsArray().Select(item => $"{item!["metadata"]!["name"]}"));
            head = page["metadata"]!;
        }
        while ($"{head["continue"]}" is not "");

        return (names, $"{head["resourceVersion"]}");
    }

    /// <summary>The names that one watch is told of, up to a last one. It must not end before.</summary>
    public async Task<List<string>> WatchAsync(string version, string last)
    {
        using var lines = new StreamReader(await _http.GetStreamAsync($"{Maps}?watch=true&resourceVersion={version}"));
        List<string> names = [];
        while (!last.Equals(names.LastOrDefault(), StringComparison.Ordinal))
        {
            string line = await lines.ReadLineAsync() ?? throw new IOException($"The watch has ended.\n{Log}");
            JsonNode change = JsonNode.Parse(line)!;
            Assert.True($"{change["type"]}" is "ADDED", line);
            names.Add($"{change["object"]!["metadata"]!["name"]}");
        }

        return names;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _process.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private async Task<bool> IsReadyAsync()
    {
        Assert.False(_process.HasExited, Log);
        try
        {
            using HttpResponseMessage answer = await _http.GetAsync("/readyz");
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // It does not listen yet.
        }
    }
}
