using ActorOrchestrator.Etcd;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Spreads the claims of a session over leases.</summary>
/// <remarks>For a login other than root, a put under a lease makes etcd check the permission for each key of that
/// lease, while all other writes wait. With one lease, starting 10,000 jobs would take 50 million checks.</remarks>
internal sealed class ClaimLeases(JobHost host)
{
    // Then a claim's checks cost etcd about as much as the rest of the job's start.
    private const int DefaultCapacity = 100;

    // Each lease must be kept alive, so beyond this number they get larger.
    private const int MaxLeases = 100;

    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(5);

    private readonly List<Lease> _leases = [];
    private SessionStarted? _session;
    private TimeSpan _mayOpenAt;

    private bool Spreads =>
        host.Setting.Etcd is EtcdClient { HasLogin: true } || host.Setting.Options.ClaimsPerLease is not null;

    /// <param name="previous">What the job has got last; null if nothing.</param>
    public Lease Choose(Lease? previous)
    {
        if (!ReferenceEquals(_session, host.Session))
        {
            _session = host.Session;
            _leases.Clear();
            _leases.Add(new Lease(host.Lease));
            _mayOpenAt = TimeSpan.MinValue;
        }

        previous?.Claims -= 1;
        Lease chosen = _leases[0];
        if (Spreads)
        {
            chosen = previous is not null && _leases.Contains(previous) ? previous : FindRoom();
        }

        chosen.Claims++;
        return chosen;
    }

    // The capacity is only an aim, so no claim waits for a grant.
    private Lease FindRoom()
    {
        int capacity = host.Setting.Options.ClaimsPerLease ?? DefaultCapacity;
        Lease emptiest = _leases.MinBy(lease => lease.Claims)!;
        if (emptiest.Claims + 1 >= capacity && _leases.Count < MaxLeases && host.Setting.Now >= _mayOpenAt)
        {
            _mayOpenAt = TimeSpan.MaxValue;
            _ = OpenAsync(_session!);
        }

        return emptiest;
    }

    private async Task OpenAsync(SessionStarted session)
    {
        long? id = null;
        try
        {
            id = await session.ExtraLeases.OpenAsync(session.Gate).ConfigureAwait(false);
        }
        catch (Exception fault) when (fault is EtcdException or OperationCanceledException or ObjectDisposedException)
        {
            // The other leases serve meanwhile, and an outage or a full store shows in the session's writes.
        }

        host.Later(() => OnOpened(session, id));
    }

    private void OnOpened(SessionStarted session, long? id)
    {
        if (!ReferenceEquals(session, _session))
        {
            return;
        }

        _mayOpenAt = id is null ? host.Setting.Now + PauseAfterFailure : TimeSpan.MinValue;
        if (id is { } granted)
        {
            _leases.Add(new Lease(granted));
        }
    }

    internal sealed class Lease(long id)
    {
        public long Id => id;

        /// <summary>The jobs that have chosen it, and are still on this member.</summary>
        public int Claims { get; set; }
    }
}
