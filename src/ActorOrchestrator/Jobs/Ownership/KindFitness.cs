using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Finds out whether this process is unable to run a kind of jobs that other processes can run.</summary>
/// <remarks>
/// The evidence is one job, the <i>witness</i>: it had no recent failure, it failed here from its first start, and it
/// runs on another process afterwards. An outage of a shared dependency does not fit that pattern, and neither does a
/// job that fails everywhere. An unfit process gets no jobs. From time to time it gets one on trial, and it is fit
/// again as soon as any job of the kind runs here.
/// </remarks>
/// <param name="host">Of the process.</param>
/// <param name="kind">The name of the kind.</param>
/// <param name="hasRunFor">Whether a job of the kind has been running here for a time without a failure.</param>
/// <param name="onChanged">Called when <see cref="Fitness"/> has changed.</param>
internal sealed class KindFitness(JobHost host, string kind, Func<TimeSpan, bool> hasRunFor, Action onChanged)
{
    private const string Code = "AO-JOB-0316";

    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MinProof = TimeSpan.FromSeconds(2);

    // Each trial interrupts a job that was well.
    private static readonly TimeSpan FirstTrial = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LastTrial = TimeSpan.FromMinutes(5);

    private string _witness = "";
    private string _error = "";
    private TimeSpan _proof;
    private TimeSpan _trialAt;
    private int _trials;
    private (long Token, long Restarts, TimeSpan Since) _seenRunning;
    private bool _isProven;
    private bool _isPollDue;

    public Fitness Fitness { get; private set; }

    /// <summary>A job that arrived without a recent failure keeps failing here.</summary>
    /// <param name="path">The job.</param>
    /// <param name="lifetime">How long its last instance ran. A run must last longer to count as a success.</param>
    /// <param name="error">Its last error.</param>
    public void OnFailing(string path, TimeSpan lifetime, string error)
    {
        TimeSpan proof = lifetime * 2 > MinProof ? lifetime * 2 : MinProof;
        if (Fitness is Fitness.Unfit || hasRunFor(proof))
        {
            return;
        }

        (_witness, _error, _proof, _seenRunning) = (path, error, proof, default);
        _trialAt = host.Setting.Now + Backoff.Doubled(FirstTrial, LastTrial, _trials++);
        Become(Fitness.Unfit);
        _isPollDue = true;
    }

    /// <summary>A job of the kind has run here.</summary>
    public void OnSuccess()
    {
        if (Fitness is not Fitness.Fit)
        {
            (_trials, _isProven) = (0, false);
            host.Setting.Jobs.Clear(Code, kind);
            Become(Fitness.Fit);
        }
    }

    public void Fill(TxnBatch batch)
    {
        if (_isPollDue && Fitness is not Fitness.Fit)
        {
            _isPollDue = false;
            string path = _witness;
            batch.Add(new TxnRequest { Success = { host.Txns.Reads(path) } }, (response, _) =>
            {
                host.After($"#fitness {kind}", Poll * (_isProven ? 5 : 1), () => _isPollDue = true);
                if (response is not null && Fitness is not Fitness.Fit)
                {
                    Judge(StoredJob.Of(host.Keys, path, response.Responses));
                }
            });
        }
    }

    private void Judge(StoredJob witness)
    {
        JobStatus status = witness.StatusOf(wait: null);
        bool isElsewhere = witness.OwnerSession is { } owner && owner != host.Lease;
        bool isTrialDue = host.Setting.Now >= _trialAt;
        if (isElsewhere && status.State is JobState.Running)
        {
            OnRunningElsewhere(status);
        }
        else if (status.State is JobState.Finished && !_isProven)
        {
            Prove("another process");
        }

        // Without a witness that runs, no trial may ever come, and the process must not stay out of service for good.
        bool isRefuted = isElsewhere && status.State is JobState.Retrying;
        bool isWithoutWitness = !_isProven || witness.Spec is not { ShouldRun: true };
        if (isRefuted || hasRunFor(_proof) || (isTrialDue && isWithoutWitness))
        {
            OnSuccess();
        }
        else if (isTrialDue)
        {
            Become(Fitness.OnTrial);
        }
    }

    private void OnRunningElsewhere(JobStatus status)
    {
        if ((status.Token, status.Restarts) != (_seenRunning.Token, _seenRunning.Restarts))
        {
            _seenRunning = (status.Token, status.Restarts, host.Setting.Now);
        }
        else if (host.Setting.Now - _seenRunning.Since >= _proof)
        {
            Prove(status.Member!);
        }
    }

    private void Prove(string other)
    {
        _isProven = true;
        string reason = $"this process fails jobs of the kind {kind} that {other} can run: {_error}";
        host.Trouble(Code, kind, reason, blocksReadiness: true);
    }

    private void Become(Fitness fitness)
    {
        if (Fitness != fitness)
        {
            Fitness = fitness;
            onChanged();
        }
    }
}
