using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using static ActorOrchestrator.ChangeCapture.Tests.Sinks.KafkaRig;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: a feed can write to a recreated topic, although librdkafka ignores the lower leader epoch.
/// Method: a broker whose first topic has had several leaders.</summary>
public sealed class KafkaRecreationTests
{
    private const string Topic = "f.shop.t";
    private const string Refresh = "topic.metadata.refresh.interval.ms: 100";

    [Fact]
    public async Task A_topic_that_was_missing_is_written_again_also_if_no_new_id_is_seen()
    {
        await using var rig = new KafkaRig();
        (IChangeSink sink, BrokerTopic first) = await OpenAsync(rig);
        rig.Broker.With(state => state.Topics.Remove(Topic));
        Change[] batch = [Row(2, "d"), Row(2, "e")];
        await RealTime.UntilAsync(
            async () => (await RefusedAsync(sink, batch)).Message.Contains("does not exist", StringComparison.Ordinal),
            () => "The topic is not reported as missing.");

        rig.Broker.With(state => state.Topics[Topic] = first with { LeaderEpoch = 0 });
        await RepeatAsync(sink, batch);

        Assert.Equal(["2=d", "2=e"], rig.Story[^2..]);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_topic_that_was_replaced_at_once_is_written_to_its_new_leader_after_the_stop()
    {
        await using var rig = new KafkaRig();
        (IChangeSink sink, BrokerTopic first) = await OpenAsync(rig);
        await RealTime.UntilAsync(() => rig.KnownIds is 2);
        rig.Broker.With(state => state.Topics[Topic] = first with { Leader = -1, LeaderEpoch = 6 });
        Change[] batch = [];
        await RealTime.UntilAsync(
            async () => await Record.ExceptionAsync(() => WriteAsync(sink, batch = [Row(2, "d")])) is SinkException,
            () => "The producer still has a leader.");

        rig.Broker.With(state => state.Create(Topic, partitions: 1));
        await RealTime.UntilAsync(() => !rig.Losses.IsEmpty);
        await rig.CloseAsync(sink);
        sink = rig.Open(Refresh);
        await RepeatAsync(sink, batch);
        await RepeatAsync(sink, Row(2, "e"));

        Assert.Equal(["2=d", "2=e"], rig.Story[^2..]);
    }

    private static async Task<(IChangeSink Sink, BrokerTopic Topic)> OpenAsync(KafkaRig rig)
    {
        BrokerTopic topic = rig.Broker.With(state => state.Create(Topic, partitions: 1));
        rig.Broker.With(state => (topic.LeaderEpoch = 5, state.CreatesTopics = false));
        IChangeSink sink = rig.Open(Refresh);

        // Several messages, so that the partition has been paused.
        await RepeatAsync(sink, Row(1, "a"), Row(1, "b"), Row(1, "c"));
        return (sink, topic);
    }
}
