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
    public async Task<KeyValue?> GetAsync(string key) =>
        (await ReadAsync(key).ConfigureAwait(false)).Kvs.FirstOrDefault();

    /// <summary>The same, with the revision of the read in the header.</summary>
    public Task<RangeResponse> ReadAsync(string key)
    {
        var done = new TaskCompletionSource<RangeResponse>(continuations);
        _committer.Add(new Part(key, done));
        return done.Task;
    }

    private static async Task ReadAsync(EtcdCommitStore store, List<Part> parts)
    {
        IGrouping<string, Part>[] keys = [.. parts.GroupBy(part => part.Key, StringComparer.Ordinal)];
        var request = new TxnRequest { Success = { keys.Select(same => Op.Get(same.Key)) } };
        TxnResponse answer = await store.TxnAsync(request).ConfigureAwait(false);
        for (int i = 0; i < keys.Length; i++)
        {
            RangeResponse found = answer.Responses[i].ResponseRange;
            found.Header = answer.Header;
            foreach (Part part in keys[i])
            {
                part.Done.SetResult(found);
            }
        }
    }

    private sealed record Part(string Key, TaskCompletionSource<RangeResponse> Done) : IGroupPart
    {
        public string? ContestedKey => null;

        public int RequestBytes => 3 * Key.Length;

        public int PayloadBytes => 0;

        public CancellationToken Cancel => default;

        public bool IsSettled => Done.Task.IsCompleted;

        public void Fail(Exception failure) => Done.TrySetException(failure);
    }
}
