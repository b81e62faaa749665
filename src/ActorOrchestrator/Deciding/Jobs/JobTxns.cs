using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Deciding.Jobs;

/// <summary>The transactions on one job. Each has its own guards, so many can be nested in one request, and each is
/// harmless when it is applied twice in a row. Pure.</summary>
internal sealed class JobTxns(JobKeys keys)
{
    /// <summary>Claims a job if it is free and still assigned to the member. Either way, reads it; see
    /// <see cref="StoredJob.Of"/>.</summary>
    public TxnRequest Claim(string path, Claim claim, long lease)
    {
        EtcdKey key = keys.Claims.At(path).Key;
        return new TxnRequest
        {
            Compare =
            {
                Created(key).EqualTo(0),
                Created(keys.Specs.At(path).Key).NotEqualTo(0),
                Created(keys.Assignment(claim.Member, path).Key).NotEqualTo(0),
            },
            Success = { Reads(path).Prepend(TxnParts.Put(key, keys.Claims.Form.Codec.Encode(claim), lease)) },
            Failure = { Reads(path) },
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
            save.Success.Add(TxnParts.Put(keys.Reports.At(path).Key, keys.Reports.Form.Codec.Encode(report), lease: 0));
        }

        return save;
    }

    public TxnRequest Release(string path, long token)
    {
        TxnRequest release = Held(path, token);
        release.Success.Add(TxnParts.Delete(keys.Claims.At(path).Key));
        return release;
    }

    /// <summary>Marks a job as finished, unless its spec has changed.</summary>
    public TxnRequest Finish(string path, long token, KeyState spec, JobSpec value)
    {
        TxnRequest finish = Held(path, token);
        finish.Compare.Add(TxnParts.IsAt(spec.Key, spec.ModRevision));
        finish.Success.Add(TxnParts.Put(spec.Key, JobSpec.Codec.Encode(value with { Finished = true }), lease: 0));
        return finish;
    }

    /// <summary>Removes all keys of a job, unless its spec has changed.</summary>
    /// <param name="path">The job.</param>
    /// <param name="token">Of the claim; 0 if the job must have none.</param>
    /// <param name="spec">As it was read.</param>
    public TxnRequest Purge(string path, long token, KeyState spec)
    {
        TxnRequest purge = Held(path, token);
        purge.Compare.Add(TxnParts.IsAt(spec.Key, spec.ModRevision));
        purge.Success.AddRange(KeysOf(path).Select(TxnParts.Delete));
        return purge;
    }

    private static NumberGuard Created(EtcdKey key) => Guard.CreateRevision(KeyRange.Single(key.Bytes));

    private TxnRequest Held(string path, long token) =>
        new() { Compare = { Created(keys.Claims.At(path).Key).EqualTo(token) } };

    private EtcdKey[] KeysOf(string path) =>
        [keys.Specs.At(path).Key, keys.Claims.At(path).Key, keys.Reports.At(path).Key, keys.Checkpoint(path)];
}
