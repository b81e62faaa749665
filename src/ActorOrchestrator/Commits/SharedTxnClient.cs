using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Commits;

/// <summary>Lets small transactions of concurrent callers share a request. Thread-safe.</summary>
/// <param name="marker">Put by each request that may write. Before 3.5.33, 3.6.14 and 3.7.1, etcd looks for puts
/// only at the top of a request when it enforces its quota. Later releases also count nested ones.</param>
/// <param name="continuations">Where callers continue.</param>
internal sealed class SharedTxnClient(ICommitStore store, EtcdKey marker, TaskCreationOptions continuations)
{
    private readonly GroupCommitter<Part> _committer = new(parts => CommitAsync(store, marker, parts));

    /// <param name="key">The only key that it may write.</param>
    /// <param name="request">Harmless when it is repeated.</param>
    /// <param name="cancel">Stops waiting.</param>
    /// <exception cref="EtcdException">Its request has failed, or the one that it waited for.</exception>
    public Task<TxnResponse> SendAsync(EtcdKey key, TxnRequest request, CancellationToken cancel)
    {
        var done = new TaskCompletionSource<TxnResponse>(continuations);
        _committer.Add(new Part(key.Bytes.ToStringUtf8(), request, done, cancel));
        return done.Task.WaitAsync(cancel);
    }

    private static async Task CommitAsync(ICommitStore store, EtcdKey marker, List<Part> parts)
    {
        var request = new TxnRequest { Success = { parts.Select(part => Op.Txn(part.Request)) } };
        if (parts.Exists(part => part.Request.Success.Any(op => op.RequestPut is not null)))
        {
            request.Success.Add(Op.Put(marker.Bytes, ByteString.Empty));
        }

        TxnResponse answer = await store.TxnAsync(request).ConfigureAwait(false);
        for (int i = 0; i < parts.Count; i++)
        {
            parts[i].Done.SetResult(answer.Responses[i].ResponseTxn);
        }
    }

    private sealed record Part(
        string ContestedKey, TxnRequest Request, TaskCompletionSource<TxnResponse> Done, CancellationToken Cancel)
        : IGroupPart
    {
        public int RequestBytes { get; } = Request.CalculateSize();

        public int PayloadBytes => RequestBytes;

        public bool IsSettled => Done.Task.IsCompleted;

        public void Fail(Exception failure) => Done.TrySetException(failure);
    }
}
