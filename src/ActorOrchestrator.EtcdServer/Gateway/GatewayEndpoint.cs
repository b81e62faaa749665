using System.Text.Json;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.EtcdServer.Gateway;

/// <summary>Serves etcd's API in JSON, over HTTP/1.1 and HTTP/2.</summary>
/// <param name="services">Who answers.</param>
/// <param name="maxMessageBytes">Of a request, before it becomes JSON.</param>
/// <param name="ledger">Is told of every call.</param>
/// <param name="stopping">Cancelled when the server stops.</param>
internal sealed class GatewayEndpoint(
    IEtcdServices services, long maxMessageBytes, CallLedger ledger, CancellationToken stopping)
{
    // Base64 makes four bytes of three, and names come on top.
    private readonly long _maxBytes = 2 * maxMessageBytes;

    /// <summary>Serves a request whose path belongs to the gateway.</summary>
    public Task ServeAsync(Exchange exchange)
    {
        if (GatewayRoutes.Find(exchange.Request.Path) is not { } served)
        {
            GatewayAnswer.WriteError(exchange, new CallOutcome(GrpcStatusCode.NotFound, "Not Found"));
        }
        else if (!HttpMethods.IsPost(exchange.Request.Method))
        {
            GatewayAnswer.WriteError(exchange, new CallOutcome(GrpcStatusCode.Unimplemented, "Method Not Allowed"));
        }
        else if (stopping.IsCancellationRequested)
        {
            GatewayAnswer.WriteError(exchange, CallOutcome.Stopped);
        }
        else
        {
            return CallAsync(exchange, served);
        }

        return Task.CompletedTask;
    }

    private async Task CallAsync(Exchange exchange, ServedMethod served)
    {
        ledger.Began(served);
        if (!served.IsUnary)
        {
            exchange.AllowSilence();
        }

        CallLife life = exchange.BeginLife(PatienceOf(exchange));
        var stream = new GatewayStream(exchange, served, _maxBytes, life, ledger.Figures);
        try
        {
            if (served.IsUnary)
            {
                IMessage request = (await stream.ReadAsync().ConfigureAwait(false))!;
                ServerCall call = CallOf(exchange, life);
                Reply reply = await services.CallAsync(served.Method, request, call).ConfigureAwait(false);
                GatewayAnswer.WriteMessage(exchange, reply.ToMessage(served.Method.ResponseReader));
            }
            else
            {
                IServerStream open = served.Method == EtcdMethods.Watch ? new EndlessRequests(stream, life) : stream;
                await services.StreamAsync(served.Method, open, CallOf(exchange, life)).ConfigureAwait(false);
                await stream.EndAsync().ConfigureAwait(false);
            }

            ledger.Ended(served, GrpcStatusCode.OK, life, stream.Request);
        }
        catch (JsonException e)
        {
            var outcome = new CallOutcome(GrpcStatusCode.InvalidArgument, e.Message);
            ledger.Ended(served, outcome.Status, life);
            await stream.FailAsync(outcome, isUnreadable: true).ConfigureAwait(false);
        }
        catch (Exception e)
        {
            CallOutcome outcome = ledger.Failed(served, e, life);
            if (life.Over is not CallOver.ClientGone)
            {
                await stream.FailAsync(outcome).ConfigureAwait(false);
            }
        }
        finally
        {
            exchange.EndLife();
        }
    }

    private static TimeSpan PatienceOf(Exchange exchange) =>
        GrpcTimeout.TryParse((string?)exchange.Request.Headers.GrpcTimeout, out TimeSpan timeout)
            ? timeout
            : Timeout.InfiniteTimeSpan;

    // What is named Grpc-Metadata-X stands for the header X of gRPC.
    private static ServerCall CallOf(Exchange exchange, CallLife life)
    {
        const string Metadata = "Grpc-Metadata-";
        IHeaderDictionary headers = exchange.Request.Headers;
        string? token = headers[Metadata + GrpcHeaders.Token];
        string? authorization = headers[Metadata + GrpcHeaders.Authorization];
        return new ServerCall
        {
            Token = token ?? authorization ?? headers.Authorization,
            ClientApiVersion = headers[Metadata + GrpcHeaders.ClientApiVersion],
            RequiresLeader = headers[Metadata + GrpcHeaders.RequireLeader] == GrpcHeaders.RequireLeaderTrue,
            Life = life,
        };
    }

    /// <summary>The watches of a body go on when it has ended: only who closes the connection wants no more.</summary>
    private sealed class EndlessRequests(GatewayStream stream, CallLife life) : IServerStream
    {
        public async ValueTask<IMessage?> ReadAsync()
        {
            if (await stream.ReadAsync().ConfigureAwait(false) is { } request)
            {
                return request;
            }

            await new TaskCompletionSource().Task.WaitAsync(life.Cancelled).ConfigureAwait(false);
            return null;
        }

        public void Write(Reply reply) => stream.Write(reply);

        public ValueTask FlushAsync() => stream.FlushAsync();
    }
}
