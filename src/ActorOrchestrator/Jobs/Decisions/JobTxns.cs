using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Jobs;

/// <summary>The transactions on one job. Each has its own guards, so many can be nested in one request, and each is
/// harmless when it is applied twice in a row. Pure.</summary>
internal sealed class JobTxns(JobKeys keys)
{
    /// <summary>Claims a job if it is free and still assigned to the member. Either way, reads it; see
    /// <see cref="StoredJob.OfClaim"/>.</summary>
    public TxnRequest Claim(string path, Claim claim, long lease, bool isSingleton)
    {
        EtcdKey key = keys.Claims.At(path).Key;
        List<RequestOp> reads =
        [
            Op.Get(keys.Inbox.Cursors(path)), TxnParts.Read(keys.Unreleased(path)),
            TxnParts.Read(keys.Backlog(path), withValue: true), .. Reads(path),
        ];
        if (isSingleton)
        {
            reads.Insert(0, TxnParts.Read(keys.BacklogOfLeaderActor(path), withValue: true));
        }

        return new TxnRequest
        {
            Compare =
            {
                Created(key).EqualTo(0),
                Created(keys.Specs.At(path).Key).NotEqualTo(0),
                Created(keys.Assignment(claim.Member, path).Key).NotEqualTo(0),
            },
            Success =
            {
                PutClaim(path, claim, lease), TxnParts.Put(keys.Unreleased(path), ByteString.Empty, lease: 0), reads,
            },
            Failure = { reads },
        };
    }

    /// <summary>Reads a job; see <see cref="StoredJob.Of"/>.</summary>
    public IEnumerable<RequestOp> Reads(string path) => KeysOf(path).Select(key => TxnParts.Read(key, withValue: true));

    public TxnRequest Save(string path, long token, ByteString? checkpoint, JobReport? report)
    {
        TxnRequest save = Held(path, token);
        if (checkpoint is not null)
        {
            save.Success.Add(TxnParts.Put(keys.Checkpoint(path), checkpoint, lease: 0));
        }

        if (report is not null)
        {
            save.Success.Add(PutReport(path, report));
        }

        return save;
    }

    public RequestOp PutClaim(string path, Claim claim, long lease, bool keepsLease = false) =>
        TxnParts.Put(keys.Claims.At(path).Key, keys.Claims.Form.Codec.Encode(claim), lease, keepsLease);

    public RequestOp PutReport(string path, JobReport report) =>
        TxnParts.Put(keys.Reports.At(path).Key, keys.Reports.Form.Codec.Encode(report), lease: 0);

    /// <summary>Deletes the backlog. Its messages are delivered only afterwards, so a crash cannot repeat them.
    /// </summary>
    public TxnRequest TakeBacklog(string path, long token, EtcdKey backlog)
    {
        TxnRequest take = Held(path, token);
        take.Success.Add(TxnParts.Delete(backlog));
        return take;
    }

    /// <param name="path">The job.</param>
    /// <param name="token">Of the claim.</param>
    /// <param name="backlog">The messages for the next owner; null if there are none.</param>
    /// <param name="report">Null if it has not changed.</param>
    public TxnRequest Release(string path, long token, ByteString? backlog, JobReport? report)
    {
        TxnRequest release = Save(path, token, checkpoint: null, report);
        release.Success.Add(TxnParts.Delete(keys.Claims.At(path).Key));
        release.Success.Add(TxnParts.Delete(keys.Unreleased(path)));
        if (backlog is not null)
        {
            release.Success.Add(TxnParts.Put(keys.Backlog(path), backlog, lease: 0));
        }

        return release;
    }

    /// <summary>Marks a job as finished or failed, unless its spec has changed.</summary>
    public TxnRequest Finish(string path, long token, KeyState spec, JobSpec ended)
    {
        TxnRequest finish = Held(path, token);
        finish.Compare.Add(TxnParts.IsAt(spec.Key, spec.ModRevision));
        finish.Success.Add(TxnParts.Put(spec.Key, JobSpec.Codec.Encode(ended), lease: 0));
        return finish;
    }

    /// <summary>Replaces the checkpoint of a job that nobody holds, unless its spec has changed.</summary>
    /// <param name="job">As it was read.</param>
    /// <param name="checkpoint">Null to delete it.</param>
    /// <param name="spec">What the spec becomes.</param>
    public TxnRequest Reset(StoredJob job, ByteString? checkpoint, JobSpec spec)
    {
        TxnRequest reset = Finish(job.Path, token: 0, job.SpecKey!, spec);
        EtcdKey key = keys.Checkpoint(job.Path);
        reset.Success.Add(checkpoint is null ? TxnParts.Delete(key) : TxnParts.Put(key, checkpoint, lease: 0));
        reset.Success.Add(PutReport(job.Path, job.Report with { SavedAt = null, Attempts = 0 }));
        return reset;
    }

    /// <summary>Removes all keys of a job, unless its spec has changed.</summary>
    /// <param name="path">The job.</param>
    /// <param name="token">Of the claim; 0 if the job must have none.</param>
    /// <param name="spec">As it was read.</param>
    public TxnRequest Purge(string path, long token, KeyState spec)
    {
        TxnRequest purge = Held(path, token);
        purge.Compare.Add(TxnParts.IsAt(spec.Key, spec.ModRevision));
        purge.Success.AddRange(keys.Inbox.RangesOf(path).Select(range => Op.Delete(range)));
        purge.Success.AddRange(KeysOf(path).Select(TxnParts.Delete));
        purge.Success.Add([TxnParts.Delete(keys.Backlog(path)), TxnParts.Delete(keys.Unreleased(path))]);
        purge.Success.Add(Op.Delete(new FailureKeys(keys, path).Range));
        purge.Success.Add(Op.Delete(KeyRange.Prefix(keys.OutboxOf(path))));
        purge.Success.Add(Op.Delete(keys.Inbox.Committed(path)));
        return purge;
    }

    /// <summary>How many commands, reminders and dead letters a <see cref="Purge"/> has deleted. The inbox of a
    /// schedule has none of the application's.</summary>
    public static long EntriesPurgedBy(TxnResponse purge, string path) =>
        purge.Succeeded && JobAddress.FromPath(path).Kind is not ScheduleDefinition.Kind
            ? purge.Responses[0].ResponseDeleteRange.Deleted
            : 0;

    private static NumberGuard Created(EtcdKey key) => Guard.CreateRevision(KeyRange.Single(key.Bytes));

    private TxnRequest Held(string path, long token) =>
        new() { Compare = { Created(keys.Claims.At(path).Key).EqualTo(token) } };

    private EtcdKey[] KeysOf(string path) =>
        [keys.Specs.At(path).Key, keys.Claims.At(path).Key, keys.Reports.At(path).Key, keys.Checkpoint(path)];
}
