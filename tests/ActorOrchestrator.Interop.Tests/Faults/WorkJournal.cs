using System.Globalization;
using ActorOrchestrator.Etcd.Tests.Contract;
using WorkAssignment;

namespace ActorOrchestrator.Interop.Tests.Faults;

/// <summary>Reads all that has happened in the store, from its first revision on, and proves each write as it comes:
/// an assignment is the owner's who was in force, and a step is the next one, done by the member that had the
/// job.</summary>
internal sealed class WorkJournal : IAsyncDisposable
{
    private const string Own = "/crew/__ao__/";
    private const string Owners = Own + "owner/";
    private const string Members = Own + "member/";
    private const string Markers = Own + "commit/";
    private const string ResignedOwner = Own + "resigned";
    private const string End = "/crew/end";

    private readonly IEtcdClient _etcd;
    private readonly WatchReader _watch;
    private readonly Dictionary<string, long> _steps = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _done = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _assigned = new(StringComparer.Ordinal);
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

    /// <summary>Steps that are done, of all jobs.</summary>
    public long StepsDone => _done.Values.Sum();

    /// <summary>Whether every job has all its steps.</summary>
    public bool IsDone => _steps.All(job => _done.GetValueOrDefault(job.Key) == job.Value);

    public static async Task<WorkJournal> OpenAsync(IEtcdClient etcd) => new(
        etcd, await WatchReader.OpenAsync(etcd, new(KeyRange.Prefix($"{WorkKeys.Prefix}")) { StartRevision = 1 }));

    /// <summary>The lease under which a member is registered; 0 if it is not.</summary>
    public long LeaseOf(string member) => _leases.GetValueOrDefault(member);

    /// <summary>Whether a job was given to somebody.</summary>
    public bool IsAssigned(string job) => _assigned.ContainsKey(job);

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
    public async Task ReadAllAsync()
    {
        long last = (await _etcd.Kv.PutAsync(End, "")).Header.Revision;
        await UntilAsync(() => _ended >= last, "the end of the history");
    }

    public ValueTask DisposeAsync() => _watch.DisposeAsync();

    public override string ToString() =>
        $"{StepsDone} of {_steps.Values.Sum()} steps are done, {Owner ?? "nobody"} leads, candidates: {Candidates}, "
        + $"members: {string.Join(' ', _leases.Where(member => member.Value != 0).Select(member => member.Key))}";

    private void Apply(long revision, Event[] changes)
    {
        KeyValue? marker = changes.Select(change => change.Kv).FirstOrDefault(kv => Is(kv, Markers));
        string writer = marker?.Key.ToText()[Markers.Length..] ?? "";

        // All of it against what was there before: that is what the transaction has compared.
        foreach (KeyValue kv in changes.Where(one => one.Type is Event.Types.EventType.Put).Select(one => one.Kv))
        {
            if (WorkKeys.Assignments.TryParse(new EtcdKey(kv.Key), out _))
            {
                Assert.True(_queue.Count > 0, $"{writer} assigned at {revision}, and nobody led.");
                Assert.Equal(($"{Owner}/Assigner", _queue.First().Value), (writer, marker?.Lease ?? 0));
            }
            else if (WorkKeys.Progress.TryParse(new EtcdKey(kv.Key), out string? job))
            {
                string member = _assigned[job];
                Assert.Equal(($"{member}/Worker", LeaseOf(member)), (writer, marker?.Lease ?? 0));
                Assert.Equal(_done.GetValueOrDefault(job) + 1, Number(kv));
            }
        }

        foreach (Event change in changes)
        {
            Keep(change.Kv, change.Type is Event.Types.EventType.Delete);
        }
    }

    private void Keep(KeyValue kv, bool isDeleted)
    {
        var key = new EtcdKey(kv.Key);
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
        else if (WorkKeys.Jobs.TryParse(key, out string? job))
        {
            _steps[job] = Number(kv);
        }
        else if (WorkKeys.Progress.TryParse(key, out job))
        {
            _done[job] = Number(kv);
        }
        else if (WorkKeys.Assignments.TryParse(key, out job))
        {
            _assigned[job] = kv.Value.ToText();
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
