using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace Benchmarks.Migration;

/// <summary>Sees what happens to some keys, and may write others.</summary>
internal sealed class Spectator : IAsyncDisposable
{
    private readonly IEtcdWatcher _watcher;

    private Spectator(IEtcdWatcher watcher, Func<IReadOnlyList<Event>, ValueTask<bool>> see)
    {
        _watcher = watcher;
        Over = ReadAsync(see);
    }

    /// <summary>Completes when it has seen enough; fails if it cannot go on.</summary>
    public Task Over { get; }

    /// <summary>Begins with what is written from now on.</summary>
    /// <param name="etcd">The store.</param>
    /// <param name="prefix">Of the keys.</param>
    /// <param name="see">Answers whether that was enough. What happens until it does comes together afterwards.</param>
    public static async Task<Spectator> BeginAsync(
        IEtcdClient etcd, string prefix, Func<IReadOnlyList<Event>, ValueTask<bool>> see)
    {
        IEtcdWatcher watcher = etcd.Watch.Open(new WatchSpec(KeyRange.Prefix(prefix)));
        await watcher.Created.ConfigureAwait(false);
        return new Spectator(watcher, see);
    }

    public ValueTask DisposeAsync() => _watcher.DisposeAsync();

    private async Task ReadAsync(Func<IReadOnlyList<Event>, ValueTask<bool>> see)
    {
        await foreach (WatchBatch batch in _watcher.ReadAllAsync().ConfigureAwait(false))
        {
            if (await see(batch.Events).ConfigureAwait(false))
            {
                break;
            }
        }
    }
}
