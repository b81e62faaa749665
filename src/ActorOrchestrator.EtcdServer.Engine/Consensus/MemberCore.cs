using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer.Alarms;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>One member: requests become entries of the log, entries become changes of the store (etcd.md 12).</summary>
/// <remarks>
/// <para>Everything that changes runs in the <see cref="Section"/>: Raft and the store. What readers need is
/// immutable and published by one write. There is no thread and no clock of its own, so that a whole server runs in a
/// simulation.</para>
/// <para><b>Failure</b>: a write or flush that fails, or an entry that cannot be applied, ends the member: nothing is
/// acknowledged afterwards, and <see cref="Ended"/> tells why.</para>
/// </remarks>
internal sealed partial class MemberCore
{
    private readonly MemberSetting _setting;
    private readonly Section _section;
    private readonly Completions _completions;
    private readonly ProposalLine _proposals;
    private readonly ConcurrentQueue<Action> _jobs = new();
    private readonly TaskCompletionSource<Exception?> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly RequestIds _ids;
    private readonly MemberDisk? _disk;
    private readonly LogWriter _writer;
    private readonly MemoryStorage _log = new();
    private readonly LogRetention _retention;
    private readonly RaftNode _raft;
    private RevisionFeed _feed;
    private volatile Applier _applier;
    private volatile Standing _standing;
    private volatile bool _isOver;

    /// <summary>For the tasks that the section completes.</summary>
    public TaskCreationOptions Continuation => _setting.IsSingleThreaded
        ? TaskCreationOptions.None
        : TaskCreationOptions.RunContinuationsAsynchronously;

    /// <summary>Who this is.</summary>
    public MemberIdentity Identity => _setting.Identity;

    /// <summary>The newest state that readers may see.</summary>
    public StoreView View => _applier.Store.View;

    /// <summary>The leases.</summary>
    public LeaseTable Leases => _applier.Leases;

    /// <summary>Users, roles and tokens.</summary>
    public AuthStore Auth => _applier.Auth;

    /// <summary>The alarms that are up.</summary>
    public AlarmTable Alarms => _applier.Alarms;

    /// <summary>Who belongs to the cluster.</summary>
    public MemberTable Members => _applier.Members;

    /// <summary>The watches.</summary>
    public WatchHub Watches { get; }

    /// <summary>Where it counts what it does.</summary>
    public Metrics.ServerMetrics Metrics => _setting.Metrics;

    /// <summary>How many requests wait to be applied.</summary>
    public int Waiting => _proposals.Waiters.Count;

    /// <summary>What part the member has in its cluster.</summary>
    public Standing Standing => _standing;

    /// <summary>Whether the member has stopped.</summary>
    public bool IsOver => _isOver;

    /// <summary>How far Raft is.</summary>
    public Progress Progress { get; private set; } = new(0, 0, 0, 0);

    /// <summary>Completes when the member has stopped: with null if it was asked to, else with the reason.</summary>
    public Task<Exception?> Ended => _ended.Task;

    /// <summary>The header of an answer.</summary>
    /// <param name="revision">Of the store, as the answer shows it.</param>
    public ResponseHeader Header(long revision) => new()
    {
        ClusterId = Identity.ClusterId,
        MemberId = Identity.MemberId,
        Revision = revision,
        RaftTerm = (ulong)Progress.Term,
    };

    /// <summary>Applies a request on all members.</summary>
    /// <param name="request">Checked, without its header. Must not change any more.</param>
    /// <param name="caller">Whose permissions count when it is applied.</param>
    /// <returns>What it did, when it is durable and every reader sees it.</returns>
    /// <exception cref="RefusedException">It changed nothing; or nobody knows, if the text says so.</exception>
    public ValueTask<Applied> ProposeAsync(InternalRaftRequest request, AuthCaller caller)
    {
        Proposal proposal = Sealed(request, caller);
        if (proposal.Data.Length > _setting.MaxRequestBytes)
        {
            throw new RefusedException(EtcdErrorTexts.RequestTooLarge);
        }

        _proposals.Add(proposal);
        _section.Enter();
        return proposal.Answer;
    }

    /// <summary>Runs something between two entries; also when the member has stopped, which the job has to look
    /// at.</summary>
    public void Post(Action job)
    {
        _jobs.Enqueue(job);
        _section.Enter();
    }

    /// <summary>Refuses to answer when the member has stopped: what it knows may be old.</summary>
    /// <exception cref="RefusedException">It has.</exception>
    public void DemandRunning()
    {
        if (_isOver)
        {
            throw new RefusedException(EtcdErrorTexts.ServerStopped);
        }
    }

    /// <summary>Refuses everything from now on, after what was begun is done.</summary>
    /// <returns>Completes when the folder can be opened again.</returns>
    public async Task StopAsync()
    {
        Post(() =>
        {
            if (!_isOver && Standing is not Standing.OnlyVoter)
            {
                // So that it has its newest state after a restart, even before there is a leader.
                _writer.SaveCommit(_log.HardState);
            }

            End(null);
        });
        await Ended.ConfigureAwait(false);
        await (_snapshot ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _writer.Close();
    }

    /// <summary>Forgets the member as a kill does: nobody is answered, and nothing more is written.</summary>
    internal void Abandon()
    {
        _isOver = true;
        _clock.Dispose();
        _writer.Close();
    }

    private Proposal Sealed(InternalRaftRequest request, AuthCaller caller)
    {
        request.Header = new RequestHeader { ID = _ids.Next() };
        caller.WriteTo(request.Header);
        return new Proposal(request, _setting.Time.GetTimestamp());
    }

    private void End(Exception? why)
    {
        if (_isOver)
        {
            return;
        }

        _isOver = true;
        foreach (Proposal proposal in _proposals.Waiters.Close(new RefusedException(EtcdErrorTexts.ServerStopped)))
        {
            _completions.Add(proposal, Outcome.Refused(EtcdErrorTexts.ServerStopped));
        }

        _calls.Close();
        _leader.Close();
        _check.Close();
        Hashes.Close();
        _changes.Refuse(long.MaxValue, EtcdErrorTexts.ServerStopped);
        _outbox.Clear();
        _inbox.Clear();
        _compactions.ForEach(waiting => waiting.Done.SetException(new RefusedException(EtcdErrorTexts.ServerStopped)));
        _compactions.Clear();
        _clock.Dispose();
        _ended.TrySetResult(why);
    }
}

/// <summary>What part a member has in its cluster.</summary>
internal enum Standing
{
    /// <summary>None: it waits for its first snapshot, or was removed.</summary>
    Outside,

    /// <summary>It gets the log, and does not vote.</summary>
    Learner,

    /// <summary>It votes.</summary>
    Voter,

    /// <summary>It leads, and no other member could: its view is always the newest.</summary>
    OnlyVoter,
}

/// <summary>How far Raft is at a member.</summary>
/// <param name="Term">The newest it knows.</param>
/// <param name="Commit">Index of the newest entry that is committed.</param>
/// <param name="Applied">Index of the newest entry that the store has seen.</param>
/// <param name="Leader">Id of the leader; 0 for none.</param>
internal sealed record Progress(long Term, long Commit, long Applied, ulong Leader);
