using System.Collections.Immutable;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>Goal: batches fit the rate of the sink. Method: a sink that advances the clock by 1 ms for each change
/// that it sends.</summary>
public sealed class SinkWriterTests
{
    private readonly HandClock _time = new();

    [Fact]
    public async Task A_batch_that_was_sent_early_does_not_make_the_link_seem_fast()
    {
        await using var sink = new TimedSink(_time);
        SinkWriter writer = Open(sink);
        await WriteAsync(writer, sink, weight: 64, sent: 64);

        sink.HasBegunNext = true;
        await WriteAsync(writer, sink, weight: 250, sent: 1_250);
        sink.HasBegunNext = false;
        await WriteAsync(writer, sink, weight: 1_000, sent: 0);

        Assert.InRange(writer.Pace.Amount, 64, 1_000);
    }

    [Theory]
    [InlineData(false, 1_000)]
    [InlineData(true, 2_500)]
    public async Task A_sparse_write_is_followed_by_a_larger_batch(bool isSparse, int next)
    {
        await using var sink = new TimedSink(_time) { WasSparse = isSparse };
        SinkWriter writer = Open(sink);
        await WriteAsync(writer, sink, weight: 64, sent: 64);

        await WriteAsync(writer, sink, weight: 1_000, sent: 1_000);

        Assert.Equal(next, writer.Pace.Amount);
    }

    private static Task<bool> WriteAsync(SinkWriter writer, TimedSink sink, int weight, int sent)
    {
        sink.Duration = TimeSpan.FromMilliseconds(sent);
        return writer.WriteAsync(new Batch([KafkaRig.Row(1, "a")], weight, null, default), default, default);
    }

    private SinkWriter Open(TimedSink sink) => new(
        new CaptureScope(new FeedKeys("default"), null!, _time), new SinkContext("f"), sink,
        new StatusBoard(new StatusRecord(), default), "");

    private sealed class TimedSink(HandClock time) : IBuiltInSink, IPreparingSink
    {
        public TimeSpan Duration { get; set; }

        public int LeastChanges => 64;

        public bool HasPartitions => true;

        public bool WasSparse { get; init; }

        public bool HasBegunNext { get; set; }

        public ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
        {
            time.Advance(Duration);
            return default;
        }

        public void Prepare(ReadOnlyMemory<Change> batch) => throw new NotSupportedException();

        public Task<ImmutableArray<Finding>> CheckAsync(
            ImmutableArray<QualifiedName> tables, CancellationToken cancel) => throw new NotSupportedException();

        public ValueTask DisposeAsync() => default;
    }
}
