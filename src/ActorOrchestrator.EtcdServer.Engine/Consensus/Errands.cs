using System.Collections.Concurrent;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Jobs that may wait for a disk: they run beside the section, in order, one at a time. Thread-safe.</summary>
internal sealed class Errands
{
    private readonly ConcurrentQueue<Action> _jobs = new();
    private readonly Action<Action> _beside;
    private readonly Action _enter;

    public Errands(MemberSetting setting) =>
        (_beside, _enter) = (setting.Beside, new Section(Run, setting.IsSingleThreaded).Enter);

    /// <summary>How many have not begun.</summary>
    public int Waiting => _jobs.Count;

    /// <summary>Adds one.</summary>
    /// <param name="job">Must not throw.</param>
    public void Post(Action job)
    {
        _jobs.Enqueue(job);
        _beside(_enter);
    }

    private void Run()
    {
        while (_jobs.TryDequeue(out Action? job))
        {
            job();
        }
    }
}
