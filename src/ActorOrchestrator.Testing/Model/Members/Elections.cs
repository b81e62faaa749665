using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>Decides who stands for election, and when. The votes are Raft's own.</summary>
/// <remarks>
/// Raft leaves the candidate to chance; a test wants to know. A leader leads as long as it runs and reaches a majority.
/// One election timeout after that, the next voter in the circle stands. Other candidates are not heard.
/// </remarks>
internal sealed class Elections(ModelCluster cluster, TimeSpan electionTimeout)
{
    // No member has this id.
    private const ulong Stranger = 1;

    private ITimer? _timer;
    private Face? _last;
    private Face? _candidate;
    private Face? _muted;
    private bool _isWithheld;

    /// <summary>Who leads and reaches a majority; null if no member does.</summary>
    public Face? Leader { get; private set; }

    /// <summary>Whether a frame gets through.</summary>
    public bool Lets(Face from, PeerFrame frame) => from != _muted
        && (from == _candidate || frame is not PeerFrame.Consensus { Message.Kind: MessageKind.PreVote });

    /// <summary>Takes the leader away for a while; then the next voter leads.</summary>
    public void ChangeLeader(TimeSpan duration)
    {
        _isWithheld = true;
        Depose();
        _timer?.Dispose();
        _timer = cluster.Time.After(duration, OnTimeout);
        cluster.Pulse.AfterFault();
    }

    /// <summary>To be called when members came, went, paused or were cut off from each other.</summary>
    public void Reconsider()
    {
        if (_isWithheld)
        {
            Depose();
            return;
        }

        // Those who are back hear of the leader, or the leader learns that it was replaced.
        Find()?.Process?.Tick();
        cluster.Pump.Exchange();

        // A leader that has not been replaced takes over again without a wait.
        if (Find() is null && _last is not null && CanLead(_last))
        {
            Stand(_last);
        }

        Look();
    }

    /// <summary>Lets the next voter lead now, if one can.</summary>
    public void Elect()
    {
        _isWithheld = false;
        int last = _last?.Number ?? 0;
        foreach (Face face in cluster.Faces.Where(CanLead).OrderBy(face => face.Number <= last).ToArray())
        {
            // One whose log is behind does not get the votes.
            if (Find() is null)
            {
                Stand(face);
            }
        }

        Look();
    }

    /// <summary>Notes who leads now, and starts the timeout if no member does.</summary>
    public void Look()
    {
        Leader = _isWithheld ? null : Find();
        if (Leader is not null)
        {
            _last = Leader;
            _timer?.Dispose();
            _timer = null;
        }
        else if (_timer is null && cluster.Faces.Any(CanLead))
        {
            _timer = cluster.Time.After(electionTimeout, OnTimeout);
        }
    }

    /// <summary>Keeps the only voter from electing itself while there is to be no leader.</summary>
    public void AfterTick()
    {
        if (_isWithheld && cluster.Faces.Where(face => !face.IsLearner).ToArray() is [{ Runs: true } only])
        {
            // A member that has given its vote waits for the outcome.
            MemberCore core = only.Process!.Core;
            Tell(core, new Message(MessageKind.Vote, Stranger, only.Id, core.Progress.Term)
            {
                LogTerm = core.Progress.Term,
            });
        }
    }

    private static void Tell(MemberCore core, Message message) =>
        core.Receive(Stranger, new PeerFrame.Consensus(message));

    private void OnTimeout() => cluster.Pump.Enter(() =>
    {
        _timer = null;
        Elect();
    });

    private Face? Find()
    {
        Face? found = null;
        foreach (Face face in cluster.Faces)
        {
            if (face.Leads && CanLead(face) && !(found?.Process?.Core.Progress.Term > face.Process?.Core.Progress.Term))
            {
                found = face;
            }
        }

        return found;
    }

    private bool CanLead(Face face)
    {
        int votes = 0;
        foreach (Face voter in cluster.Faces)
        {
            votes += voter.IsLearner ? 0 : face.Reaches(voter) ? 1 : -1;
        }

        return votes > 0 && !face.IsLearner && cluster.Find(face.Id) == face;
    }

    private void Stand(Face face)
    {
        // Members defend a leader that they still believe in.
        foreach (Face other in cluster.Faces.Where(other => other != face && face.Reaches(other)))
        {
            Forget(other);
        }

        _candidate = face;
        face.Process?.Core.Campaign();
        cluster.Pump.Exchange();
        _candidate = null;
    }

    private void Depose()
    {
        foreach (Face face in cluster.Faces.Where(face => face.Runs))
        {
            Forget(face);
        }

        Leader = null;
    }

    private void Forget(Face face)
    {
        if (face.Process is not { } process || !face.KnowsLeader)
        {
            return;
        }

        if (!face.Leads)
        {
            // It stands for election, and is not heard.
            process.Core.Campaign();
        }
        else if (cluster.Faces.Count(other => !other.IsLearner) == 1)
        {
            // The only voter steps down for nothing but a later term.
            long later = process.Core.Progress.Term + 1;
            Tell(process.Core, new Message(MessageKind.AppendAnswer, Stranger, face.Id, later));
        }
        else
        {
            // It steps down when it has heard no majority for an election timeout.
            _muted = face;
            while (face.Leads && !process.Core.IsOver)
            {
                process.Tick();
            }

            _muted = null;
        }
    }
}
