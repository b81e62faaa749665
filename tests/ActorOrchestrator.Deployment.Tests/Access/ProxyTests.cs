using System.Net;
using System.Security.Claims;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Deployment.Tests.Outages;
using ActorOrchestrator.EtcdServer;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Deployment.Tests.Access;

/// <summary>
/// Goal: behind a reverse proxy, a visitor gets data only with the token or the application's sign-in.
/// Method: nginx with HTTPS and the shipped configuration, also without the headers that reveal a proxy.
/// </summary>
public sealed class ProxyTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_dashboard_of_ao_serves_only_the_token_of_its_link(bool addsHeaders)
    {
        using var secret = new SecretFile();
        var options = new EtcdServerOptions { ListenClientUrls = { [0] = new("127.0.0.1", 0, Tls: false) } };
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync(options);
        await using var dashboard = ToolProcess.Start(Site.Ao,
        [
            "dashboard", "--listen", "127.0.0.1:0", "--endpoints", $"{etcd.Address}", "--allow-commands",
            "--secret-key-file", secret.Path, "-o", "plain",
        ]);
        string printed =
            await dashboard.LineAsync(line => line.Contains("#token=", StringComparison.Ordinal), "a link");
        string[] link = printed.Split('\t')[0].Split("#token=");
        await using var nginx = new Nginx(link[0], addsHeaders);
        await nginx.ReadyAsync();
        const string Key = "api/v1/keys/value?key=/dm/default/a";

        Assert.Equal(HttpStatusCode.OK, await nginx.StatusAsync(""));
        Assert.Equal(HttpStatusCode.Unauthorized, await nginx.StatusAsync("api/v1/cluster"));
        Assert.Equal(HttpStatusCode.Unauthorized, await nginx.StatusAsync(Key, HttpMethod.Put));

        nginx.Visitor.DefaultRequestHeaders.Authorization = new("Bearer", link[1]);
        Assert.Equal(HttpStatusCode.OK, await nginx.StatusAsync(Key, HttpMethod.Put));
        Task stream = await nginx.FollowEventsAsync();
        secret.Write("2");

        await RealTime.Expect(stream, "the end of the stream");
        Assert.Equal(HttpStatusCode.Unauthorized, await nginx.StatusAsync("api/v1/cluster"));
    }

    [Fact]
    public async Task The_policy_of_an_application_decides_and_its_stream_ends_with_the_sign_in()
    {
        var clock = new ShiftedClock();
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<TimeProvider>(clock).AddInMemoryEtcd();
        builder.Services.AddActorOrchestrator("shop", o =>
            o.UseEmbeddedEtcd().AddJobs<int>("a", _ => Task.CompletedTask));
        builder.Services.AddActorOrchestratorDashboard().AddAuthentication().AddCookie();
        builder.Services.AddAuthorizationBuilder().AddPolicy("operators", policy => policy.RequireUserName("ann"));
        await using WebApplication app = builder.Build();
        app.Urls.Add("http://127.0.0.1:0");
        app.MapActorOrchestratorDashboard("/ao").RequireAuthorization("operators");
        app.MapGet("/ao/login/{name}", (string name, HttpContext http) =>
            http.SignInAsync(new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, name)], "test"))));
        await app.StartAsync();
        await using var nginx = new Nginx($"{app.Urls.Single()}/ao/", addsHeaders: true);
        await nginx.ReadyAsync();

        Assert.NotEqual(HttpStatusCode.OK, await nginx.StatusAsync("api/v1/cluster"));
        await nginx.StatusAsync("login/bob");
        Assert.NotEqual(HttpStatusCode.OK, await nginx.StatusAsync("api/v1/cluster"));
        await nginx.StatusAsync("login/ann");
        Assert.Equal(HttpStatusCode.OK, await nginx.StatusAsync("api/v1/cluster"));
        Task stream = await nginx.FollowEventsAsync();
        clock.Shift = TimeSpan.FromDays(15);

        await RealTime.Expect(stream, "the end of the stream");
        Assert.NotEqual(HttpStatusCode.OK, await nginx.StatusAsync("api/v1/cluster"));
        await app.StopAsync();
    }

    private sealed class ShiftedClock : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;
    }
}
