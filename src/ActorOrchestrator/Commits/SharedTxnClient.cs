using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Commits;

/// <summary>Lets small transactions of concurrent callers share a request. One is under way at a time, and the next has
/// all that came meanwhile, so a single caller does not wait. Thread-safe.</summary>
/// <param name="etcd">The store.</param>
/// <param name="marker">Put by each request that may write. etcd looks for puts only at the top of a request when it
/// enforces its quota.</param>
/// <param name="continuations">Where callers go on.</param>
internal sealed class SharedTxnClient(IEtcdClient etcd, EtcdKey marker, TaskCreationOptions continuations)
{
    private readonly Lock _gate = new();
    private readonly Queue<Part> _waiting = new();
    private bool _isSending;

    /// <param name="key">The only key that it may write: etcd refuses a request that writes one twice.</param>
    /// <param name="request">Harmless when it is repeated.</param>
    /// <param name="cancel">Stops waiting.</param>
    /// <exception cref="EtcdException">Its request has failed, or the one that it waited for.</exception>
    public Task<TxnResponse> SendAsync(EtcdKey key, TxnRequest request, CancellationToken cancel)
    {
        var part = new Part(key, request, new TaskCompletionSource<TxnResponse>(continuations), cancel);
        bool wasSending;
        lock (_gate)
        {
            _waiting.Enqueue(part);
            (wasSending, _isSending) = (_isSending, true);
        }

        if (!wasSending)
        {
            _ = SendAllAsync();
        }

        return part.Done.Task.WaitAsync(cancel);
    }

    private async Task SendAllAsync()
    {
        while (Take(isFailed: false) is { Count: > 0 } parts)
        {
            try
            {
                TxnResponse answer = await etcd.Kv.TxnAsync(
                    RequestOf(parts), new CallOptions { Repeat = RepeatRule.Idempotent }, CancellationToken.None)
                    .ConfigureAwait(false);
                for (int i = 0; i < parts.Count; i++)
                {
                    parts[i].Done.SetResult(answer.Responses[i].ResponseTxn);
                }
            }
            catch (Exception failure)
            {
                // Otherwise the last of many callers would wait for a deadline of each request before its own.
                parts.AddRange(Take(isFailed: true));
                parts.ForEach(part => part.Done.TrySetException(failure));
            }
        }
    }

    private TxnRequest RequestOf(List<Part> parts)
    {
        var request = new TxnRequest { Success = { parts.Select(part => Op.Txn(part.Request)) } };
        if (parts.Exists(part => part.Request.Success.Any(op => op.RequestPut is not null)))
        {
            request.Success.Add(Op.Put(marker.Bytes, ByteString.Empty));
        }

        return request;
    }

    private List<Part> Take(bool isFailed)
    {
        List<Part> parts = [];
        HashSet<EtcdKey> keys = [];
        long bytes = 0;
        lock (_gate)
        {
            while (_waiting.TryPeek(out Part? next)
                && (isFailed || (TxnBatch.HasRoomAfter(parts.Count, bytes) && !keys.Contains(next.Key))))
            {
                _waiting.Dequeue();
                if (!next.Cancel.IsCancellationRequested)
                {
                    parts.Add(next);
                    keys.Add(next.Key);
                    bytes += next.Request.CalculateSize();
                }
            }

            _isSending = isFailed || parts.Count > 0;
        }

        return parts;
    }

    private sealed record Part(
        EtcdKey Key, TxnRequest Request, TaskCompletionSource<TxnResponse> Done, CancellationToken Cancel);
}
