namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>How far back the store can be read, and who reads old revisions there: compaction waits for them.</summary>
/// <remarks>
/// <para>Old revisions are found by <see cref="Record.Previous"/>, which compaction cuts. Reads of a view's own
/// revision do not need it, and do not come here.</para>
/// <para>Nobody waits for long: once the next horizon is there, new readers below it are refused.</para>
/// </remarks>
/// <param name="revision">The compact revision; −1 for none.</param>
internal sealed class Horizon(long revision)
{
    private const int Closed = -1;

    private int _readers;

    /// <summary>Revisions below it are compacted.</summary>
    public long Revision => revision;

    /// <summary>The horizon of the next compaction; null until there is one.</summary>
    public Horizon? Next { get; private set; }

    /// <summary>Begins to read an old revision. Any thread.</summary>
    /// <returns>Where to <see cref="Leave"/>.</returns>
    /// <exception cref="RefusedException">It is compacted.</exception>
    public Horizon Enter(long old)
    {
        Horizon? horizon = this;
        while (horizon is not null && old >= horizon.Revision)
        {
            if (horizon.TryEnter())
            {
                return horizon;
            }

            horizon = horizon.Next;
        }

        throw new RefusedException(EtcdErrorTexts.Compacted);
    }

    /// <summary>Ends to read.</summary>
    public void Leave() => Interlocked.Decrement(ref _readers);

    /// <summary>Moves the horizon up.</summary>
    public Horizon MoveTo(long next) => Next = new Horizon(next);

    /// <summary>Lets nobody in any more, if nobody is there.</summary>
    public bool TryClose() => Interlocked.CompareExchange(ref _readers, Closed, 0) is 0 or Closed;

    private bool TryEnter()
    {
        int readers = Volatile.Read(ref _readers);
        while (readers != Closed)
        {
            int found = Interlocked.CompareExchange(ref _readers, readers + 1, readers);
            if (found == readers)
            {
                return true;
            }

            readers = found;
        }

        return false;
    }
}
