using System.Buffers;
using System.IO.Pipelines;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>The messages of a call over HTTP/2 with several of them.</summary>
internal sealed class GrpcStream(
    Exchange exchange, ServedMethod served, GrpcFrameReader frames, CallLife life, ServerMetrics metrics)
    : IServerStream
{
    private readonly PipeReader _input = exchange.Input;
    private readonly PipeWriter _output = exchange.Output;

    /// <summary>Whether the answer has a message: its end goes into the trailers then.</summary>
    public bool HasWritten { get; private set; }

    /// <summary>Reads from a client that may go away meanwhile.</summary>
    /// <exception cref="OperationCanceledException">It did, or the token was cancelled.</exception>
    public static async ValueTask<ReadResult> ReadAsync(PipeReader input, CancellationToken cancelled)
    {
        try
        {
            return await input.ReadAsync(cancelled).ConfigureAwait(false);
        }
        catch (IOException e)
        {
            throw new OperationCanceledException("The client disconnected.", e);
        }
    }

    /// <inheritdoc/>
    public async ValueTask<IMessage?> ReadAsync()
    {
        while (true)
        {
            ReadResult read = await ReadAsync(_input, life.Cancelled).ConfigureAwait(false);
            ReadOnlySequence<byte> rest = read.Buffer;
            SequencePosition seen = rest.End;
            try
            {
                if (frames.TryRead(ref rest, out ReadOnlySequence<byte> payload))
                {
                    // What follows has not been looked at, so the next read does not wait.
                    seen = rest.Start;
                    metrics.ClientReceived.Add(GrpcFrameWriter.PrefixBytes + payload.Length);
                    metrics.Grpc.Received(served);
                    return served.Method.RequestReader.ParseFrom(payload);
                }

                if (read.IsCompleted)
                {
                    GrpcFrameReader.CheckEnd(rest);
                    return null;
                }
            }
            finally
            {
                _input.AdvanceTo(rest.Start, seen);
            }
        }
    }

    /// <inheritdoc/>
    public void Write(Reply reply)
    {
        if (!HasWritten)
        {
            exchange.Response.Headers.ContentType = GrpcHeaders.ContentTypeGrpc;
            HasWritten = true;
        }

        metrics.Grpc.Sent(served);
        metrics.ClientSent.Add(reply.WriteFrameTo(_output));
    }

    /// <inheritdoc/>
    public async ValueTask FlushAsync()
    {
        FlushResult flush = await _output.FlushAsync(life.Cancelled).ConfigureAwait(false);
        if (flush.IsCompleted || flush.IsCanceled)
        {
            throw new OperationCanceledException("The client disconnected.");
        }
    }
}
