namespace ActorOrchestrator.ChangeCapture.Tests.Support;

/// <summary>A sink that keeps all it gets, and applies it blindly, as a compacted topic does.</summary>
internal sealed class Consumer : IChangeSink
{
    private readonly Lock _gate = new();
    private readonly List<Change> _changes = [];

    /// <summary>Runs before each write; it may wait or throw.</summary>
    public Func<ReadOnlyMemory<Change>, Task> Before { get; set; } = _ => Task.CompletedTask;

    public Change[] Changes
    {
        get
        {
            lock (_gate)
            {
                return [.. _changes];
            }
        }
    }

    /// <summary>Such as <c>Insert t 1,a</c>.</summary>
    public string[] Story =>
        [.. Changes.Select(one => $"{one.Kind} {one.Table.Name} {(one.Row is { } row ? Text(row) : one.Sql)}")];

    public static string Text(ChangeRow row) => string.Join(',', row.Table.Columns.Select((_, at) => row[at]));

    /// <summary>The rows that it has, sorted.</summary>
    public string[] Rows =>
    [
        .. Changes.GroupBy(one => string.Join(',', one.Table.Key.Select(at => one.Row![at])))
            .Select(key => key.Last().After).OfType<ChangeRow>().Select(Text).Order(StringComparer.Ordinal),
    ];

    public async ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        await Before(batch).WaitAsync(cancel).ConfigureAwait(false);
        lock (_gate)
        {
            _changes.AddRange(batch.Span);
        }
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
