using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Kafka sinks of the feed <c>f</c> and their broker, without a capture. Messages expire after 2 s.</summary>
internal sealed class KafkaRig : IAsyncDisposable
{
    private readonly List<IChangeSink> _sinks = [];
    private readonly Func<SinkContext, IChangeSink> _make = KafkaSink.Factory();
    private ImmutableSortedDictionary<string, string>? _ids;

    public TestBroker Broker { get; } = new();

    public ConcurrentQueue<string> Notes { get; } = new();

    public ConcurrentQueue<string> Losses { get; } = new();

    public ConcurrentQueue<string> Log { get; } = new();

    public ConcurrentQueue<TimeSpan> Throttles { get; } = new();

    public int KnownIds => _ids?.Values.Count(id => id is not "") ?? 0;

    /// <summary>Such as <c>1=a</c>, or <c>1=</c> for a delete; values are cut to three characters.</summary>
    public string[] Story =>
    [
        .. Broker.Records.Select(one => $"{(one.Key is null ? null : JsonElement.Parse(one.Key).GetProperty("id"))}="
            + (one.Value is not null && JsonElement.Parse(one.Value).TryGetProperty("v", out JsonElement value)
                ? string.Concat($"{value}".Take(3))
                : "")),
    ];

    /// <summary>A change of <c>shop.{table} (id, v)</c>; without a value, a delete.</summary>
    public static Change Row(long id, string? value, string table = "t", bool hasKey = true)
    {
        var shape = new ChangeTable(
            "shop", table, [new("id", ColumnKind.Integer), new("v", ColumnKind.Text)], hasKey ? [0] : []);
        var row = new ChangeRow(shape, id, value);
        return value is null
            ? new(ChangeKind.Delete, shape, row, null, new(1, DateTimeOffset.UnixEpoch))
            : new(ChangeKind.Insert, shape, null, row, new(1, DateTimeOffset.UnixEpoch));
    }

    /// <summary>As a feed does, but without pauses.</summary>
    public static Task RepeatAsync(IChangeSink sink, params Change[] batch)
    {
        Exception? last = null;
        return RealTime.UntilAsync(
            async () => (last = await Record.ExceptionAsync(() => WriteAsync(sink, batch)))
                is SinkException { IsFinal: true } ? throw last : last is null,
            () => $"{last}");
    }

    public static Task WriteAsync(IChangeSink sink, params Change[] batch) => sink.WriteAsync(batch, default).AsTask();

    public static Task<SinkException> RefusedAsync(IChangeSink sink, params Change[] batch) =>
        Assert.ThrowsAsync<SinkException>(() => WriteAsync(sink, batch));

    public IChangeSink Open(
        string options = "", string file = "format: row", int sessionSeconds = 4, TimeProvider? time = null)
    {
        string sink = $"{{ type: kafka, brokers: '{Broker.Address}', {options} }}";
        _sinks.Add(_make(new SinkContext(
            WrittenLog.SpecOf(file, sink), 1, () => true, time ?? TimeProvider.System,
            TimeSpan.FromSeconds(sessionSeconds))
        {
            Ids = _ids,
            Remember = ids => _ids = ids,
            Lost = Losses.Enqueue,
            Note = note => Notes.Enqueue($"{note}"),
            Retries = why => Log.Enqueue($"{why}"),
            Uses = Log.Enqueue,
            Throttled = Throttles.Enqueue,
        }));
        return _sinks[^1];
    }

    public ValueTask CloseAsync(IChangeSink sink) => _sinks.Remove(sink) ? sink.DisposeAsync() : default;

    /// <returns>Each finding, after <c>warning</c> or <c>error</c>.</returns>
    public Task<string[]> CheckAsync(string options, params string[] tables) => FindingsAsync(Open(options), tables);

    /// <inheritdoc cref="CheckAsync"/>
    public static async Task<string[]> FindingsAsync(IChangeSink sink, params string[] tables) =>
    [
        .. (await ((IBuiltInSink)sink).CheckAsync(
            [.. tables.Select(table => new QualifiedName(table.Split('.')[0], table.Split('.')[1]))], default))
            .Select(one => $"{(one.IsWarning ? "warning" : "error")} {one.Reason}"),
    ];

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_sinks.Select(sink => sink.DisposeAsync().AsTask()));
        await Broker.DisposeAsync();
    }
}
