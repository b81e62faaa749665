using ActorOrchestrator.Campaign;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Etcd.Watching;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>Reads pages and watches, and hands what comes to a loop, one batch at a time. It decides nothing.</summary>
internal sealed class FeedClient(IEtcdClient etcd, KeyRange range, TimeSpan timeout, IPeer loop) : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private IEtcdWatcher? _watcher;
    private IAsyncEnumerator<WatchBatch>? _batches;
    private bool _isReplacement;

    /// <summary>Whether the watch has gone on over another stream since it was opened after a list.</summary>
    public bool WasInterrupted => _isReplacement || _watcher is EtcdWatcher { WasInterrupted: true };

    /// <summary>The client's latest evidence that the store was replaced; another object for each time.</summary>
    public string? StoreChange => etcd.Status.StoreChanged;

    /// <summary>Reads a page.</summary>
    public void Read(long number, RangeRequest request, long askedAt = 0) =>
        _ = ReadAsync(number, request, askedAt: askedAt);

    /// <summary>Reads the first page of a listing, which then shows the hold if the store was restored.</summary>
    public void ReadFirst(long number, RangeRequest request, RestoreClient? restore) =>
        _ = ReadAsync(number, request, restore);

    /// <summary>Opens the watch, in the place of the one before.</summary>
    public void Open(long fromRevision)
    {
        _isReplacement = _watcher is not null;
        Close();
        _watcher = etcd.Watch.Open(new WatchSpec(range) { StartRevision = fromRevision, ProgressNotify = true });
        _batches = _watcher.ReadAllAsync(CancellationToken.None).GetAsyncEnumerator();
    }

    /// <summary>Asks the open watch for its next batch. One question at a time.</summary>
    public void Next(long number) => _ = NextAsync(number, _batches!);

    /// <summary>Asks the server to show that the stream lives.</summary>
    public void AskForProgress() => etcd.Watch.RequestProgress();

    public void Close()
    {
        // The reader that waits for a batch ends with the watcher; nobody listens to it any more.
        _ = _watcher?.DisposeAsync().AsTask();
        _watcher = null;
    }

    public void Dispose()
    {
        Close();
        _stopping.Cancel();
        _stopping.Dispose();
    }

    // Nobody is there any more for what comes after the end.
    private void Tell(ILocalMessage message)
    {
        if (!_stopping.IsCancellationRequested)
        {
            loop.Tell(message, loop);
        }
    }

    private async Task ReadAsync(long number, RangeRequest request, RestoreClient? restore = null, long askedAt = 0)
    {
        WatcherProtocol.PageRead read;
        try
        {
            if (restore is not null)
            {
                await restore.CheckAsync(_stopping.Token).ConfigureAwait(false);
            }

            RangeResponse page = await etcd.Kv
                .RangeAsync(request, new CallOptions { Deadline = timeout }, _stopping.Token)
                .ConfigureAwait(false);
            read = new WatcherProtocol.PageRead(number, page, null);
        }
        catch (Exception failure)
        {
            read = new WatcherProtocol.PageRead(number, null, StoreFailure.Of(failure));
        }

        Tell(read with { AskedAt = askedAt });
    }

    private async Task NextAsync(long number, IAsyncEnumerator<WatchBatch> batches)
    {
        WatcherProtocol.BatchRead read;
        try
        {
            read = await batches.MoveNextAsync().ConfigureAwait(false)
                ? new WatcherProtocol.BatchRead(number, batches.Current, null)
                : new WatcherProtocol.BatchRead(
                    number, null, new StoreFailure(ErrorClass.Transient, "AO-WAT-2002", "the watch was closed"));
        }
        catch (Exception failure)
        {
            read = new WatcherProtocol.BatchRead(number, null, StoreFailure.Of(failure));
        }

        Tell(read);
    }
}
