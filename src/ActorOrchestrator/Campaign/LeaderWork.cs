namespace ActorOrchestrator.Campaign;

/// <summary>Work of a leader outside of reactors: the leadership is not given back while it runs.</summary>
/// <param name="ended">Says that it has ended.</param>
/// <param name="over">Fires when it has to end.</param>
internal sealed class LeaderWork(Action ended, CancellationToken over) : IDisposable
{
    private int _isDisposed;

    /// <summary>Fires when the tenure is over, or is to be given back.</summary>
    public CancellationToken Over => over;

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) == 0)
        {
            ended();
        }
    }
}

/// <summary>A leadership that waits for work.</summary>
internal interface ILeaderWorks
{
    /// <summary>Begins some.</summary>
    /// <returns>Null if this process does not lead any more.</returns>
    LeaderWork? Begin();
}
