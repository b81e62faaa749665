using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Messaging.Mailboxes;

/// <summary>One lease of a mailbox, the watch on its keys, and the requests that wait under it. Thread-safe.</summary>
/// <remarks>
/// <para>
/// Keys are named after the lease and numbered, so none is used twice. The watch is confirmed before the first put: one
/// that starts in the past would be served by etcd only every 100 ms.
/// </para>
/// <para>
/// The watch only brings answers early. That a request was <i>not</i> carried out is always read from the store: the
/// key was deleted while it had its first version.
/// </para>
/// <para>
/// A put whose response was lost may still arrive, at any time. It does no harm while its key exists, nor once the
/// lease is gone. So such a key is never deleted by itself, only by revoking the lease.
/// </para>
/// </remarks>
internal sealed class MailboxLeaseClient
{
    // Each put adds one key, so this keeps up, and it fits under the lowest limit of operations.
    private const int DeletesPerPut = 4;

    // How long requests are taken; the lease outlives the last one by its timeout and by Reserve.
    private static readonly TimeSpan Term = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Reserve = TimeSpan.FromSeconds(10);

    // How long the watch may take to be confirmed, or to tell what is known to have happened.
    private static readonly TimeSpan WatchDelay = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private readonly IEtcdClient _etcd;
    private readonly string _folder;
    private readonly TimeProvider _time;
    private readonly bool _staysOpen;
    private readonly long _openedAt;
    private readonly TimeSpan _ttl;
    private readonly TaskCompletionSource<Exception?> _opened = new();
    private readonly Dictionary<ByteString, Request> _waiting = [];
    private readonly Queue<ByteString> _answered = new();
    private ITimer? _termOver;
    private IEtcdWatcher? _watcher;
    private long _lease;
    private long _sent;
    private int _senders = 1;
    private bool _isRetired;
    private bool _isWatchLost;

    /// <summary>Whoever makes it has entered it, and calls <see cref="Open"/>.</summary>
    public MailboxLeaseClient(IEtcdClient etcd, string folder, TimeProvider time, TimeSpan timeout, bool staysOpen)
    {
        (_etcd, _folder, _time, _staysOpen) = (etcd, folder, time, staysOpen);
        _openedAt = time.GetTimestamp();
        _ttl = timeout + Term + Reserve;
    }

    private static CallOptions Idempotent => new() { Repeat = RepeatRule.Idempotent };

    private static CallOptions Once => new() { EndsAtElection = true };

    // Nobody waits long for cleaning up: the lease expires, too.
    private static CallOptions Briefly => Idempotent with { Deadline = TimeSpan.FromSeconds(2) };

    private string Prefix => string.Create(CultureInfo.InvariantCulture, $"{_folder}{_lease:x16}");

    public void Open() => _ = OpenAsync();

    /// <summary>Reserves a place for one call of <see cref="SendAsync"/>, unless the lease might end before it does.
    /// </summary>
    public bool TryEnter(TimeSpan timeout)
    {
        lock (_gate)
        {
            if (_isRetired || _time.GetElapsedTime(_openedAt) + timeout + Reserve > _ttl)
            {
                return false;
            }

            _senders++;
            return true;
        }
    }

    /// <summary>Takes no more requests, and closes when the last one has its outcome.</summary>
    public void Retire()
    {
        bool isLast;
        lock (_gate)
        {
            isLast = !_isRetired && _senders == 0;
            _isRetired = true;
        }

        if (isLast)
        {
            _ = CloseAsync();
        }
    }

    /// <inheritdoc cref="MailboxClient.SendAsync"/>
    public async Task<Delivery> SendAsync(
        ByteString value, TimeSpan timeout, Compare? condition, CancellationToken cancel)
    {
        Request? request = null;
        Delivery? delivery = null;
        try
        {
            // Each sender waits on a task of its own, so that all of them continue on the thread that opened.
            await CompletesAsync(_opened.Task, _ttl, cancel).ConfigureAwait(false);
            if (await _opened.Task.ConfigureAwait(false) is { } failure)
            {
                return new Delivery.Failed(failure, MayBeDone: false);
            }

            request = Register();
            return delivery = await PutAsync(request, value, condition, cancel).ConfigureAwait(false)
                ?? await HearAsync(request, timeout, cancel).ConfigureAwait(false);
        }
        catch (EtcdException failure)
        {
            Retire();
            return new Delivery.Failed(failure, MayBeDone: true);
        }
        finally
        {
            await LeaveAsync(request, delivery).ConfigureAwait(false);
        }
    }

    private async Task OpenAsync()
    {
        Exception? failure = null;
        try
        {
            var grant = new LeaseGrantRequest { TTL = (long)Math.Ceiling(_ttl.TotalSeconds) };
            LeaseGrantResponse granted = await _etcd.Lease.GrantAsync(grant).ConfigureAwait(false);
            _lease = granted.ID;
            var spec = new WatchSpec(KeyRange.Prefix(Prefix));
            _watcher = _etcd.Watch.Open(spec);
            if (await CompletesAsync(_watcher.Created, WatchDelay, default).ConfigureAwait(false))
            {
                await _watcher.Created.ConfigureAwait(false);
            }
            else
            {
                // It would miss the answers that come before it is confirmed.
                await _watcher.DisposeAsync().ConfigureAwait(false);
                _watcher = _etcd.Watch.Open(spec with { StartRevision = granted.Header.Revision + 1 });
            }

            _ = WatchAsync(_watcher);
            _termOver = _time.CreateTimer(_ => Retire(), null, Term, Timeout.InfiniteTimeSpan);
        }
        catch (Exception fault)
        {
            failure = fault;
            Retire();
        }

        _opened.SetResult(failure);
    }

    private Request Register()
    {
        lock (_gate)
        {
            string key = string.Create(CultureInfo.InvariantCulture, $"{Prefix}{++_sent:x8}");
            var request = new Request(ByteString.CopyFromUtf8(key));
            _waiting.Add(request.Key, request);
            if (_isWatchLost)
            {
                request.Heard.SetResult(null);
            }

            return request;
        }
    }

    /// <returns>Null if it is stored.</returns>
    private async Task<Delivery?> PutAsync(
        Request request, ByteString value, Compare? condition, CancellationToken cancel)
    {
        // A repeated put must not overwrite the answer.
        var put = new TxnRequest
        {
            Compare = { Guard.CreateRevision(KeyRange.Single(request.Key)).EqualTo(0) },
            Success = { Op.Put(request.Key, value, _lease) },
        };
        if (condition is not null)
        {
            put.Compare.Add(condition);
        }

        lock (_gate)
        {
            while (put.Success.Count <= DeletesPerPut && _answered.TryDequeue(out ByteString? answered))
            {
                put.Success.Add(Op.Delete(KeyRange.Single(answered)));
            }
        }

        try
        {
            long watchedFrom = _watcher!.NextRevision;
            request.IsInDoubt = true;
            TxnResponse stored = await _etcd.Kv.TxnAsync(put, Once, cancel).ConfigureAwait(false);
            request.IsInDoubt = false;
            if (stored.Header.Revision < watchedFrom)
            {
                // The store was restored from a backup: the watch waits for revisions that are yet to come.
                OnWatchLost();
            }

            if (!stored.Succeeded && condition is not null)
            {
                return new Delivery.Unmet();
            }
        }
        catch (EtcdException failure) when (failure.Class is not ErrorClass.Ambiguous)
        {
            request.IsInDoubt = false;
            if (!IsLeaseGone(failure))
            {
                return new Delivery.Failed(failure, MayBeDone: false);
            }

            Retire();
            return new Delivery.Withdrawn(TimedOut: false);
        }
        catch (EtcdException)
        {
            Retire();
            try
            {
                await _etcd.Kv.TxnAsync(put, Idempotent, cancel).ConfigureAwait(false);
            }
            catch (EtcdException) when (request.Heard.Task.IsCompleted)
            {
                // The first one has arrived, and the watch has told the rest.
            }
        }

        return null;
    }

    private async Task<Delivery> HearAsync(Request request, TimeSpan timeout, CancellationToken cancel)
    {
        Task<Event?> heard = request.Heard.Task;
        bool timedOut = !await CompletesAsync(heard, timeout, cancel).ConfigureAwait(false);
        if (timedOut || await heard.ConfigureAwait(false) is null)
        {
            if (await WithdrawAsync(request, timedOut, cancel).ConfigureAwait(false) is { } known)
            {
                return known;
            }

            if (!await CompletesAsync(heard, WatchDelay, cancel).ConfigureAwait(false))
            {
                throw AnswerLost();
            }
        }

        Event change = await heard.ConfigureAwait(false) ?? throw AnswerLost();
        if (change.Type is Event.Types.EventType.Put)
        {
            return OutcomeOf(change.Kv, timedOut);
        }

        // The lease is gone, and the key with it. A watch can have a gap, if the store was restored under it.
        Retire();
        var before = new RangeRequest { Key = request.Key, Revision = change.Kv.ModRevision - 1 };
        RangeResponse last = await _etcd.Kv.RangeAsync(before, default, cancel).ConfigureAwait(false);
        return last.Kvs is [var kv] ? OutcomeOf(kv, timedOut) : throw AnswerLost();
    }

    /// <returns>Null if the key is gone, and only the watch can tell how it ended.</returns>
    private async Task<Delivery?> WithdrawAsync(Request request, bool timedOut, CancellationToken cancel)
    {
        var key = KeyRange.Single(request.Key);
        TxnBuilder withdrawal = request.IsInDoubt
            ? Etcd.Txn.Of(Op.Get(key))
            : Etcd.Txn.When(Guard.Version(key).EqualTo(1)).Then(Op.Get(key), Op.Delete(key)).Else(Op.Get(key));
        TxnResponse found = await withdrawal.CommitAsync(_etcd.Kv, Idempotent, cancel).ConfigureAwait(false);
        if (found.Responses[0].ResponseRange.Kvs is not [var kv])
        {
            return null;
        }

        if (kv.Version > 1)
        {
            // The watch has not brought this answer, so it is not trusted with further ones.
            Retire();
        }
        else if (request.IsInDoubt)
        {
            await RevokeAsync().ConfigureAwait(false);
            return null;
        }

        return OutcomeOf(kv, timedOut);
    }

    private async Task WatchAsync(IEtcdWatcher watcher)
    {
        try
        {
            await foreach (WatchBatch batch in watcher.ReadAllAsync().ConfigureAwait(false))
            {
                foreach (Event change in batch.Events.Where(change => change.Kv.Version != 1))
                {
                    Request? request;
                    lock (_gate)
                    {
                        request = _waiting.GetValueOrDefault(change.Kv.Key);
                    }

                    request?.Heard.TrySetResult(change);
                }
            }
        }
        catch (EtcdException)
        {
            // Compacted or refused. Each sender asks the store itself, and a new watch meets a refusal that lasts.
        }
        finally
        {
            OnWatchLost();
        }
    }

    private void OnWatchLost()
    {
        Request[] waiting;
        lock (_gate)
        {
            _isWatchLost = true;
            waiting = [.. _waiting.Values];
        }

        Retire();
        foreach (Request request in waiting)
        {
            request.Heard.TrySetResult(null);
        }
    }

    /// <param name="request">Null if it got no key.</param>
    /// <param name="delivery">Null if its sender gave up.</param>
    private async Task LeaveAsync(Request? request, Delivery? delivery)
    {
        bool isLast;
        bool isAnswered = delivery is Delivery.Answered;
        lock (_gate)
        {
            if (request is not null)
            {
                _waiting.Remove(request.Key);
            }

            if (isAnswered && _staysOpen && !request!.IsInDoubt)
            {
                _answered.Enqueue(request.Key);
            }

            _senders--;
            _isRetired |= request is { IsInDoubt: true } || (_senders == 0 && !_staysOpen);
            isLast = _isRetired && _senders == 0;
        }

        if (isLast && _staysOpen)
        {
            _ = CloseAsync();
        }
        else if (isLast)
        {
            await CloseAsync().ConfigureAwait(false);
        }
        else if (request is { IsInDoubt: true } && delivery is null)
        {
            await RevokeAsync().ConfigureAwait(false);
        }
        else if (request is { IsInDoubt: false } && (delivery is null || (isAnswered && !_staysOpen)))
        {
            await DeleteAsync(request.Key).ConfigureAwait(false);
        }
    }

    private async Task CloseAsync()
    {
        if (!_opened.Task.IsCompleted)
        {
            // Its only sender was cancelled, and does not wait for etcd.
            _ = _opened.Task.ContinueWith(
                _ => CloseAsync(), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously,
                TaskScheduler.Default);
            return;
        }

        _termOver?.Dispose();
        if (_watcher is not null)
        {
            await _watcher.DisposeAsync().ConfigureAwait(false);
        }

        if (_lease != 0)
        {
            await RevokeAsync().ConfigureAwait(false);
        }
    }

    private async Task RevokeAsync()
    {
        try
        {
            await _etcd.Lease.RevokeAsync(_lease, Briefly).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is EtcdException or ObjectDisposedException)
        {
            // It is gone, or it expires.
        }
    }

    private async Task DeleteAsync(ByteString key)
    {
        try
        {
            await _etcd.Kv.DeleteRangeAsync(new DeleteRangeRequest { Key = key }, Briefly).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is EtcdException or ObjectDisposedException)
        {
            // It ends with the lease.
            Retire();
        }
    }

    private async Task<bool> CompletesAsync(Task task, TimeSpan within, CancellationToken cancel)
    {
        await task.WaitAsync(within, _time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancel.ThrowIfCancellationRequested();
        return task.IsCompleted;
    }

    /// <summary>The outcome of a request, from the last version that its key has had or will have.</summary>
    private static Delivery OutcomeOf(KeyValue last, bool timedOut) => last.Version > 1
        ? new Delivery.Answered(last.Value, last.ModRevision)
        : new Delivery.Withdrawn(timedOut);

    private static bool IsLeaseGone(EtcdException failure) =>
        failure.Code.Equals(EtcdErrorTexts.LeaseNotFound.Code, StringComparison.Ordinal);

    private static EtcdException AnswerLost() => new(
        "AO-TXN-3003", GrpcStatusCode.Unknown, "", ErrorClass.Ambiguous, SendState.MaybeSent,
        "The request is no longer in etcd, and the history that shows its outcome cannot be read. It may have been "
            + "carried out: read before you repeat it.");

    private sealed class Request(ByteString key)
    {
        public ByteString Key => key;

        /// <summary>The answer or the deletion of the key; null if the watch is lost.</summary>
        public TaskCompletionSource<Event?> Heard { get; } = new();

        /// <summary>Whether a put of it may still be on its way.</summary>
        public bool IsInDoubt { get; set; }
    }
}
