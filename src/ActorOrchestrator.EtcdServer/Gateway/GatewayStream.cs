using System.Buffers;
using System.IO.Pipelines;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Gateway;

/// <summary>The messages of a call in JSON: objects one after the other in the request, lines in the answer.
/// </summary>
/// <param name="exchange">Carries them.</param>
/// <param name="served">Whose messages.</param>
/// <param name="maxBytes">Of one object.</param>
/// <param name="life">Knows when the call is over.</param>
/// <param name="figures">Counts the messages.</param>
internal sealed class GatewayStream(
    Exchange exchange, ServedMethod served, long maxBytes, CallLife life, GrpcFigures figures) : IServerStream
{
    private readonly PipeReader _input = exchange.Input;
    private readonly GatewayLines _lines = new(exchange.Output);
    private JsonObjects _objects;

    /// <summary>The request that was read last.</summary>
    public IMessage? Request { get; private set; }

    /// <summary>Whether the answer has begun.</summary>
    public bool HasWritten { get; private set; }

    /// <inheritdoc/>
    /// <exception cref="System.Text.Json.JsonException">It is not JSON, or not that of the message.</exception>
    public async ValueTask<IMessage?> ReadAsync()
    {
        if (Request is not null && !served.Method.RequestStreams)
        {
            return null;
        }

        while (true)
        {
            ReadResult read = await GrpcStream.ReadAsync(_input, life.Cancelled).ConfigureAwait(false);
            ReadOnlySequence<byte> rest = read.Buffer;
            SequencePosition seen = rest.End;
            try
            {
                if (_objects.TryTake(ref rest, out ReadOnlySequence<byte> json))
                {
                    seen = rest.Start;
                    return Parse(json);
                }

                if (rest.Length > maxBytes)
                {
                    throw new GrpcFrameException(
                        GrpcStatusCode.ResourceExhausted,
                        $"grpc: received message larger than max ({rest.Length} vs. {maxBytes})");
                }

                if (read.IsCompleted)
                {
                    ReadOnlySequence<byte> last = rest;
                    rest = rest.Slice(rest.End);
                    return ReadLast(last);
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
            GatewayAnswer.Begin(exchange, GrpcStatusCode.OK);
            HasWritten = true;
        }

        figures.Sent(served);
        _lines.Add("result", json => ProtoJson.Write(json, reply.ToMessage(served.Method.ResponseReader)));
    }

    /// <inheritdoc/>
    public async ValueTask FlushAsync()
    {
        if (!await _lines.SendAsync(life.Cancelled).ConfigureAwait(false))
        {
            throw new OperationCanceledException("The client disconnected.");
        }
    }

    /// <summary>Sends what was not flushed.</summary>
    public ValueTask EndAsync() => _lines.IsEmpty ? ValueTask.CompletedTask : FlushAsync();

    /// <summary>Ends the stream with an error. The call may be over by then.</summary>
    /// <param name="outcome">The error.</param>
    /// <param name="isUnreadable">Whether the request could not be read. With that, etcd begins no stream.</param>
    public async ValueTask FailAsync(CallOutcome outcome, bool isUnreadable = false)
    {
        if (HasWritten)
        {
            _lines.Add("error", json => GatewayAnswer.WriteStreamOutcome(json, outcome));
            await _lines.SendAsync(CancellationToken.None).ConfigureAwait(false);
        }
        else if (served.Method.ResponseStreams && !isUnreadable)
        {
            GatewayAnswer.WriteStreamError(exchange, outcome);
        }
        else
        {
            GatewayAnswer.WriteError(exchange, outcome);
        }
    }

    // Nothing is an object without fields, for a method that needs one. What is no object is the parser's to refuse.
    private IMessage? ReadLast(in ReadOnlySequence<byte> rest) =>
        ProtoJson.IsBlank(rest) && served.Method.RequestStreams ? null : Parse(rest);

    private IMessage Parse(in ReadOnlySequence<byte> json)
    {
        figures.Received(served);
        return Request = ProtoJson.Read(json, served.Method.RequestReader);
    }
}
