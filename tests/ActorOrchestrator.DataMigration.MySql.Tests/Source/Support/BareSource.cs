using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>A source without a runner, for tests that look at its events. Its tables never change.</summary>
internal sealed class BareSource : ISourceTracker, IAsyncDisposable
{
    private readonly CancellationTokenSource _deadline = new((TestRun.IsLong ? 30 : 2) * RealTime.Patience);
    private readonly string _schema;

    public BareSource(Subtask subtask) => (_schema, Source) = (
        subtask.Name,
        new MySqlSource(new ConnectorContext(subtask.Config, 1, subtask.Folder, TimeProvider.System), this));

    public MySqlSource Source { get; }

    public Dictionary<TableName, TableDefinition> Tables { get; private set; } = [];

    public string CopyNote { get; set; } = "";

    public IEnumerable<LogPosition> Marks { get; set; } = [];

    public bool IsReplaced(LogPosition position) => false;

    public bool IsMoved(TableName table) => table.Schema.Equals(_schema, StringComparison.Ordinal);

    public TableDefinition? Find(TableName table, LogPosition position) => Tables.GetValueOrDefault(table);

    public async Task<FullCopy> CopyAsync()
    {
        Tables = new(await Source.BeginCopyAsync(_deadline.Token));
        while (!await Source.ContinueCopyAsync(_deadline.Token))
        {
            Assert.Null(await Source.FindCopyAsync(_deadline.Token));
        }

        return (await Source.FindCopyAsync(_deadline.Token))!;
    }

    public async Task<List<LogEvent.Row>> RowsAsync(SourcePart part, LogPosition from, int count)
    {
        List<LogEvent.Row> rows = [];
        await Source.SeekAsync(part, LogPosition.Parse($"{from}"), _deadline.Token);
        while (rows.Count < count)
        {
            LogEvent? next = await Source.ReadAsync(_deadline.Token);
            Assert.False(next is null && part is SourcePart.Copy, "The copy has too few rows.");
            rows.AddRange(next is LogEvent.Row row ? Enumerable.Range(0, row.Run.Count).Select(row.At) : []);
        }

        return rows[..count];
    }

    public async ValueTask DisposeAsync()
    {
        await Source.DisposeAsync();
        _deadline.Dispose();
    }
}
