using System.Globalization;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Faults;

/// <summary>Reads all that has happened in the store, from its first revision on, and proves each write as it comes:
/// an assignment is the owner's who was in force, and a step is the next one, done by the member that had the
/// job.</summary>
internal sealed class WorkJournal : IAsyncDisposable
{
    private const string Root = "/demo/";
    private const string Own = Root + "__ao__/";
    private const string Owners = Own + "owner/";
    private const string Members = Own + "member/";
    private const string ResignedOwner = Own + "resigned";
    private const string Assignments = Own + "jobs/plan/assign/";
    private const string PlacerMarkers = Own + "jobs/plan/__ao__/commit/";
    private const string Claims = Own + "jobs/plan/claim/";
    private const string Checkpoints = Own + "jobs/checkpoint/";
    private const string SessionMarkers = Own + "jobs/commit/";
    private const string End = Root + "end";

    private readonly IEtcdClient _etcd;
    private readonly WatchReader _watch;
    private readonly Dictionary<string, (long Step, long Revision)> _saves = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _claimLeases = new(StringComparer.Ordinal);
    private readonly Dictionary<long, long> _lastBatches = [];
    private readonly Dictionary<string, long> _leases = new(StringComparer.Ordinal);
    private readonly SortedDictionary<long, long> _queue = [];
    private long _ended;

    private WorkJournal(IEtcdClient etcd, WatchReader watch) => (_etcd, _watch) = (etcd, watch);

    /// <summary>The member that the oldest candidate key belongs to; null if there is none.</summary>
    public string? Owner => _queue.Count == 0 ? null : NameOf(_queue.First().Value);

    /// <summary>How many members stand in the election.</summary>
    public int Candidates => _queue.Count;

    /// <summary>Who has written assignments, one entry for each tenure.</summary>
    public List<string> Assigners { get; } = [];

    /// <summary>How many leaders have given their place back, instead of losing it with their lease.</summary>
    public int Resignations { get; private set; }

    /// <summary>How many sessions hold a job.</summary>
    public int Holders => _claimLeases.Values.Where(lease => lease != 0).Distinct().Count();

    public static async Task<WorkJournal> OpenAsync(IEtcdClient etcd) =>
        new(etcd, await WatchReader.OpenAsync(etcd, new(KeyRange.Prefix(Root)) { StartRevision = 1 }));

    /// <summary>The lease under which a member is registered; 0 if it is not.</summary>
    public long LeaseOf(string member) => _leases.GetValueOrDefault(member);

    public bool HaveAllSavedAfter(long revision) =>
        _saves.Values.Count(save => save.Revision > revision) == CounterJobs.Count;

    /// <summary>Reads on until something is as wanted.</summary>
    public async Task UntilAsync(Func<bool> wanted, string what)
    {
        while (!wanted())
        {
            WatchBatch? batch = await RealTime.Expect(_watch.NextAsync(), $"{what}; {this}");
            Assert.NotNull(batch);
            foreach (IGrouping<long, Event> revision in batch.Events.GroupBy(change => change.Kv.ModRevision))
            {
                Apply(revision.Key, [.. revision]);
            }
        }
    }

    /// <summary>Reads everything that has been written up to now.</summary>
    /// <returns>The revision up to which it has read.</returns>
    public async Task<long> ReadAllAsync()
    {
        // The client may still be connected to a member that the test has just killed, and does not repeat a put whose
        // outcome is unknown. It does repeat a read, until a member with a leader answers.
        await _etcd.Kv.GetAsync(End);
        long last = (await _etcd.Kv.PutAsync(End, "")).Header.Revision;
        await UntilAsync(() => _ended >= last, "the end of the history");
        return last;
    }

    public ValueTask DisposeAsync() => _watch.DisposeAsync();

    public override string ToString() =>
        $"{_saves.Values.Sum(save => save.Step)} steps are done, {Owner ?? "nobody"} leads, candidates: {Candidates}, "
        + $"members: {string.Join(' ', _leases.Where(member => member.Value != 0).Select(member => member.Key))}";

    private void Apply(long revision, Event[] changes)
    {
        KeyValue[] puts = [.. changes.Where(one => one.Type is Event.Types.EventType.Put).Select(one => one.Kv)];

        // All of it against what was there before: that is what the transaction has compared.
        foreach (KeyValue kv in puts)
        {
            if (Is(kv, Assignments))
            {
                KeyValue marker = puts.Single(put => Is(put, PlacerMarkers));
                Assert.True(_queue.Count > 0, $"{marker.Key.ToText()} assigned at {revision}, and nobody led.");
                Assert.Equal(_queue.First().Value, marker.Lease);
            }
            else if (Is(kv, Checkpoints))
            {
                string job = kv.Key.ToText()[Checkpoints.Length..];
                Assert.Equal(_claimLeases[job], puts.Single(put => Is(put, SessionMarkers)).Lease);

                // A batch whose answer was lost may be applied twice in a row.
                (long step, long savedAt) = _saves.GetValueOrDefault(job);
                bool isRepeated = Number(kv) == step && savedAt == _lastBatches.GetValueOrDefault(_claimLeases[job]);
                Assert.Equal(isRepeated ? step : step + 1, Number(kv));
            }
        }

        foreach (KeyValue marker in puts.Where(put => Is(put, SessionMarkers)))
        {
            _lastBatches[marker.Lease] = revision;
        }

        foreach (Event change in changes)
        {
            Keep(change.Kv, change.Type is Event.Types.EventType.Delete);
        }
    }

    private void Keep(KeyValue kv, bool isDeleted)
    {
        if (Is(kv, Owners))
        {
            long lease = long.Parse(
                kv.Key.ToText()[Owners.Length..], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            foreach (long place in _queue.Where(one => one.Value == lease).Select(one => one.Key).ToArray())
            {
                _queue.Remove(place);
            }

            if (!isDeleted)
            {
                _queue.Add(kv.CreateRevision, lease);
            }
        }
        else if (Is(kv, Members))
        {
            _leases[kv.Key.ToText()[Members.Length..]] = kv.Lease;
        }
        else if (Is(kv, Claims))
        {
            _claimLeases[kv.Key.ToText()[Claims.Length..]] = kv.Lease;
        }
        else if (Is(kv, Checkpoints))
        {
            _saves[kv.Key.ToText()[Checkpoints.Length..]] = (Number(kv), kv.ModRevision);
        }
        else if (Is(kv, Assignments) && !isDeleted)
        {
            if (Assigners is [] || !Assigners[^1].Equals(Owner, StringComparison.Ordinal))
            {
                Assigners.Add(Owner!);
            }
        }
        else if (kv.Key.ToText().Equals(ResignedOwner, StringComparison.Ordinal))
        {
            Resignations++;
        }
        else if (kv.Key.ToText().Equals(End, StringComparison.Ordinal))
        {
            _ended = kv.ModRevision;
        }
    }

    // One lease holds the member key and the candidate key. Both vanish at one revision, in any order.
    private string NameOf(long lease) => _leases.First(member => member.Value == lease).Key;

    private static bool Is(KeyValue kv, string prefix) => kv.Key.ToText().StartsWith(prefix, StringComparison.Ordinal);

    private static long Number(KeyValue kv) => long.Parse(kv.Value.ToText(), CultureInfo.InvariantCulture);
}
