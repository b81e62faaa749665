using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;

/// <summary>Answers one request, in the highest version that it offers.</summary>
internal sealed class BrokerApi(BrokerState state, int[] ports, WireReader asked, WireWriter answer)
{
    public const int ProduceKey = 0;
    public const int VersionsKey = 18;

    // Fetch is always denied, but offered: without it, librdkafka does not write batches of the present format.
    private static readonly (int Key, int Version)[] Offered =
        [(0, 7), (1, 4), (2, 1), (3, 12), (10, 2), (18, 3), (19, 4), (22, 1), (24, 0), (26, 1), (32, 1)];

    /// <param name="key">The kind of request.</param>
    /// <param name="refusal">For all batches of a Produce; null appends them.</param>
    /// <param name="throttle">Of a Produce.</param>
    public WireWriter Answer(int key, ErrorCode? refusal, TimeSpan throttle) => key switch
    {
        ProduceKey => Produce(refusal).Int32((int)throttle.TotalMilliseconds),
        1 => DenyFetch(),
        2 => ListOffsets(),
        3 => Metadata(),
        10 when !state.HasCoordinator =>
            answer.Int32(0).Int16((int)ErrorCode.GroupCoordinatorNotAvailable).Text(null).Int32(-1).Text("").Int32(-1),
        10 => answer.Int32(0).Int16(0).Text(null).Int32(1).Text("127.0.0.1").Int32(ports[0]),
        VersionsKey => answer.Int16(0)
            .Array(Offered, api => answer.Int16(api.Key).Int16(0).Int16(api.Version).NoTags(), isCompact: true)
            .Int32(0).NoTags(),
        19 => CreateTopics(),
        22 when state.Admit(asked.Text()) is var (producer, epoch) =>
            answer.Int32(0).Int16(0).Int64(producer).Int16(epoch),
        24 => AddPartitions(),
        26 => EndTransaction(),
        32 => DescribeConfigs(),
        _ => throw new InvalidOperationException($"Request {key} was not offered."),
    };

    private WireWriter Produce(ErrorCode? refusal)
    {
        (string? id, _, _) = (asked.Text(), asked.Int16(), asked.Int32());
        var topics = asked.Array(() =>
            (Name: asked.Text()!, Parts: asked.Array(() => (At: asked.Int32(), Batch: asked.Bytes(asked.Int32())))));
        return answer.Array(topics, topic => answer.Text(topic.Name).Array(topic.Parts, part => answer.Int32(part.At)
            .Int16((int)(refusal ?? state.Append(id, topic.Name, part.At, part.Batch)))
            .Int64(state.Records.Count).Int64(-1).Int64(0)));
    }

    private WireWriter Metadata()
    {
        (_, int count) = (asked.Int8(), asked.Unsigned() - 1);
        string[] names = count < 0 ? [.. state.Topics.Keys.Except(state.Denied)]
            : [.. Enumerable.Range(0, count).Select(_ => (asked.Bytes(16), asked.CompactText()!, asked.Int8()).Item2)];
        bool mayCreate = asked.Int8() is 1;
        return answer.NoTags().Int32(0)
            .Array([.. ports.Index()], Broker, isCompact: true)
            .CompactText(state.ClusterId).Int32(state.Controller).Array(names, Topic, isCompact: true).NoTags();

        void Broker((int Index, int Port) broker) =>
            answer.Int32(broker.Index + 1).CompactText("127.0.0.1").Int32(broker.Port).Int8(0).NoTags();

        void Topic(string name)
        {
            ErrorCode code = state.Find(name, mayCreate);
            BrokerTopic topic = code is ErrorCode.NoError ? state.Topics[name] : new(0, 0);
            answer.Int16((int)code).CompactText(name).Int64(topic.Id).Int64(topic.Id).Int8(0)
                .Array([.. Enumerable.Range(0, topic.Partitions)], at => Partition(topic, at), isCompact: true)
                .Int32((1 << (int)AclOperation.Describe) | (topic.IsReadOnly ? 0 : 1 << (int)AclOperation.Write))
                .NoTags();
        }

        // Its leader, epoch, replicas, those in sync, and none that is offline.
        void Partition(BrokerTopic topic, int at) => answer.Int16(0).Int32(at)
            .Int32(topic.Leader + (int)((topic.Id + at) % ports.Length))
            .Int32(topic.LeaderEpoch).Int8(2).Int32(1).Int8(2).Int32(1).Int8(1).NoTags();
    }

    private WireWriter DenyFetch()
    {
        _ = asked.Bytes(17);
        var topics =
            asked.Array(() => (Name: asked.Text(), Parts: asked.Array(() => (asked.Int32(), asked.Bytes(12)))));
        return answer.Int32(0).Array(topics, topic => answer.Text(topic.Name).Array(topic.Parts, part => answer
            .Int32(part.Item1).Int16((int)ErrorCode.TopicAuthorizationFailed).Int64(-1).Int64(-1).Int32(0).Int32(0)));
    }

    private WireWriter ListOffsets()
    {
        const long Earliest = -2;
        _ = asked.Int32();
        var topics = asked.Array(() => (Name: asked.Text(), Parts: asked.Array(() => (asked.Int32(), asked.Int64()))));
        return answer.Array(topics, topic => answer.Text(topic.Name)
            .Array(topic.Parts, part => answer.Int32(part.Item1).Int16(0).Int64(-1)
                .Int64(part.Item2 is Earliest ? 0 : state.Records.Count)));
    }

    private WireWriter CreateTopics()
    {
        var topics = asked.Array(() => (
            Name: asked.Text()!, Partitions: asked.Int32(), Replicas: asked.Int16(), Assignments: asked.Int32(),
            Configs: asked.Array(() => $"{asked.Text()}={asked.Text()}")));
        (_, bool isTrial) = (asked.Int32(), asked.Int8() is 1);
        return answer.Int32(0).Array(topics, topic =>
        {
            ErrorCode code = state.Topics.ContainsKey(topic.Name) ? ErrorCode.TopicAlreadyExists
                : topic.Replicas > 1 ? ErrorCode.InvalidReplicationFactor
                : ErrorCode.NoError;
            if (code is ErrorCode.NoError && !isTrial)
            {
                state.Create(topic.Name, Math.Max(1, topic.Partitions)).IsCompacted =
                    topic.Configs is [] ? state.CompactsByDefault : topic.Configs.Contains("cleanup.policy=compact");
            }

            answer.Text(topic.Name).Int16((int)code).Text(code is ErrorCode.NoError ? null : $"{code}");
        });
    }

    private WireWriter AddPartitions()
    {
        (string? id, _, short epoch) = (asked.Text(), asked.Int64(), asked.Int16());
        var topics = asked.Array(() => (Name: asked.Text(), Parts: asked.Array(asked.Int32)));
        return answer.Int32(0).Array(topics, topic => answer.Text(topic.Name).Array(
            topic.Parts, at => answer.Int32(at).Int16((int)Fence(id, epoch))));
    }

    private WireWriter EndTransaction()
    {
        (string? id, long producer, short epoch) = (asked.Text(), asked.Int64(), asked.Int16());
        if (!state.IsFenced(id, epoch))
        {
            state.End(producer, commits: asked.Int8() is 1);
        }

        return answer.Int32(0).Int16((int)Fence(id, epoch));
    }

    private WireWriter DescribeConfigs()
    {
        var topics = asked.Array(() => (Type: asked.Int8(), Name: asked.Text()!, Keys: asked.Array(asked.Text)));
        return answer.Int32(0).Array(topics, topic => answer
            .Int16(state.Topics[topic.Name].HidesConfig ? (int)ErrorCode.TopicAuthorizationFailed : 0)
            .Text(null).Int8(topic.Type).Text(topic.Name)
            .Int32(1).Text("cleanup.policy").Text(state.Topics[topic.Name].IsCompacted ? "compact" : "delete")
            .Int8(0).Int8(1).Int8(0).Int32(0));
    }

    private ErrorCode Fence(string? id, short epoch) =>
        state.IsFenced(id, epoch) ? ErrorCode.InvalidProducerEpoch : ErrorCode.NoError;
}
