using System.Buffers;
using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd.Channels;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Maintaining;

/// <summary>Reads a snapshot at the pace of its reader: what was not read yet holds the server back.</summary>
internal sealed class SnapshotReader : IStreamSink
{
    // An endpoint that is not reached makes the client choose another. A cluster of seven works without three.
    private const int MaxAttempts = 4;

    private readonly Lock _gate = new();
    private readonly TaskCreationOptions _continuations;
    private readonly bool _isLastAttempt;
    private readonly Queue<(SnapshotResponse Blob, int Bytes)> _blobs = new();
    private TaskCompletionSource? _signal;
    private EtcdException? _failure;
    private bool _ended;

    private SnapshotReader(TaskCreationOptions continuations, bool isLastAttempt) =>
        (_continuations, _isLastAttempt) = (continuations, isLastAttempt);

    private bool IsRetried => !_isLastAttempt && _failure is { Sent: SendState.NotSent };

    public static async IAsyncEnumerable<SnapshotResponse> ReadAsync(
        IEtcdCalls calls, CallOptions options, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        for (int attempt = 1; ; attempt++)
        {
            var reader = new SnapshotReader(calls.Continuations, isLastAttempt: attempt == MaxAttempts);
            OpenStream stream = await calls.OpenStreamAsync(
                EtcdMethods.Snapshot, options, CallLane.Calls, readsSlowly: true, reader, cancellationToken)
                .ConfigureAwait(false);
            try
            {
                stream.Call.Send(new SnapshotRequest(), last: true);
                while (await reader.NextAsync(cancellationToken).ConfigureAwait(false) is var (blob, bytes))
                {
                    stream.Call.Consumed(bytes);
                    yield return blob;
                }
            }
            finally
            {
                stream.Call.Abort();
            }

            if (!reader.IsRetried)
            {
                yield break;
            }
        }
    }

    /// <inheritdoc/>
    public void OnMessage(ReadOnlySequence<byte> message)
    {
        try
        {
            var blob = SnapshotResponse.Parser.ParseFrom(message);
            Wake(() => _blobs.Enqueue((blob, (int)message.Length)));
        }
        catch (InvalidProtocolBufferException e)
        {
            OnEnd(new EtcdException(
                EtcdErrorTexts.AnswerLost.Code, GrpcStatusCode.Internal, e.Message, ErrorClass.Transient,
                SendState.Answered,
                $"{EtcdErrorTexts.AnswerLost.Code}  Snapshot sent an unreadable message: {e.Message}",
                e));
        }
    }

    /// <inheritdoc/>
    public void OnEnd(EtcdException? failure) => Wake(() =>
    {
        _failure ??= failure;
        _ended = true;
    });

    private void Wake(Action change)
    {
        TaskCompletionSource? signal;
        lock (_gate)
        {
            change();
            signal = _signal;
            _signal = null;
        }

        signal?.TrySetResult();
    }

    private async ValueTask<(SnapshotResponse Blob, int Bytes)?> NextAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            TaskCompletionSource wait;
            lock (_gate)
            {
                if (_blobs.TryDequeue(out (SnapshotResponse Blob, int Bytes) next))
                {
                    return next;
                }

                if (_ended)
                {
                    return _failure is null || IsRetried ? null : throw _failure;
                }

                wait = _signal = new TaskCompletionSource(_continuations);
            }

            await Pause.UntilAsync(wait, cancellationToken).ConfigureAwait(false);
        }
    }
}
