using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Reading;
using Akka.Actor;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>The API of a member in front of an orchestrator that answers what a test says.</summary>
internal sealed class NodeApiHost : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly HttpClient _http;

    private NodeApiHost(WebApplication app)
    {
        _app = app;
        _http = SecretFile.SignedInClient();
        _http.BaseAddress = new Uri(app.Urls.Single());
    }

    public OwnMember Own => _app.Services.GetRequiredService<OwnMember>();

    public static async Task<NodeApiHost> StartAsync(
        Func<object, object> answer, Action<IHealthChecksBuilder>? checks = null, string path = "")
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddActorOrchestratorDashboard(o => (o.Web.IsMemberOnly, o.Web.ObeysPrograms) = (true, true));

        // The orchestrator is the test's: none has to be found or started.
        builder.Services.RemoveAll<IHostedService>().RemoveAll<IValidateOptions<DashboardOptions>>();
        builder.Services.AddSingleton(new OwnMember(new Answering(answer), () => "n1", () => { }));
        builder.Services.AddSingleton(new EtcdClientOptions().Time);
        IHealthChecksBuilder health = builder.Services.AddHealthChecks();
        checks?.Invoke(health);
        WebApplication app = builder.Build();
        app.Urls.Add("http://127.0.0.1:0");
        app.MapActorOrchestratorDashboard(path);
        HealthRoutes.Map(app, HealthTable.Of);
        await app.StartAsync();
        return new NodeApiHost(app);
    }

    /// <summary>The member, as others find it in etcd.</summary>
    public MemberInfo Member => new("n1", _app.Urls.Single(), "", "", default);

    public async Task<JsonNode> GetAsync(string path) => JsonNode.Parse(await _http.GetStringAsync(path))!;

    public async Task<HttpResponseMessage> GetAsync(string path, string? accept)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        if (accept is not null)
        {
            request.Headers.Add("Accept", accept);
        }

        return await _http.SendAsync(request);
    }

    public async Task<(HttpStatusCode Code, JsonNode Answer)> PostAsync(string path, string? origin = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path);
        if (origin is not null)
        {
            request.Headers.Add("Origin", origin);
        }

        using HttpResponseMessage response = await _http.SendAsync(request);
        return (response.StatusCode, JsonNode.Parse(await response.Content.ReadAsStringAsync())!);
    }

    public async Task<StreamReader> StreamAsync(long lastEventId)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/events");
        request.Headers.Add("Accept", "text/event-stream");
        request.Headers.Add("Last-Event-ID", lastEventId.ToString(CultureInfo.InvariantCulture));
        HttpResponseMessage response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        return new StreamReader(await response.Content.ReadAsStreamAsync());
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    private sealed class Answering(Func<object, object> answer) : IOrchestrator
    {
        public string Name => "work";

        public ILeadership Leadership => throw new NotSupportedException();

        public IActorRef Ref => throw new NotSupportedException();

        public ValueTask<TReply> AskAsync<TReply>(ICommand<TReply> command, CancellationToken cancel = default)
            where TReply : class => new((TReply)answer(command));

        public IAsyncEnumerable<OrchestratorEvent> EventsAsync(CancellationToken cancel = default) =>
            throw new NotSupportedException();
    }
}
