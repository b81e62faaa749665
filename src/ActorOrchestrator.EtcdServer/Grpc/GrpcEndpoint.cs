using System.Buffers;
using System.IO.Pipelines;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Serves gRPC over HTTP/2: from the request's headers to the answer's trailers.</summary>
/// <param name="services">Who answers.</param>
/// <param name="metrics">Counts bytes.</param>
/// <param name="maxMessageBytes">Larger messages are not taken (G3).</param>
/// <param name="ledger">Is told of every call.</param>
/// <param name="stopping">Cancelled when the server stops.</param>
internal sealed class GrpcEndpoint(
    IEtcdServices services,
    ServerMetrics metrics,
    long maxMessageBytes,
    CallLedger ledger,
    CancellationToken stopping)
{
    private readonly GrpcFrameReader _frames = new(maxMessageBytes);

    /// <summary>Serves a request whose content type is that of gRPC (G12).</summary>
    public Task ServeAsync(Exchange exchange)
    {
        if (!HttpMethods.IsPost(exchange.Request.Method))
        {
            return exchange.RefuseMethodAsync(HttpMethods.Post);
        }

        IHeaderDictionary headers = exchange.Request.Headers;
        string? encoding = headers.GrpcEncoding;
        string? timeout = headers.GrpcTimeout;
        TimeSpan patience = Timeout.InfiniteTimeSpan;
        if (ServedMethods.Find(exchange.Request.Path) is not { } served)
        {
            Refuse(exchange, ServedMethods.Unknown(exchange.Request.Path));
        }
        else if (encoding is not null && !encoding.Equals(GrpcHeaders.Identity, StringComparison.Ordinal))
        {
            exchange.Response.Headers[GrpcHeaders.AcceptEncoding] = GrpcHeaders.Identity;
            Refuse(exchange, new CallOutcome(
                GrpcStatusCode.Unimplemented, $"grpc: Decompressor is not installed for grpc-encoding \"{encoding}\""));
        }
        else if (timeout is not null && !GrpcTimeout.TryParse(timeout, out patience))
        {
            Refuse(exchange, new CallOutcome(GrpcStatusCode.Internal, "malformed grpc-timeout"));
        }
        else if (stopping.IsCancellationRequested)
        {
            // "server stopped" would leave open whether a write was applied. After this, clients try another member.
            exchange.RefuseUnread();
        }
        else
        {
            ledger.Began(served);
            return served.IsUnary
                ? AnswerAsync(exchange, served, patience)
                : StreamAsync(exchange, served, patience);
        }

        return Task.CompletedTask;
    }

    private async Task AnswerAsync(Exchange exchange, ServedMethod served, TimeSpan patience)
    {
        CallLife life = exchange.BeginLife(patience);
        var hasAnswered = false;
        try
        {
            IMessage request = await ReadAsync(exchange.Input, served.Method.RequestReader).ConfigureAwait(false);
            ServerCall call = CallOf(exchange, life);
            Reply reply = await services.CallAsync(served.Method, request, call).ConfigureAwait(false);
            exchange.Response.Headers.ContentType = GrpcHeaders.ContentTypeGrpc;
            hasAnswered = true;
            metrics.ClientSent.Add(await reply.WriteFrameAsync(exchange.Output).ConfigureAwait(false));
            End(exchange, hasAnswered, default);
            ledger.Ended(served, GrpcStatusCode.OK, life, request);
        }
        catch (Exception e)
        {
            End(exchange, hasAnswered, ledger.Failed(served, e, life));
        }
        finally
        {
            exchange.EndLife();
        }
    }

    private async Task StreamAsync(Exchange exchange, ServedMethod served, TimeSpan patience)
    {
        exchange.AllowSilence();
        CallLife life = exchange.BeginLife(patience);
        var stream = new GrpcStream(exchange, served, _frames, life, metrics);
        try
        {
            await services.StreamAsync(served.Method, stream, CallOf(exchange, life)).ConfigureAwait(false);
            End(exchange, stream.HasWritten, default);
            ledger.Ended(served, GrpcStatusCode.OK, life);
        }
        catch (Exception e)
        {
            End(exchange, stream.HasWritten, ledger.Failed(served, e, life));
        }
        finally
        {
            exchange.EndLife();
        }
    }

    /// <summary>Reads the one message of the request (G2).</summary>
    /// <remarks>The message's declared length is checked before its payload is waited for (G3).</remarks>
    private async ValueTask<IMessage> ReadAsync(PipeReader input, MessageParser parser)
    {
        IMessage? request = null;
        while (true)
        {
            ReadResult read = await GrpcStream.ReadAsync(input, CancellationToken.None).ConfigureAwait(false);
            ReadOnlySequence<byte> rest = read.Buffer;
            try
            {
                while (_frames.TryRead(ref rest, out ReadOnlySequence<byte> payload))
                {
                    request = request is null
                        ? parser.ParseFrom(payload)
                        : throw new GrpcFrameException(GrpcStatusCode.Internal,
                            "the call takes one message, but got more");
                    metrics.ClientReceived.Add(GrpcFrameWriter.PrefixBytes + payload.Length);
                }

                if (read.IsCompleted)
                {
                    GrpcFrameReader.CheckEnd(rest);
                    return request ?? throw new GrpcFrameException(
                        GrpcStatusCode.Internal, "the call takes one message, but got none");
                }
            }
            finally
            {
                input.AdvanceTo(rest.Start, rest.End);
            }
        }
    }

    private static ServerCall CallOf(Exchange exchange, CallLife life)
    {
        IHeaderDictionary headers = exchange.Request.Headers;
        string? token = headers[GrpcHeaders.Token];
        return new ServerCall
        {
            Token = token ?? headers.Authorization,
            ClientApiVersion = headers[GrpcHeaders.ClientApiVersion],
            CertifiedName = exchange.CertifiedName,
            RequiresLeader = headers[GrpcHeaders.RequireLeader] == GrpcHeaders.RequireLeaderTrue,
            Life = life,
        };
    }

    // An error before the first message goes into the headers, one after it into the trailers (G4).
    private static void End(Exchange exchange, bool hasAnswered, in CallOutcome outcome)
    {
        if (hasAnswered)
        {
            Say(exchange.Trailers, outcome);
        }
        else
        {
            Refuse(exchange, outcome);
        }
    }

    /// <summary>Answers without a message: one frame of headers that ends the stream (G4).</summary>
    private static void Refuse(Exchange exchange, in CallOutcome outcome)
    {
        exchange.Response.Headers.ContentType = GrpcHeaders.ContentTypeGrpc;
        Say(exchange.Response.Headers, outcome);
    }

    private static void Say(IHeaderDictionary headers, in CallOutcome outcome)
    {
        headers.GrpcStatus = GrpcStatus.Format(outcome.Status);
        if (outcome.Text is { Length: > 0 } text)
        {
            headers.GrpcMessage = GrpcMessageText.Encode(text);
        }
    }
}
