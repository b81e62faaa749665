using System.Text;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using Google.Protobuf;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The jobs of this member: it offers itself, follows its assignments, and gathers what its jobs write.
/// </summary>
internal sealed class HeldJobs(JobHost host, Backlogs backlogs, OtherMembers members)
{
    private readonly Dictionary<string, JobKind> _kinds =
        host.Setting.Options.Jobs.Where(kind => !kind.IsClient).ToDictionary(kind => kind.Name, StringComparer.Ordinal);

    private readonly Dictionary<string, KindFitness> _fitness = new(StringComparer.Ordinal);
    private readonly ProbationSchedule _probation = new(host);
    private readonly KeyPrefix _folder = host.Keys.AssignmentsOf(host.Setting.MemberId);
    private readonly Dictionary<string, Assignment> _assigned = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HeldJob> _jobs = new(StringComparer.Ordinal);
    private readonly DrainCapacity _drainCapacity = new(host);
    private JobDrain? _drain;
    private Action<HeldJob>? _advance;
    private Action? _unfollow;
    private bool _isOfferDue;
    private ByteString? _offered;
    private bool _isCordoned;
    private bool _isCordonGone;

    public bool IsEmpty => _jobs.Count == 0;

    /// <summary>Writes the offer if it has changed.</summary>
    public void RenewOffer() => _isOfferDue = true;

    /// <summary>Must precede <see cref="OnStanding"/>, which would otherwise stop all jobs.</summary>
    public void BeginDrain(TimeSpan timeout)
    {
        _drain = new JobDrain(host, members, Advance);
        _drain.Begin(_jobs.Values, _drainCapacity.TimeForWindow(timeout));
    }

    /// <summary>The session has changed, or the drain has begun.</summary>
    public void OnStanding(bool isSessionOver)
    {
        _isOfferDue = true;
        foreach (HeldJob job in _jobs.Values.ToList())
        {
            if (isSessionOver)
            {
                job.Assignment = null;
                job.Lose();
            }
            else
            {
                Advance(job);
            }
        }

        // Each session reads its assignments anew: the last one may have ended because the store went back.
        if (isSessionOver)
        {
            _unfollow?.Invoke();
            host.Contended.Close();
            _assigned.Clear();
            _isCordonGone = false;
            _offered = null;
            _unfollow = null;
            if (host.Session is not null && _kinds.Count > 0)
            {
                _unfollow = host.Follow("inboxes", host.Keys.Inbox.All, OnInboxes, showsOnlyChanges: true)
                    + host.Follow("assignments", _folder, OnAssignments);
            }
        }
    }

    public void Fill(TxnBatch batch)
    {
        if (_isOfferDue)
        {
            _isOfferDue = false;
            WriteOffer(batch);
        }

        if (_isCordoned && _isCordonGone)
        {
            // The cordon also goes with the session. It was lifted only if the session gets an answer afterwards.
            batch.Add(new TxnRequest(), (response, _) => _isCordoned &= response is null || !_isCordonGone);
        }

        foreach (KindFitness fitness in _fitness.Values)
        {
            fitness.Fill(batch);
        }

        while (batch.HasRoom && host.Writers.Next is { } job)
        {
            JobStep step = Step(job);
            if (!job.Fits(step, batch))
            {
                return; // It is the first of the next batch.
            }

            host.Writers.Remove(job, host.Setting.Now);
            if (step is not (JobStep.Wait or JobStep.Forget))
            {
                job.Write(step, batch);
            }
        }
    }

    public void End()
    {
        foreach (HeldJob job in _jobs.Values)
        {
            job.Dispose();
        }

        _jobs.Clear();
    }

    private void OnAssignments(Mirrored mirrored)
    {
        int start = Encoding.UTF8.GetByteCount(_folder.Text);
        foreach (KeyChange change in mirrored.Changes)
        {
            string path = Encoding.UTF8.GetString(change.Key.Span[start..]);
            if (path is JobKeys.CordonName)
            {
                _isCordonGone = change.After is null;
                _isCordoned |= !_isCordonGone;
                continue;
            }

            _assigned.Remove(path);
            if (change.After?.Read(host.Keys.Assignments.Form) is Lookup<Assignment>.Found found
                && host.Keys.Assignments.TryParse(change.Key, out _))
            {
                _assigned[path] = found.Value;
            }

            Update(path);
        }

        _drainCapacity.Check(_assigned.Count);

        // The store may be another one, or one from a backup, in which others hold these jobs.
        foreach (HeldJob job in mirrored.IsListed ? _jobs.Values.ToList() : [])
        {
            job.Refresh();
        }
    }

    private void OnInboxes(Mirrored mirrored)
    {
        foreach (HeldJob job in mirrored.IsListed ? _jobs.Values.ToList() : [])
        {
            job.OnWatchBegun(mirrored.Revision);
        }

        foreach (KeyChange change in mirrored.Changes)
        {
            if (host.Keys.Inbox.Parse($"{change.Key}") is not var (path, name)
                || name.StartsWith(InboxKeys.DeadLetters, StringComparison.Ordinal)
                || !_jobs.TryGetValue(path, out HeldJob? job))
            {
                continue;
            }

            if (change.After is not { } entry)
            {
                job.OnEntryRemoved(name);
            }
            else if (entry.Version == 1)
            {
                job.OnEntryCreated(new StoredMessage(name, entry.Value), entry.ModRevision);
            }
            else
            {
                job.OnEntryRewritten(new StoredMessage(name, entry.Value));
            }
        }
    }

    private void Update(string path)
    {
        if (!_jobs.TryGetValue(path, out HeldJob? job))
        {
            // What was assigned to an earlier program of this name, the leader takes back when it sees the offer.
            var address = JobAddress.FromPath(path);
            if (!address.IsJob || address.Id is "" || !_kinds.TryGetValue(address.Kind, out JobKind? kind))
            {
                return;
            }

            _jobs[path] = job = new HeldJob(host, kind, address, _advance ??= Advance)
            {
                Backlogs = backlogs,
                Fitness = FitnessOf(kind.Name),
                Probations = _probation,
            };
        }

        job.Assignment = _assigned.GetValueOrDefault(path);
        if (job.Assignment is null)
        {
            _drain?.OnUnassigned(job);

            // To read a job that leaves would only delay its release.
            Advance(job);
        }
        else
        {
            job.Refresh();
        }
    }

    private void Advance(HeldJob job)
    {
        if (Step(job) is not (JobStep.Wait or JobStep.Forget))
        {
            host.Writers.Add(job, host.Setting.Now);
        }
    }

    private JobStep Step(HeldJob job)
    {
        if (!ReferenceEquals(_jobs.GetValueOrDefault(job.Address), job))
        {
            return JobStep.Forget;
        }

        JobStep step = job.Advance();
        if (step is JobStep.Forget)
        {
            _jobs.Remove(job.Address);
            _drain?.OnRemoved(job);
        }

        return step;
    }

    private KindFitness FitnessOf(string kind)
    {
        if (!_fitness.TryGetValue(kind, out KindFitness? fitness))
        {
            _fitness[kind] = fitness = new KindFitness(host, kind, HasRunFor, RenewOffer);
        }

        return fitness;

        bool HasRunFor(TimeSpan time) => _jobs.Values.Any(job => job.Fitness == _fitness[kind] && job.HasRunFor(time));
    }

    private void WriteOffer(TxnBatch batch)
    {
        ByteString offer = host.Keys.Offers.Form.Codec.Encode(MakeOffer());
        if (offer == _offered)
        {
            return;
        }

        string member = host.Setting.MemberId;
        var request = new TxnRequest { Success = { TxnParts.Put(host.Keys.Offers.At(member).Key, offer, host.Lease) } };
        if (_offered is null && _isCordoned)
        {
            // The cordon has expired with the previous session, and is to last as long as the process.
            request.Success.Add(TxnParts.Put(host.Keys.Cordon(member), ByteString.Empty, host.Lease));
        }

        _offered = offer;
        batch.Add(request, static (_, _) => { });
    }

    private Offer MakeOffer()
    {
        OrchestratorOptions options = host.Setting.Options;
        var kinds = _kinds.Values.ToDictionary(
            kind => kind.Name,
            kind => new KindOffer(kind.Options.Capacity, [.. kind.Options.Labels])
            {
                NoBalancing = !kind.Options.Balance,
                RemembersIds = kind.SharedInbox is not null,
                Fitness = _fitness.GetValueOrDefault(kind.Name)?.Fitness ?? Fitness.Fit,
            },
            StringComparer.Ordinal);
        return new Offer(kinds, host.IsDraining)
        {
            IsCandidate = host.IsCandidate,
            Build = options.Advanced.BuildId,
            CallAddress = host.Setting.Entities.Remote?.Address,
            RemovedSchedules = options.RemovedSchedules.Count > 0 ? [.. options.RemovedSchedules] : null,
        };
    }
}
