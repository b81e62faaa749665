using System.Buffers;
using System.Net;
using System.Net.Http.Headers;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Tests.Grpc;
using ActorOrchestrator.EtcdServer.Tests.Http;
using ActorOrchestrator.EtcdServer.Tests.Peers;
using Google.Protobuf;
using KeyRange = ActorOrchestrator.Etcd.KeyRange;

namespace ActorOrchestrator.EtcdServer.Tests.Hosting;

/// <summary>
/// Goal: what clients of etcd 3.6 and 3.7 send reaches the services, and they find what they ask for.
/// Method: real servers on free ports of the loopback interface.
/// </summary>
public sealed class NewerClientTests
{
    [Theory]
    [InlineData(0, 2L << 30)]
    [InlineData(123_456, 123_456)]
    [InlineData(-5, -1)]
    public async Task The_status_of_a_new_store_is_that_of_etcd_3_6(long quota, long shown)
    {
        await using EmbeddedEtcd server =
            await EmbeddedEtcd.StartAsync(new EtcdServerOptions { QuotaBackendBytes = quota, Memory = new(16L << 30) });
        await using var client = TestClient.Connect($"{server.Address}");

        StatusResponse status = await client.Maintenance.StatusAsync();

        Assert.Equal(("3.6.17", "3.6.0", shown), (status.Version, status.StorageVersion, status.DbSizeQuota));
        Assert.Equal((20_480, 20_480, new DowngradeInfo()), (status.DbSize, status.DbSizeInUse, status.DowngradeInfo));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_range_is_streamed_over_a_socket_and_in_the_process(bool isInside)
    {
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(
            new EtcdServerOptions { ListenClientUrls = { [0] = SocketCluster.Plain } });
        await using var client = TestClient.Connect($"{server.Address}");
        await Txn.Of([.. Enumerable.Range(0, 100).Select(i => Op.Put($"/{i}", new string('x', 10_000)))])
            .CommitAsync(client.Kv);
        var all = new RangeRequest { Key = KeyRange.Prefix("/").Key, RangeEnd = KeyRange.Prefix("/").End };

        List<IMessage> chunks = isInside ? await StreamInsideAsync(server, all) : await StreamOutsideAsync(server, all);

        var merged = new RangeResponse();
        chunks.ForEach(chunk => merged.MergeFrom(((RangeStreamResponse)chunk).RangeResponse));
        Assert.Equal(4, chunks.Count);
        Assert.Equal(await client.Kv.RangeAsync(all), merged);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_slow_reader_of_a_range_gets_one_revision_and_holds_up_no_compaction(bool compacts)
    {
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(new EtcdServerOptions());
        await using var client = TestClient.Connect($"{server.Address}");
        foreach (char name in "abcdefgh")
        {
            await client.Kv.PutAsync($"/{name}", new string('x', 700_000));
        }

        var all = new RangeRequest { Key = KeyRange.Prefix("/").Key, RangeEnd = KeyRange.Prefix("/").End };
        RangeResponse before = await client.Kv.RangeAsync(all);
        await using IEtcdTransport transport = server.OpenTransport();
        var slow = new RawCall(
            transport, server.Address!.Endpoints[0], EtcdMethods.RangeStream, all, readsSlowly: true);
        await slow.Begun;

        TxnResponse changed = await Txn.Of(Op.Delete(KeyRange.Single("/g")), Op.Put("/h", "new"), Op.Put("/i", "new"))
            .CommitAsync(client.Kv);
        if (compacts)
        {
            await client.Kv.CompactAsync(
                new CompactionRequest { Revision = changed.Header.Revision, Physical = true });
        }

        Assert.Single(slow.Received);
        slow.Call.Consumed(100 << 20);

        Assert.Equal(compacts ? EtcdErrorTexts.Compacted.Text : "", (await slow.Ended).Text ?? "");
        var merged = new RangeResponse();
        slow.Received.ForEach(chunk => merged.MergeFrom(((RangeStreamResponse)chunk).RangeResponse));
        Assert.True(compacts || before.Equals(merged));
    }

    [Theory]
    [InlineData("/etcdserverpb.KV/Put", "application/grpc", "client-api-version")]
    [InlineData("/v3/kv/put", "application/json", "Grpc-Metadata-Client-Api-Version")]
    public async Task A_bearer_token_and_the_version_of_the_client_reach_the_service(
        string path, string type, string header)
    {
        ServerCall? seen = null;
        await using WireServer server = await WireServer.StartAsync(new FakeServices
        {
            OnCall = (_, _, call) =>
            {
                seen = call;
                return new(new Reply(new PutResponse()));
            },
        });
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = new ByteArrayContent(type is "application/grpc" ? new byte[5] : []),
        };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue(type);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", "T.1");
        request.Headers.Add(header, "3.7");

        using HttpResponseMessage response = await server.Http.SendAsync(request);

        Assert.Equal(("T.1", "3.7"), (seen?.Token, seen?.ClientApiVersion));
    }

    private static async Task<List<IMessage>> StreamInsideAsync(EmbeddedEtcd server, RangeRequest range)
    {
        await using IEtcdTransport transport = server.OpenTransport();
        var call = new RawCall(transport, server.Address!.Endpoints[0], EtcdMethods.RangeStream, range);
        Assert.Equal(GrpcStatusCode.OK, (await call.Ended).Status);
        return call.Received;
    }

    private static async Task<List<IMessage>> StreamOutsideAsync(EmbeddedEtcd server, RangeRequest range)
    {
        var frame = new ArrayBufferWriter<byte>();
        new Reply(range).WriteFrameTo(frame);
        using var content = new ReadOnlyMemoryContent(frame.WrittenMemory);
        content.Headers.ContentType = new MediaTypeHeaderValue("application/grpc");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false })
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        using HttpResponseMessage response =
            await http.PostAsync($"{server.Address!.Endpoints[0]}/etcdserverpb.KV/RangeStream", content);
        var rest = new ReadOnlySequence<byte>(await response.Content.ReadAsByteArrayAsync());
        Assert.Equal(["0"], response.TrailingHeaders.GetValues("grpc-status"));
        List<IMessage> chunks = [];
        while (new GrpcFrameReader(int.MaxValue).TryRead(ref rest, out ReadOnlySequence<byte> payload))
        {
            chunks.Add(RangeStreamResponse.Parser.ParseFrom(payload));
        }

        return chunks;
    }
}
