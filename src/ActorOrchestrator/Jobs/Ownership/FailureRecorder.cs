using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Keeps the failures of one job until they are written with its report.</summary>
internal sealed class FailureRecorder
{
    private const int MaxErrorLength = 300;

    private readonly Queue<FailedAttempt> _unwritten = new();
    private Exception? _last;

    // A job that keeps failing in the same way must not add its stack trace to etcd's history each time.
    private int? _writtenChainHash;

    public void Add(Exception fault, FailedAttempt attempt)
    {
        if (_unwritten.Count == FailureKeys.MaxAttempts)
        {
            _unwritten.Dequeue();
        }

        _unwritten.Enqueue(attempt with { Error = ErrorText.Shorten(attempt.Error, MaxErrorLength) });
        _last = fault;
    }

    /// <param name="keys">Of the job.</param>
    /// <param name="report">Written in the same transaction. It counts all failures that were added.</param>
    public List<RequestOp> TakeWrites(FailureKeys keys, JobReport report)
    {
        List<RequestOp> writes = [];
        while (_unwritten.TryDequeue(out FailedAttempt? attempt))
        {
            writes.Add(keys.Put(report.Failures - _unwritten.Count, attempt));
        }

        if (_last is not null)
        {
            var chain = ExceptionChain.Of(report.Error ?? "", _last);
            int hash = chain.Exceptions.Aggregate(0, HashCode.Combine);
            if (hash != _writtenChainHash)
            {
                writes.Add(keys.Put(chain));
            }

            (_last, _writtenChainHash) = (null, hash);
        }

        return writes;
    }
}
