using System.Text.Json;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Tests.Http;

namespace ActorOrchestrator.EtcdServer.Tests.Grpc;

/// <summary>
/// Goal: S8: each line of etcd's table comes out at the client as it went into the server, over gRPC and over JSON.
/// Method: a service that refuses each call with the next line; the real client, and the gateway.
/// </summary>
public sealed class EveryErrorTests
{
    [Fact]
    public async Task S8_Each_error_reaches_the_client()
    {
        EtcdError error = EtcdErrorTexts.KeyNotProvided;
        await using WireServer server = await WireServer.StartAsync(
            new FakeServices { OnCall = (_, _, _) => throw new RefusedException(error) });
        await using EtcdClient client = server.Connect();

        foreach (EtcdError line in EtcdErrorTexts.Answers)
        {
            error = line;
            EtcdException seen = await Assert.ThrowsAsync<EtcdException>(() => client.Kv.PutAsync(
                new PutRequest(), new CallOptions { Repeat = RepeatRule.Never }).AsTask());

            // gRPC for .NET takes the server's DeadlineExceeded for the end of its own deadline.
            Assert.Equal(line.Class, seen.Class);
            if (line.Status is not GrpcStatusCode.DeadlineExceeded)
            {
                Assert.Equal(
                    (line.Code, line.Status, line.Text, SendState.Answered),
                    (seen.Code, seen.Status, seen.Text, seen.Sent));
            }
        }
    }

    [Fact]
    public async Task S8_Each_error_reaches_who_speaks_JSON()
    {
        EtcdError error = EtcdErrorTexts.KeyNotProvided;
        await using WireServer server = await WireServer.StartAsync(
            new FakeServices { OnCall = (_, _, _) => throw new RefusedException(error) });

        foreach (EtcdError line in EtcdErrorTexts.Answers)
        {
            error = line;
            using HttpResponseMessage response = await server.Http.PostAsync("/v3/kv/put", new StringContent("{}"));

            Assert.Equal(HttpStatusOf(line.Status), (int)response.StatusCode);
            using var body = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
            Assert.Equal(3, body.RootElement.EnumerateObject().Count());
            Assert.Equal((int)line.Status, body.RootElement.GetProperty("code").GetInt32());
            Assert.Equal(line.Text, body.RootElement.GetProperty("message").GetString());
            Assert.Equal(line.Text, body.RootElement.GetProperty("error").GetString());
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_error_of_a_JSON_stream_has_the_fields_of_every_etcd(bool hasAnswered)
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices
        {
            OnStream = async (_, stream, _) =>
            {
                if (hasAnswered)
                {
                    stream.Write(new Reply(new WatchResponse()));
                    await stream.FlushAsync();
                }

                throw new RefusedException(EtcdErrorTexts.InvalidAuthToken);
            },
        });

        using HttpResponseMessage response = await server.Http.PostAsync("/v3/watch", new StringContent("{}"));

        Assert.Equal(hasAnswered ? 200 : 401, (int)response.StatusCode);
        using var last = JsonDocument.Parse((await response.Content.ReadAsStringAsync()).Trim().Split('\n')[^1]);
        Assert.Equal(
            """{"grpc_code":16,"http_code":401,"message":"etcdserver: invalid auth token","""
            + """ "http_status":"Unauthorized","code":16}""".Trim(),
            last.RootElement.GetProperty("error").GetRawText());
    }

    // J2, written down a second time.
    private static int HttpStatusOf(GrpcStatusCode status) => (int)status switch
    {
        3 or 9 or 11 => 400,
        16 => 401,
        7 => 403,
        5 => 404,
        6 or 10 => 409,
        8 => 429,
        1 => 408,
        12 => 501,
        14 => 503,
        4 => 504,
        _ => 500,
    };
}
