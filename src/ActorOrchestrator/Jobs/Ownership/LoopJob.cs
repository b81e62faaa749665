using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Lets a job of the library run as a loop, and commit under its claim without the saves and the inbox of an
/// application's job. Thread-safe.</summary>
internal sealed class LoopJob(JobInstance job)
{
    private readonly HeldJob _held = (HeldJob)job.Owner;
    private IPeer? _loop;
    private bool _isAwaited;
    private bool _hasEnded;

    public JobInstance Job => job;

    /// <summary>The job's method.</summary>
    /// <returns>Ends with the loop, and fails with what that has thrown.</returns>
    public Task RunAsync(LoopSpec spec)
    {
        var ended = new TaskCompletionSource(job.Setting.Continuations);
        _held.Host.Later(() => _loop = _held.Host.Start(job.Address, spec, end =>
        {
            _hasEnded = true;
            SetAwaited(false);
            if (end.Cause is null)
            {
                ended.SetResult();
            }
            else
            {
                ended.SetException(end.Cause);
            }
        }));
        return ended.Task;
    }

    public void Stop() => _held.Host.Later(() => _held.Host.Stop(_loop!));

    /// <summary>Says that the loop serves calls, so that the next partition may move.</summary>
    public void ReportOpen() => _held.Host.Later(() =>
    {
        // The claim may already belong to a later instance.
        if (job.IsHeld)
        {
            _held.OnOpened();
        }
    });

    /// <summary>Runs on the host's loop, after the other answers to the request that it is handling.</summary>
    public void AfterAnswers(Action action) => _held.Host.Later(action);

    /// <summary>Says that the answer to a commit is not followed by another.</summary>
    public void SkipCommit() => _held.Host.Later(() => SetAwaited(false));

    /// <summary>One commit at a time. After its answer, the host waits for the next one or for
    /// <see cref="SkipCommit"/>. Otherwise the next would always just miss a request, and wait for all of it.</summary>
    /// <param name="appliesOnce">See <see cref="FencedCommit.AppliesOnce"/>.</param>
    /// <param name="then">Called on the host's loop with null or a refusal, unless the job is lost first.</param>
    public void Commit(
        ImmutableArray<RequestOp> writes, ImmutableArray<OutgoingMessage> commands, bool appliesOnce,
        Action<JobException?> then)
    {
        var commit = new FencedCommit(_held.Host.Inboxes, _held, job.Address, commands)
        {
            Writes = writes,
            AppliesOnce = appliesOnce,
            Source = DemandSource.AcceptedWork,
        };
        _held.Host.Later(() =>
        {
            SetAwaited(false);

            // The claim may already belong to a later instance.
            if (job.IsHeld)
            {
                _held.Submit(commit, refusal =>
                {
                    SetAwaited(!_hasEnded);
                    then(refusal);
                });
            }
        });
    }

    private void SetAwaited(bool isAwaited)
    {
        _held.Host.AwaitedLoops += (isAwaited ? 1 : 0) - (_isAwaited ? 1 : 0);
        _isAwaited = isAwaited;
    }
}
