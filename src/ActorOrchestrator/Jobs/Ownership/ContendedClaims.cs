using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Tells the jobs that wait for another member's claim when that claim may be gone.</summary>
/// <remarks>One watch serves all of them, because watches are created one round trip after the other. It shows the
/// claims of all members, so it is open only while jobs wait.</remarks>
internal sealed class ContendedClaims(JobHost host)
{
    // Jobs move in waves, and etcd may take 100 ms to serve a new watch.
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, HeldJob> _jobs = new(StringComparer.Ordinal);
    private Action? _unfollow;

    /// <summary>Called before a claim is requested, because the watch may be faster than the answer.</summary>
    public void Add(HeldJob job) => _jobs[job.Address] = job;

    public void Remove(HeldJob job) => _jobs.Remove(job.Address);

    /// <summary>A request has found another member's claim.</summary>
    public void Watch()
    {
        if (_unfollow is null)
        {
            _unfollow = host.Follow("claims", host.Keys.ClaimsPrefix, OnClaims, showsOnlyChanges: true);
            CloseWhenUnused();
        }
    }

    public void Close()
    {
        _unfollow?.Invoke();
        _unfollow = null;
    }

    private void CloseWhenUnused() => host.After("#claims", Linger, () =>
    {
        if (_jobs.Values.Any(job => job.State is OwnershipState.Contended))
        {
            CloseWhenUnused();
        }
        else
        {
            Close();
        }
    });

    private void OnClaims(Mirrored mirrored)
    {
        // The watch has begun or begun again, and does not show what was deleted before.
        foreach (HeldJob job in mirrored.IsListed ? _jobs.Values.ToList() : [])
        {
            job.RetryClaim();
        }

        foreach (KeyChange change in mirrored.Changes)
        {
            if (change.After is null && host.Keys.Claims.TryParse(change.Key, out string? path))
            {
                _jobs.GetValueOrDefault(path)?.RetryClaim();
            }
        }
    }
}
