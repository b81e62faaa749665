using System.Net;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Dashboard.Tests.Hosting;

/// <summary>
/// Goal: outside Development, only the token opens the routes that have data, and only for as long as it is valid.
/// Method: applications in Production on loopback, with a file of the secret that the test replaces.
/// </summary>
public sealed class TokenTests : IAsyncLifetime
{
    private readonly SecretFile _secret = new();
    private Store _store = null!;

    public async Task InitializeAsync() => _store = await Store.StartAsync();

    public async Task DisposeAsync()
    {
        await _store.DisposeAsync();
        _secret.Dispose();
    }

    [Fact]
    public async Task Every_route_of_the_API_refuses_a_local_caller_without_the_token()
    {
        await using App app = await StartAsync("a");
        using var other = new SecretFile("2");
        (string Method, string Path)[] routes =
        [
            .. from path in (await app.GetAsync("/ao/openapi/v1.json"))["paths"]!.AsObject()
               from method in path.Value!.AsObject()
               select (method.Key, $"/ao{path.Key}"),
        ];

        Assert.True(routes.Length > 60);
        foreach ((string method, string path) in routes)
        {
            Assert.Equal((path, "401 AO-API-9502"), (path, await app.TryAsync(HttpMethod.Parse(method), path)));
        }

        foreach (string wrong in (string[])["Bearer x", $"Bearer {other.Token}", $"Basic {_secret.Token}"])
        {
            Assert.Equal("401 AO-API-9502", await app.TryAsync(HttpMethod.Get, "cluster", ("Authorization", wrong)));
        }

        Assert.Equal(
            "200", await app.TryAsync(HttpMethod.Get, "cluster", ("Authorization", $"bearer {_secret.Token}")));
    }

    [Fact]
    public async Task Health_is_open_but_only_a_known_caller_gets_the_reasons()
    {
        await using App app = await StartAsync("a");
        const string Health = "/ao/healthz?format=json";

        string stranger = $"{await app.GetAsync(Health)}";
        string known = $"{(await app.SendAsync(HttpMethod.Get, Health, null, Authorization())).Answer}";

        Assert.Contains("degraded", stranger, StringComparison.Ordinal);
        Assert.DoesNotContain("ann", stranger, StringComparison.Ordinal);
        Assert.Contains("accounts/ann fails", known, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stream_ends_when_its_token_is_replaced()
    {
        await using App app = await StartAsync("a");
        using var request = new HttpRequestMessage(HttpMethod.Get, "cluster/events");
        request.Headers.Add("Accept", "text/event-stream");
        request.Headers.Add("Authorization", Authorization().Value);
        using HttpResponseMessage response =
            await app.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        using var events = new StreamReader(await response.Content.ReadAsStreamAsync());
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);

        _secret.Write("2");
        await using App later = await StartAsync("newcomer");

        string rest = await RealTime.Expect(events.ReadToEndAsync(), "the end of the stream");
        Assert.DoesNotContain("newcomer", rest, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_dashboard_shows_the_token_to_the_other_members()
    {
        await using App a = await StartAsync("a");
        await using App b = await StartAsync("b");
        a.Http.DefaultRequestHeaders.Add("Authorization", Authorization().Value);

        await a.UntilAsync(
            "cluster", cluster => cluster["members"]!.AsArray().Count(member => member!["status"] is not null), 2);
    }

    [Theory]
    [InlineData("http://10.0.0.7:5000", false, false)]
    [InlineData("http://10.0.0.7:5000", true, true)]
    [InlineData("https://10.0.0.7:5000", false, true)]
    public async Task The_token_does_not_cross_the_network_in_plaintext(string address, bool insecure, bool isShown)
    {
        using var member = new RefusingMember();
        var client = new MemberClient(
            () => new HttpClient(member, disposeHandler: false), ClusterSecret.Find(_secret.Path), RealTime.Clock)
        {
            Insecure = insecure,
        };

        await Assert.ThrowsAsync<ApiException>(() => client.DoAsync(
            new ClusterMember("a", address, "", default, Place: null, Lease: ""), "/drain", CancellationToken.None));

        Assert.Equal(isShown ? _secret.Token : null, member.Token);
    }

    private (string Name, string Value) Authorization() => ("Authorization", $"Bearer {_secret.Token}");

    private Task<App> StartAsync(string name) => App.StartAsync(
        (builder, address) =>
        {
            _store.Join(builder.Services, name, address);
            builder.Services.AddHealthChecks().AddCheck("own", () => HealthCheckResult.Degraded("accounts/ann fails"));
        },
        secret: _secret);

    private sealed class RefusingMember : HttpMessageHandler
    {
        public string? Token { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Token ??= request.Headers.Authorization?.Parameter;
            return Task.FromResult(new HttpResponseMessage(HttpStatusCode.Unauthorized)
            {
                Content = new StringContent(Callers.RefusalCode),
            });
        }
    }
}
