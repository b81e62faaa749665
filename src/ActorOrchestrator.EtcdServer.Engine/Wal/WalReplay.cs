using System.Globalization;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>What the records of the log amount to, read one after the other.</summary>
/// <param name="snapshotFiles">The names of the snapshots that there are.</param>
internal sealed class WalReplay(ImmutableArray<string> snapshotFiles)
{
    private readonly List<Entry> _entries = [];
    private bool _hasBegun;
    private HardState _state;
    private SnapshotId? _missing;

    /// <summary>Term, vote and commit index, as saved last.</summary>
    /// <remarks><para>Entries and snapshots may be newer than the term: a power cut came between. The member had
    /// promised nothing in their term then, so it begins that without a vote.</para></remarks>
    public HardState State
    {
        get
        {
            long term = Math.Max(Newest?.Term ?? 0, _entries.Count == 0 ? 0 : _entries[^1].Term);
            long commit = Math.Max(Newest?.Index ?? 0, _state.Commit);
            return term > _state.Term ? new HardState(term, 0, commit) : _state with { Commit = commit };
        }
    }

    /// <summary>Entries above the newest snapshot.</summary>
    public IReadOnlyList<Entry> Entries => _entries;

    /// <summary>The index of the first of them; the next one if there is none.</summary>
    public long FirstIndex { get; private set; } = 1;

    /// <summary>The index that comes next.</summary>
    public long NextIndex => FirstIndex + _entries.Count;

    /// <summary>The snapshots that are marked and there, oldest first.</summary>
    public ImmutableArray<SnapshotId> Snapshots { get; private set; } = [];

    /// <summary>A snapshot that was marked after all of them and has disappeared.</summary>
    public SnapshotId? Missing => _missing;

    private SnapshotId? Newest => Snapshots.IsEmpty ? null : Snapshots[^1];

    /// <summary>Takes the first record of the next file. Only that of the first file has something to say: what was in
    /// files that are gone.</summary>
    public void Begin(WalStart start)
    {
        if (_hasBegun)
        {
            return;
        }

        _hasBegun = true;
        _state = start.State;
        FirstIndex = start.FirstIndex;
        foreach (SnapshotId snapshot in start.Snapshots)
        {
            Know(snapshot);
        }
    }

    /// <summary>Takes the next record.</summary>
    /// <returns>What is wrong with it; null if nothing is.</returns>
    public string? Add(WalRecordType type, ReadOnlySpan<byte> payload) => type switch
    {
        WalRecordType.Batch => Append(payload),
        WalRecordType.Mark => Mark(WalMark.Read(payload)),
        _ => Text($"a record of type {type} is not known."),
    };

    /// <summary>Looks at the whole.</summary>
    /// <returns>What is missing in order to start; null if nothing is.</returns>
    public string? FindGap()
    {
        long first = (Newest?.Index ?? 0) + 1;
        return FirstIndex <= first ? null
            : _missing is not null ? Text($"the snapshot {_missing.FileName} is missing.")
            : Text($"entries {first} to {FirstIndex - 1} are missing.");
    }

    private string? Append(ReadOnlySpan<byte> payload)
    {
        _state = WalBatch.Read(payload, out Entry[] entries);
        if (entries is [var first, ..])
        {
            if (first.Index > NextIndex || first.Index <= Newest?.Index)
            {
                return Text($"found entry {first.Index} where {NextIndex} was expected.");
            }

            // Entries that a new leader has replaced; in the oldest file they may begin in a file that is gone.
            int kept = (int)Math.Max(0, first.Index - FirstIndex);
            FirstIndex = Math.Min(FirstIndex, first.Index);
            _entries.RemoveRange(kept, _entries.Count - kept);
            _entries.AddRange(entries);
        }

        return _state.Commit < NextIndex ? null : Text($"entry {_state.Commit} is committed but missing.");
    }

    private string? Mark(WalMark mark)
    {
        SnapshotId snapshot = mark.Snapshot;
        if (mark.ReplacesLog)
        {
            _entries.Clear();
            FirstIndex = snapshot.Index + 1;
            Snapshots = [];
        }
        else if (snapshot.Index >= NextIndex)
        {
            return Text($"a snapshot ends with entry {snapshot.Index}, which is missing.");
        }
        else if (snapshot.Index >= FirstIndex && _entries[(int)(snapshot.Index - FirstIndex)].Term != snapshot.Term)
        {
            return Text($"entry {snapshot.Index} of the snapshot {snapshot.FileName} does not match the log.");
        }

        Know(snapshot);
        return null;
    }

    private void Know(SnapshotId snapshot)
    {
        if (!snapshotFiles.Contains(snapshot.FileName, StringComparer.Ordinal))
        {
            _missing = snapshot;
            return;
        }

        _missing = null;
        Snapshots = Snapshots.Add(snapshot);
        int covered = (int)Math.Clamp(snapshot.Index + 1 - FirstIndex, 0, _entries.Count);
        _entries.RemoveRange(0, covered);
        FirstIndex += covered;
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
