namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Lets one thread at a time into a piece of code, without a thread of its own.</summary>
/// <remarks>
/// <para>Whoever brings work while nobody is inside goes in himself: no thread has to be woken, which would cost more
/// than a small write. What others bring meanwhile waits, and is then done together: that is the group commit.</para>
/// </remarks>
/// <param name="body">Does everything that waits in some queue when it is called. Must not throw.</param>
/// <param name="singleThreaded">For simulations: all work is done by who brings it.</param>
internal sealed class Section(Action body, bool singleThreaded) : IThreadPoolWorkItem
{
    // How many have come since the last one went out; the first of them runs the body.
    private int _brought;

    /// <summary>Work was put into a queue. It is done when this returns, or soon by another thread.</summary>
    public void Enter()
    {
        if (Interlocked.Increment(ref _brought) == 1 && !RunOnce())
        {
            GoOn();
        }
    }

    /// <inheritdoc/>
    void IThreadPoolWorkItem.Execute()
    {
        for (int round = 0; round < Limits.RoundsOfOneThread; round++)
        {
            if (RunOnce())
            {
                return;
            }
        }

        GoOn();
    }

    // A request's own thread is not to work for others for ever.
    private void GoOn()
    {
        if (!singleThreaded)
        {
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
            return;
        }

        while (!RunOnce())
        {
            // Whoever was answered has brought more.
        }
    }

    /// <returns>Whether nothing has come meanwhile.</returns>
    private bool RunOnce()
    {
        int brought = Volatile.Read(ref _brought);
        body();
        return Interlocked.Add(ref _brought, -brought) == 0;
    }
}
