using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Cluster.Leasing;

/// <summary>One lease as a lock in etcd. Thread-safe.</summary>
/// <remarks>A request to etcd is never broken off, since its key would then live as long as the shared session. Only
/// the caller stops waiting, and a lock that comes too late is given back. Requests run one after the other.</remarks>
/// <param name="shared">The client and its sessions.</param>
/// <param name="rules">Prefix and times.</param>
/// <param name="name">Any text.</param>
/// <param name="owner">Stored as the value of the key.</param>
/// <param name="onAcquired">Told each token before the caller hears of the lease.</param>
internal sealed class LeaseClient(
    SharedClient shared, LeaseRules rules, string name, string owner, Action<FencingToken> onAcquired)
{
    private readonly Lock _gate = new();

    // Locks queue by prefix, so /user/a would wait for /user/a/b.
    private readonly string _key = $"{rules.Prefix}/{IdText.Escape(name)}";

    private Task _work = Task.CompletedTask;
    private TaskCompletionSource<bool>? _request;
    private Action<TenureEnd>? _onLost;
    private volatile HeldLock? _held;
    private volatile EtcdException? _trouble;
    private HeldLock? _unwanted;

    /// <summary>By the session's local deadline: false before etcd can give the lease to another.</summary>
    public bool IsHeld => _held is { Held: true };

    /// <returns>False only if etcd names another holder, or if it was released in between.</returns>
    /// <exception cref="TimeoutException">etcd was silent. The lease is not held.</exception>
    /// <exception cref="EtcdException">etcd refuses.</exception>
    public async Task<bool> AcquireAsync(Action<TenureEnd>? onLost)
    {
        TaskCompletionSource<bool> request;
        lock (_gate)
        {
            if (IsHeld)
            {
                _onLost = onLost ?? _onLost;
                return true;
            }

            // A paused process can ask again before it has heard of the loss.
            if (Drop(isLost: true) is not null && _onLost is { } tell)
            {
                _ = Task.Run(() => tell(TenureEnd.SessionLost), CancellationToken.None);
            }

            request = _request ?? Begin();
            _onLost = onLost ?? _onLost;
        }

        TimeSpan limit = rules.OperationTimeout + rules.Patience;
        await ((Task)request.Task).WaitAsync(limit, shared.Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!request.Task.IsCompleted)
        {
            Fail(request, new TimeoutException($"etcd has not answered within {limit}. {_trouble?.Message}".Trim()));
        }

        return await request.Task.ConfigureAwait(false);
    }

    /// <summary>The lease is not held from the call on; the task ends when its key is gone or its session over.
    /// </summary>
    /// <exception cref="TimeoutException">etcd was silent; releasing continues.</exception>
    /// <exception cref="EtcdException">etcd refuses.</exception>
    public Task ReleaseAsync()
    {
        lock (_gate)
        {
            Interlocked.Exchange(ref _request, null)?.SetResult(false);
            HeldLock? held = Drop(isLost: false);
            _work = AfterAsync(_work, () => UnlockAsync(held));
            return _work.WaitAsync(rules.OperationTimeout, shared.Time);
        }
    }

    private static async Task AfterAsync(Task before, Func<Task> next)
    {
        // The failure of an earlier request was its caller's.
        await before.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        await next().ConfigureAwait(false);
    }

    private TaskCompletionSource<bool> Begin()
    {
        var request = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        (_request, _onLost, _trouble) = (request, null, null);
        _work = AfterAsync(_work, () => PursueAsync(request));
        return request;
    }

    private async Task PursueAsync(TaskCompletionSource<bool> request)
    {
        try
        {
            while (!request.Task.IsCompleted)
            {
                await TryAsync(request).ConfigureAwait(false);
            }
        }
        catch (Exception failure)
        {
            if (!Fail(request, failure) && _unwanted is not null)
            {
                shared.Log.LeaseNotGivenUp(name, failure);
            }
        }
    }

    private async Task TryAsync(TaskCompletionSource<bool> request)
    {
        try
        {
            await UnlockAsync(null).ConfigureAwait(false);
            EtcdSession session = await shared.SessionAsync(rules.Ttl).ConfigureAwait(false);
            TryLockResult result = await shared.Etcd.Lock
                .TryLockAsync(_key, session, ByteString.CopyFromUtf8(owner), shared.Closing).ConfigureAwait(false);
            if (!Answer(request, result.Lock))
            {
                await UnlockAsync(result.Lock).ConfigureAwait(false);
            }
        }
        catch (EtcdException silent) when (silent.Class is not ErrorClass.Permanent)
        {
            _trouble = silent;
            await shared.BackOffAsync($"The lease {name}", silent, shared.Closing).ConfigureAwait(false);
        }
    }

    /// <summary>A lock that etcd refused to delete is tried again: it blocks every later attempt.</summary>
    private async Task UnlockAsync(HeldLock? held)
    {
        _unwanted = held ?? _unwanted;
        await (_unwanted?.UnlockAsync() ?? Task.CompletedTask).ConfigureAwait(false);
        _unwanted = null;
    }

    /// <returns>False if the caller has stopped waiting.</returns>
    private bool Answer(TaskCompletionSource<bool> request, HeldLock? held)
    {
        lock (_gate)
        {
            if (_request != request)
            {
                return false;
            }

            (_request, _held) = (null, held);
            if (held is not null)
            {
                onAcquired(held.Token);
                shared.Instruments.LeasesHeld.Add(1);
                shared.Log.LeaseAcquired(name, held.Token.CreateRevision);
                _ = WatchAsync(held);
            }

            request.SetResult(held is not null);
            return true;
        }
    }

    private bool Fail(TaskCompletionSource<bool> request, Exception failure)
    {
        lock (_gate)
        {
            _request = _request == request ? null : _request;
            return request.TrySetException(failure);
        }
    }

    private async Task WatchAsync(HeldLock held)
    {
        TenureEnd end = await held.Ended.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        Action<TenureEnd>? tell;
        lock (_gate)
        {
            if (_held != held)
            {
                return;
            }

            tell = _onLost;
            Drop(isLost: !shared.Closing.IsCancellationRequested, end);
        }

        tell?.Invoke(end);
    }

    private HeldLock? Drop(bool isLost, TenureEnd end = TenureEnd.SessionLost)
    {
        HeldLock? held = Interlocked.Exchange(ref _held, null);
        if (held is not null)
        {
            shared.Instruments.LeasesHeld.Add(-1);
        }

        if (held is not null && isLost)
        {
            shared.Instruments.LeasesLost.Add(1);
            shared.Log.LeaseLost(name, end);
        }

        return held;
    }
}
