using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>A member across its restarts: its names, its disk, and who can reach it.</summary>
/// <param name="number">In the order of making, from 1.</param>
/// <param name="id">As headers have it.</param>
internal sealed class Face(int number, ulong id)
{
    private readonly Queue<Action> _inbound = [];
    private readonly Queue<Action> _outbound = [];
    private long _revisionAtStop = 1;

    public int Number => number;

    public ulong Id { get; set; } = id;

    public EtcdEndpoint Endpoint { get; } = new($"model-{number}", 2379, Tls: false);

    public MemoryDisk Disk { get; set; } = new();

    /// <summary>Its current run; null while it is stopped, and before its first start.</summary>
    public MemberProcess? Process
    {
        get;
        set
        {
            _revisionAtStop = Revision;
            field = value;
        }
    }

    public bool IsLearner { get; set; }

    /// <summary>The process stands still: what reaches it waits.</summary>
    public bool IsPaused { get; private set; }

    /// <summary>Its clients cannot reach it; its peers can.</summary>
    public bool IsCutOff { get; private set; }

    /// <summary>On which side of a partition of the cluster it is.</summary>
    public int Side { get; set; }

    public CommitLag Lag { get; } = new();

    /// <summary>Whether it takes part in consensus at all.</summary>
    public bool Runs => Process is not null && !IsPaused;

    public bool KnowsLeader => Process?.Core.Progress.Leader > 0;

    /// <summary>Whether it believes that it leads.</summary>
    public bool Leads => Process?.Core.Progress.Leader == Id;

    /// <summary>The revision that it has applied.</summary>
    public long Revision => Process?.Core.View.Revision ?? _revisionAtStop;

    /// <summary>Whether the two exchange messages. A member that runs reaches itself.</summary>
    public bool Reaches(Face other) => Runs && other.Runs && Side == other.Side;

    /// <summary>Does something that a message brings about, as soon as the process runs and is reached.</summary>
    public void Inbound(Action action)
    {
        if (IsPaused || IsCutOff)
        {
            _inbound.Enqueue(action);
        }
        else
        {
            action();
        }
    }

    /// <summary>Delivers something to a client, as soon as it can be reached.</summary>
    public void Outbound(Action action)
    {
        if (IsCutOff)
        {
            _outbound.Enqueue(action);
        }
        else
        {
            action();
        }
    }

    /// <param name="paused">Whether it stands still.</param>
    /// <param name="before">Done before what has waited for it reaches it.</param>
    public void Pause(bool paused, Action? before = null)
    {
        IsPaused = paused;
        before?.Invoke();
        Release();
    }

    public void CutOff(bool cut)
    {
        IsCutOff = cut;
        Release();
    }

    private void Release()
    {
        while (!IsCutOff && _outbound.TryDequeue(out Action? outbound))
        {
            outbound();
        }

        while (!IsPaused && !IsCutOff && _inbound.TryDequeue(out Action? inbound))
        {
            inbound();
        }
    }
}
