using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Commits;

/// <summary>Lets the small reads of concurrent callers share a request. Thread-safe.</summary>
/// <remarks>Unlike <see cref="SharedTxnClient"/>, it nests no transactions, which etcd would pass through its log.
/// </remarks>
internal sealed class SharedReadClient(IEtcdClient etcd, TaskCreationOptions continuations)
{
    private readonly GroupCommitter<Part> _committer = new(parts => ReadAsync(new EtcdCommitStore(etcd), parts));

    /// <returns>Null if the key does not exist.</returns>
    /// <exception cref="EtcdException">Its request has failed, or the one that it waited for.</exception>
    public Task<KeyValue?> GetAsync(string key)
    {
        var done = new TaskCompletionSource<KeyValue?>(continuations);
        _committer.Add(new Part(key, done));
        return done.Task;
    }

    private static async Task ReadAsync(EtcdCommitStore store, List<Part> parts)
    {
        var request = new TxnRequest { Success = { parts.Select(part => Op.Get(part.ContestedKey)) } };
        TxnResponse answer = await store.TxnAsync(request).ConfigureAwait(false);
        for (int i = 0; i < parts.Count; i++)
        {
            parts[i].Done.SetResult(answer.Responses[i].ResponseRange.Kvs.FirstOrDefault());
        }
    }

    private sealed record Part(string ContestedKey, TaskCompletionSource<KeyValue?> Done) : IGroupPart
    {
        public int RequestBytes => 3 * ContestedKey.Length;

        public int PayloadBytes => 0;

        public CancellationToken Cancel => default;

        public bool IsSettled => Done.Task.IsCompleted;

        public void Fail(Exception failure) => Done.TrySetException(failure);
    }
}
