namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Carries the calls of the ordinary client to a server in the same process, without a socket.</summary>
/// <remarks>
/// <para>
/// Messages are encoded and decoded as on a wire, so that nothing is shared. A call with one request is served on the
/// caller's thread as far as the service gets; streams are served on threads of their own, because clients send on them
/// while they hold locks.
/// </para>
/// </remarks>
/// <param name="services">Who answers, whatever the endpoint.</param>
/// <param name="ledger">Is told of every call.</param>
/// <param name="time">For the deadlines of calls.</param>
/// <param name="maxMessageBytes">Larger requests are not taken, as over a socket.</param>
/// <param name="singleThreaded">Whether everything runs on one thread, in the virtual time of
/// <paramref name="time"/>.</param>
internal sealed class InProcessTransport(
    IEtcdServices services,
    CallLedger ledger,
    TimeProvider time,
    int maxMessageBytes = 2 * 1024 * 1024,
    bool singleThreaded = false) : IEtcdTransport
{
    private readonly CancellationTokenSource _disposed = new();

    /// <inheritdoc/>
    public bool SingleThreaded => singleThreaded;

    /// <summary>Serves streams in place of the thread pool; null for the pool.</summary>
    public OwnThreadQueue? OwnThread { get; init; }

    /// <summary>Whether calls with one request are served by the thread pool too. A write can flush the log on the
    /// thread that serves it, which must not be that of an actor.</summary>
    public bool LeavesCallersThread { get; init; }

    /// <summary>Who answers.</summary>
    public IEtcdServices Services => services;

    /// <summary>Is told of every call.</summary>
    public CallLedger Ledger => ledger;

    /// <summary>Of a request.</summary>
    public int MaxMessageBytes => maxMessageBytes;

    /// <summary>Cancelled when the client is closed.</summary>
    public CancellationToken Disposed => _disposed.Token;

    private bool PostsWakeUps => singleThreaded || OwnThread is not null;

    /// <inheritdoc/>
    public IEtcdCall Open(EtcdEndpoint endpoint, in CallHead head, ICallSink sink)
    {
        ObjectDisposedException.ThrowIf(_disposed.IsCancellationRequested, this);
        ServedMethod served = ServedMethods.Find(head.Method.Path)!;
        var life = new CallLife(time, _disposed.Token);
        life.Begin(request: null, head.Timeout);
        var call = new ServerCall { Token = head.Token, RequiresLeader = head.RequireLeader, Life = life };
        return served.IsUnary
            ? new InProcessCall(this, served, head, call, life, sink)
            : new InProcessStream(this, served, head, call, life, sink);
    }

    /// <summary>Ends all calls that are open.</summary>
    public ValueTask DisposeAsync()
    {
        _disposed.Cancel();
        return ValueTask.CompletedTask;
    }

    /// <summary>Runs something soon, but not inside the call that asks for it.</summary>
    public void Post(Action action)
    {
        if (singleThreaded)
        {
            time.CreateTimer(static action => ((Action)action!)(), action, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }
        else if (OwnThread is not null)
        {
            OwnThread.Post(action);
        }
        else
        {
            ThreadPool.UnsafeQueueUserWorkItem(static action => action(), action, preferLocal: false);
        }
    }

    /// <summary>Something to wait for, until <see cref="Wake"/>.</summary>
    public TaskCompletionSource NewWaiter() => new(
        PostsWakeUps ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Lets whoever waits go on: soon, but not inside this call.</summary>
    public void Wake(TaskCompletionSource waiter)
    {
        if (PostsWakeUps)
        {
            Post(waiter.SetResult);
        }
        else
        {
            waiter.SetResult();
        }
    }
}
