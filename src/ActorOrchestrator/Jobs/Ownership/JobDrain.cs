using System.Text;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Decides when the running jobs of a draining member are asked to stop.</summary>
/// <remarks>A job that stopped at once would pause for the placement, and for an election if this member led. So jobs
/// run on until the leader has taken this member's assignments back. Then they stop in slices: a job that stopped with
/// all others would wait for their releases and claims too. Nothing is waited for if no other member stays.</remarks>
/// <param name="host">Of the process.</param>
/// <param name="isReassigned">Whether this member has no assignment left.</param>
/// <param name="letGo">Has a job stop.</param>
internal sealed class JobDrain(JobHost host, Func<bool> isReassigned, Action<HeldJob> letGo)
{
    private const string PollTimer = "#drain-poll";
    private const string SliceTimer = "#drain-slice";
    private const int MinSlice = 16;
    private const int MaxSlices = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    // The next members now begin to watch the claims, and etcd serves a watch that starts in the past every 100 ms.
    private static readonly TimeSpan CatchUp = TimeSpan.FromMilliseconds(200);

    // There may be no leader, or no etcd.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(2);

    private readonly Queue<HeldJob> _kept = new();
    private bool _isWaiting;
    private bool _isPollDue;

    public void Begin(IEnumerable<HeldJob> jobs)
    {
        foreach (HeldJob job in jobs.Where(job => job.IsRunning))
        {
            job.IsKept = true;
            _kept.Enqueue(job);
        }

        _isWaiting = _isPollDue = _kept.Count > 0;
        if (_isWaiting)
        {
            host.After(SliceTimer, MaxWait, () => EndWait(_kept.Count));
        }
    }

    /// <summary>Reads the offers again and again, since members that are stopped together each see the others stay.
    /// </summary>
    public void Fill(TxnBatch batch)
    {
        if (_isPollDue && _isWaiting)
        {
            _isPollDue = false;
            var offers = KeyRange.Prefix(Encoding.UTF8.GetString(host.Keys.Offers.Head));
            batch.Add(new TxnRequest { Success = { Op.Get(offers) } }, (response, _) => OnOffers(response));
        }
    }

    private void OnOffers(TxnResponse? response)
    {
        if (response is null || !response.Responses[0].ResponseRange.Kvs.Any(Stays))
        {
            host.Activations.HasStoppedHolding |= response is not null;
            EndWait(_kept.Count);
        }
        else if (isReassigned())
        {
            int slice = Math.Max(MinSlice, (_kept.Count + MaxSlices - 1) / MaxSlices);
            host.After(PollTimer, CatchUp, () => EndWait(slice));
        }
        else
        {
            host.After(PollTimer, Poll, () => _isPollDue = true);
        }

        bool Stays(KeyValue offer) =>
            KeyState.Of(offer).Read(host.Keys.Offers.Form) is Lookup<Offer>.Found { Value: var member }
            && member is { Draining: false, Kinds.Count: > 0 };
    }

    private void EndWait(int slice)
    {
        if (_isWaiting)
        {
            _isWaiting = false;
            LetGo(slice);
        }
    }

    private void LetGo(int slice)
    {
        for (int i = 0; i < slice && _kept.TryDequeue(out HeldJob? job); i++)
        {
            job.IsKept = false;
            letGo(job);
        }

        if (_kept.Count > 0)
        {
            host.After(SliceTimer, Interval, () => LetGo(slice));
        }
    }
}
