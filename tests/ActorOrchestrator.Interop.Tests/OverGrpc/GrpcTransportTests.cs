using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.DotnetEtcd;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Interop.Tests.OverGrpc;

/// <summary>
/// Goal: on the application's channels, the client is honest about lost calls, and orchestrators run.
/// Method: a real etcd behind a proxy that cuts at the worst moment.
/// </summary>
public sealed class GrpcTransportTests(OneServer one) : IClassFixture<OneServer>
{
    [Fact]
    public async Task A_write_whose_answer_is_lost_is_ambiguous_and_applied_once()
    {
        await using var proxy = new TcpProxy(one.Server.ClientPort);
        await using EtcdClient client = Connect(proxy.Endpoint);
        await using var direct = TestClient.Connect($"{one.Server.Endpoint}");
        await client.Kv.GetAsync("/once", options: new() { Deadline = RealTime.Patience });
        await using IEtcdWatcher written = direct.Watch.Open(new WatchSpec(KeyRange.Single("/once")));
        await written.Created;

        proxy.Down.Pause();
        Task put = client.Kv.PutAsync("/once", "x", options: new() { Deadline = RealTime.Patience }).AsTask();
        await written.ReadAllAsync().FirstAsync();
        proxy.Cut();
        proxy.Down.Resume();

        EtcdException lost = await Assert.ThrowsAsync<EtcdException>(() => put);
        Assert.Equal((ErrorClass.Ambiguous, SendState.MaybeSent), (lost.Class, lost.Sent));
        Assert.Equal(1, (await client.Kv.GetAsync("/once", options: new() { Deadline = RealTime.Patience }))!.Version);
    }

    [Fact]
    public async Task A_write_that_reached_no_server_is_known_as_not_sent_and_goes_to_the_next_endpoint()
    {
        await using var proxy = new TcpProxy(one.Server.ClientPort);
        proxy.Refuse();
        await using EtcdClient client = Connect(proxy.Endpoint, one.Server.Endpoint);

        EtcdException refused = await Assert.ThrowsAsync<EtcdException>(() => client.Kv
            .PutAsync("/next", "x", options: new() { Endpoint = proxy.Endpoint, Repeat = RepeatRule.Never }).AsTask());
        await client.Kv.PutAsync("/next", "x");

        Assert.Equal((ErrorClass.Transient, SendState.NotSent), (refused.Class, refused.Sent));
    }

    [Fact]
    public async Task A_call_connects_by_itself_whatever_became_of_earlier_connections()
    {
        await using var proxy = new TcpProxy(one.Server.ClientPort);
        await using EtcdClient client = Connect(proxy.Endpoint);
        Task PutOnceAsync() => client.Kv
            .PutAsync("/again", "x", options: new() { Repeat = RepeatRule.Never, Deadline = RealTime.Patience })
            .AsTask();
        proxy.Refuse();
        for (int attempt = 0; attempt < 3; attempt++)
        {
            Assert.Equal(SendState.NotSent, (await Assert.ThrowsAsync<EtcdException>(PutOnceAsync)).Sent);
        }

        proxy.Accept();
        await PutOnceAsync();

        Assert.Equal(1, (await client.Kv.GetAsync("/again", options: new() { Deadline = RealTime.Patience }))!.Version);
    }

    [Fact]
    public async Task TLS_is_set_up_as_in_dotnet_etcd_and_the_files_of_the_own_connection_are_refused()
    {
        await using ServerProcess server = await ServerProcess.StartAsync(new() { Tls = true });
        var options = new EtcdClientOptions { Endpoints = { server.Endpoint } };
        var trust = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        trust.CustomTrustStore.ImportFromPemFile(server.Tls!.CaFile);
        var patient = new EtcdClientOptions { Endpoints = { server.Endpoint }, CallDeadline = RealTime.Patience };
        await using var trusting = new EtcdClient(
            patient, new GrpcTransport(patient, new() { ConfigureSsl = ssl => ssl.CertificateChainPolicy = trust }));
        await using var wary = new EtcdClient(options, new GrpcTransport(options));

        await trusting.Kv.PutAsync("/tls", "x");
        EtcdException refused = await Assert.ThrowsAsync<EtcdException>(
            () => wary.Kv.PutAsync("/tls", "y", options: new() { Repeat = RepeatRule.Never }).AsTask());

        Assert.Equal(SendState.NotSent, refused.Sent);
        options.Tls.CaFile = server.Tls.CaFile;
        Assert.Throws<ArgumentException>(() => new GrpcTransport(options));
    }

    [Theory]
    [InlineData("/by-address/")]
    [InlineData("/by-channel/")]
    public async Task An_orchestrator_leads_and_commits_through_the_interceptors_of_the_application(string prefix)
    {
        var seen = new Spy();
        using var channel = GrpcChannel.ForAddress($"{one.Server.Endpoint}");
        KeyFamily<string, string> notes =
            KeySchema.Under(KeyPrefix.Of(prefix)).Table<string, string>("{id}", Codec.Utf8);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Services.AddActorOrchestrator("shop", o => (prefix is "/by-address/"
                ? o.UseDotnetEtcd($"{one.Server.Endpoint}", channels => channels.Interceptors.Add(seen))
                : o.UseDotnetEtcd(channel.Intercept(seen)))
            .AddReactor<Idle>(KeyPrefix.Of(prefix)));
        using IHost host = builder.Build();
        await host.StartAsync();

        WriteResult put = await host.Services.GetRequiredService<IOrchestrator>().PutAsync(notes, "tea", "green");

        Assert.IsType<WriteResult.Done>(put);
        await using var direct = TestClient.Connect($"{one.Server.Endpoint}");
        Assert.Equal("green", (await direct.Kv.GetAsync($"{prefix}tea"))!.Value.ToStringUtf8());
        Assert.Contains("Txn", seen.Methods);
        await host.StopAsync();
    }

    [Fact]
    public async Task A_channel_may_open_another_connection_when_keep_alives_have_taken_all_streams()
    {
        HttpMessageHandler? handler = null;
        var options = new EtcdClientOptions { Endpoints = { one.Server.Endpoint } };
        var channels = new DotnetEtcdOptions { ConfigureChannel = channel => handler = channel.HttpHandler };
        await using var client = new EtcdClient(options, new GrpcTransport(options, channels));

        await client.Kv.GetAsync("/any", options: new() { Deadline = RealTime.Patience });

        Assert.True(Assert.IsType<SocketsHttpHandler>(handler).EnableMultipleHttp2Connections);
    }

    private static EtcdClient Connect(params EtcdEndpoint[] endpoints)
    {
        var options = new EtcdClientOptions();
        Array.ForEach(endpoints, options.Endpoints.Add);
        return new EtcdClient(options, new GrpcTransport(options));
    }

    private sealed class Idle : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Commit();
    }

    private sealed class Spy : Interceptor
    {
        public ConcurrentBag<string> Methods { get; } = [];

        public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
            TRequest request, ClientInterceptorContext<TRequest, TResponse> context,
            AsyncUnaryCallContinuation<TRequest, TResponse> continuation)
        {
            Methods.Add(context.Method.Name);
            return continuation(request, context);
        }
    }
}
