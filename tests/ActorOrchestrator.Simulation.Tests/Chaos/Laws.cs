using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>Looks at every snapshot, every outcome and every revision, and says which law was broken.</summary>
internal sealed class Laws(StoreMirror store, Func<string> where)
{
    private readonly Dictionary<Loop, long> _revisions = [];
    private readonly Dictionary<KeyMap, long> _checked = [];
    private readonly HashSet<string> _written = new(StringComparer.Ordinal);
    private readonly HashSet<(string Group, int Attempt)> _runs = [];
    private readonly Dictionary<string, GroupOutcome> _outcomes = new(StringComparer.Ordinal);

    public int Outcomes => _outcomes.Count;

    public int Undetermined => _outcomes.Values.Count(outcome => outcome is GroupOutcome.Undetermined);

    public int Snapshots { get; private set; }

    /// <summary>The first law that was broken, and how; null if none was.</summary>
    public string? Broken { get; private set; }

    public void OnMessage(Loop loop, object message)
    {
        switch (message)
        {
            case ReactorProtocol.Tick tick:
                CheckSnapshot(loop, tick.Snapshot);
                break;
            case TxnProtocol.Commit commit:
                CheckSnapshot(loop, commit.Base?.Snapshot);
                break;
            case TxnProtocol.Base at:
                CheckSnapshot(loop, at.Snapshot);
                break;
            case TxnProtocol.Settled settled:
                foreach (SettledOf group in settled.Groups)
                {
                    CheckOutcome(group);
                }

                break;
        }
    }

    /// <summary>L3, L4: all that the tree was to commit is done, and is in the snapshot.</summary>
    /// <param name="snapshot">Of the tick.</param>
    /// <param name="context">Of the tick.</param>
    /// <param name="open">What the reactor has wanted and was not told about; those that are told leave.</param>
    public void OnTick(Snapshot snapshot, TickContext context, HashSet<string> open)
    {
        foreach (SettledGroup group in context.Settled)
        {
            open.Remove(group.Name);
            Hold(
                group.Outcome is not GroupOutcome.Committed committed || committed.Revision <= snapshot.Revision,
                $"L3 a tick on {snapshot.Revision} does not see {group}");
        }

        Hold(open.Count == 0, $"L4 a tick runs while {string.Join(", ", open)} are pending");
    }

    /// <summary>L5.</summary>
    public void OnPatch(string group, int attempt) =>
        Hold(_runs.Add((group, attempt)), $"L5 a patch of {group} ran twice in attempt {attempt}");

    /// <summary>L11.</summary>
    public void OnFault(Exception fault) => Hold(
        fault is StoreChangedException, $"L11 a loop threw {fault}");

    /// <summary>L7, L8: what a revision has written is one whole group or several, of somebody who might.</summary>
    public void OnRevision(long revision, ImmutableArray<Event> events)
    {
        ImmutableSortedDictionary<string, KeyValue> before = store.At(revision - 1);
        Event[] ops =
        [
            .. events.Where(one => one.Type is Event.Types.EventType.Put && IsUsers(one.Kv)
                && one.Kv.Key.ToStringUtf8().StartsWith("/app/op/", StringComparison.Ordinal)),
        ];
        foreach (Event op in ops)
        {
            string id = op.Kv.Key.ToStringUtf8();
            Hold(_written.Add(id), $"L6 {id} was written twice");
            long token = long.Parse(op.Kv.Value.ToStringUtf8(), System.Globalization.CultureInfo.InvariantCulture);
            Hold(
                before.Values.Any(kv => kv.CreateRevision == token && kv.Lease != 0),
                $"L8 {id} was written at {revision} under the fence {token}, which was gone");
            Hold(
                !id.Contains("/o-", StringComparison.Ordinal) || Leader(before)?.CreateRevision == token,
                $"L8 {id} was written at {revision} by {token}, who did not lead");
        }

        long total = Total(store.At(revision)) - Total(before);
        Hold(total == ops.Length, $"L7 revision {revision} has {ops.Length} operations and counts {total}");
    }

    /// <summary>After all is over: what was told is what is there.</summary>
    public void CheckAll()
    {
        foreach ((string id, GroupOutcome outcome) in _outcomes)
        {
            bool isThere = _written.Contains("/app/op/" + id);
            Hold(
                outcome is GroupOutcome.Undetermined || isThere == outcome is GroupOutcome.Committed,
                $"L6 {id} is {(isThere ? "" : "not ")}in the store, but was told to be {outcome}");
        }
    }

    /// <summary>Does not throw: much of this runs where the core catches what users' code throws.</summary>
    public void Hold(bool holds, string otherwise) => Broken ??= holds ? null : $"{where()}: {otherwise}.";

    /// <summary>L1, L2, L3.</summary>
    private void CheckSnapshot(Loop loop, Snapshot? snapshot)
    {
        if (snapshot is null)
        {
            return;
        }

        Snapshots++;
        Hold(snapshot.Revision <= store.Revision, $"L1 a snapshot is of revision {snapshot.Revision}");
        Hold(
            snapshot.Revision >= _revisions.GetValueOrDefault(loop),
            $"L2 a snapshot of {snapshot.Revision} follows one of {_revisions.GetValueOrDefault(loop)}");
        _revisions[loop] = snapshot.Revision;
        if (_checked.TryGetValue(snapshot.Keys, out long known) && known == snapshot.Revision)
        {
            return; // The same map at the same revision.
        }

        _checked[snapshot.Keys] = snapshot.Revision;
        KeyValue[] wanted = [.. store.At(snapshot.Revision).Values.Where(IsUsers)];
        Hold(
            snapshot.Keys.Select(state => (state.Key.ToString(), state.ModRevision, state.Value)).SequenceEqual(
                wanted.Select(kv => (kv.Key.ToStringUtf8(), kv.ModRevision, kv.Value))),
            $"L1 a snapshot of {snapshot.Revision} has {snapshot.Count} keys and differs from the store's "
                + $"{wanted.Length}");
    }

    private void CheckOutcome(SettledOf group)
    {
        Hold(_outcomes.TryAdd(group.Name, group.Outcome), $"L10 {group.Name} was settled twice");
        if (group.Outcome is GroupOutcome.Committed committed)
        {
            Hold(
                store.At(committed.Revision).GetValueOrDefault("/app/op/" + group.Name)?.ModRevision
                    == committed.Revision,
                $"L6 {group.Name} was told to be committed at {committed.Revision}, and is not there");
        }
    }

    // A hold is no value: who reads sees the key as absent.
    private static bool IsUsers(KeyValue kv) =>
        kv.Key.ToStringUtf8() is var key && key.StartsWith("/app/", StringComparison.Ordinal)
        && !key.Contains("/__ao__/", StringComparison.Ordinal)
        && !kv.Value.Span.StartsWith(KeyState.HoldMark);

    private static KeyValue? Leader(ImmutableSortedDictionary<string, KeyValue> state) => state.Values
        .Where(kv => kv.Key.ToStringUtf8().StartsWith("/app/__ao__/owner/", StringComparison.Ordinal))
        .MinBy(kv => kv.CreateRevision);

    private static long Total(ImmutableSortedDictionary<string, KeyValue> state) =>
        state.GetValueOrDefault("/app/total") is { } kv && IsUsers(kv)
            ? long.Parse(kv.Value.ToStringUtf8(), System.Globalization.CultureInfo.InvariantCulture)
            : 0;
}
