using System.Runtime.CompilerServices;
using ActorOrchestrator.ChangeCapture.Definitions;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>The upgrades of a sink's rows. Finding the migrations reads the feed's whole backlog, so that is done
/// only at the start, when new code meets old rows, and when a row cannot be mapped.</summary>
internal sealed class RowUpgrades(SinkContext feed)
{
    private readonly ConditionalWeakTable<ChangeTable, RowUpgrade> _byTable = [];
    private LoggedDdl[] _statements = [];

    public bool HasLearned { get; private set; }

    /// <returns>Whether the binlog has a migration that was not known yet.</returns>
    public async Task<bool> LearnAsync(CancellationToken cancel)
    {
        long? last = _statements is [.., var known] ? known.Id : null;
        _statements = await feed.ReadPendingAlters(cancel).ConfigureAwait(false);
        HasLearned = true;
        _byTable.Clear();
        return _statements is [.., var newest] && newest.Id != last;
    }

    public ReadOnlyMemory<Change> Apply(ReadOnlyMemory<Change> batch) =>
        _statements is [] ? batch : Array.ConvertAll(batch.ToArray(), Apply);

    private Change Apply(Change change) => change.Row is null || change.Origin.File is ""
        ? change
        : _byTable.GetValue(change.Table, _ => new RowUpgrade(change, _statements)).Apply(change);
}
