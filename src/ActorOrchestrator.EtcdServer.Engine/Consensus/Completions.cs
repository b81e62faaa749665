namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Answers that are ready, for those who wait. They go on only when the section has published what they
/// changed.</summary>
/// <param name="singleThreaded">For simulations: everybody goes on inside <see cref="Release"/>.</param>
internal sealed class Completions(bool singleThreaded)
{
    private List<(Waiter Waiter, Outcome Outcome)> _ready = [];

    /// <summary>Adds an answer.</summary>
    public void Add(Waiter waiter, in Outcome outcome) => _ready.Add((waiter, outcome));

    /// <summary>Lets them all go on.</summary>
    /// <remarks>Many go on by other threads, in groups: one wake-up for each would cost more than their work, and the
    /// section has the next batch to write.</remarks>
    public void Release()
    {
        if (_ready.Count == 0)
        {
            return;
        }

        List<(Waiter Waiter, Outcome Outcome)> ready = _ready;
        _ready = new(ready.Count); // The next batch is often as large.
        if (singleThreaded || ready.Count == 1)
        {
            new Group(ready, 0, ready.Count).Execute();
            return;
        }

        for (int from = 0; from < ready.Count; from += Limits.AnswersOfOneThread)
        {
            int count = Math.Min(Limits.AnswersOfOneThread, ready.Count - from);
            ThreadPool.UnsafeQueueUserWorkItem(new Group(ready, from, count), preferLocal: false);
        }
    }

    private sealed class Group(List<(Waiter Waiter, Outcome Outcome)> ready, int from, int count)
        : IThreadPoolWorkItem
    {
        public void Execute()
        {
            for (int i = from; i < from + count; i++)
            {
                ready[i].Waiter.Complete(ready[i].Outcome);
            }
        }
    }
}
