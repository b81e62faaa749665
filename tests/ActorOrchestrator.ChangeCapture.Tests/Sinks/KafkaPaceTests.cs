using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.Testing;
using Confluent.Kafka;
using static ActorOrchestrator.ChangeCapture.Tests.Sinks.KafkaRig;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: many partitions do not reduce requests to single messages. Method: a broker that advances the sink's
/// clock with each request.</summary>
public sealed class KafkaPaceTests
{
    private int _requests;

    [Theory]
    [InlineData("")]
    [InlineData("transactional.id: f")]
    public async Task Requests_fill_although_one_for_each_partition_takes_more_than_a_second(string options)
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, options, partitions: 300, requestMilliseconds: 7);

        await WriteAsync(sink, Rows(10_000, bytes: 1_000));

        Assert.Equal(10_000, rig.Story.Length);
        Assert.InRange(_requests, 300, 4_000);
    }

    [Theory]
    [InlineData(32, 100, 30, true)]
    [InlineData(32, 100, 1, false)]
    [InlineData(32, 400, 30, false)]
    [InlineData(4, 12, 300, false)]
    public async Task Only_a_slow_write_of_many_small_requests_asks_for_larger_batches(
        int partitions, int rows, int requestMilliseconds, bool isSparse)
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, "", partitions, requestMilliseconds);

        await WriteAsync(sink, Rows(rows, bytes: 1));
        Assert.Equal(isSparse, sink.WasSparse);

        await WriteAsync(sink, Row(1, "a"));
        Assert.False(sink.WasSparse);
    }

    private static Change[] Rows(int count, int bytes) =>
        [.. Enumerable.Range(0, count).Select(id => Row(id, new('x', bytes)))];

    private KafkaSink Open(KafkaRig rig, string options, int partitions, int requestMilliseconds)
    {
        var time = new HandClock();
        rig.Broker.With(state => state.Create("f.shop.t", partitions));
        rig.Broker.Before = _ =>
        {
            _requests++;
            time.Advance(TimeSpan.FromMilliseconds(requestMilliseconds));
            return Task.FromResult<ErrorCode?>(null);
        };
        return (KafkaSink)rig.Open(options, sessionSeconds: 100, time: time);
    }
}
