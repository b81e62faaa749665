using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Sources;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Says what Kafka's errors mean for a feed, and what to do. Pure.</summary>
internal static class Refusals
{
    // librdkafka retries NOT_ENOUGH_REPLICAS until the message expires, and then reports only the timeout.
    private const string NotAcknowledged = "Kafka did not acknowledge the message in time. Look for a broker that is "
        + "down, a quota, a slow link, or fewer replicas in sync than min.insync.replicas requires.";

    public static bool IsTooLarge(Error? error) =>
        error?.Code is ErrorCode.MsgSizeTooLarge or ErrorCode.RecordListTooLarge;

    public static bool IsTimeOut(Error? error) =>
        error?.Code is ErrorCode.Local_MsgTimedOut or ErrorCode.Local_TimedOut or ErrorCode.RequestTimedOut;

    public static bool IsMissing(Error? error) =>
        error?.Code is ErrorCode.UnknownTopicOrPart or ErrorCode.Local_UnknownTopic or ErrorCode.Local_UnknownPartition;

    /// <summary>The failure that says the most. A broker refuses a batch as a whole, and what is queued behind it
    /// times out or is dropped.</summary>
    /// <returns>Null if all were confirmed.</returns>
    public static Parcel? Blame(List<Parcel> round, DateTimeOffset now)
    {
        Parcel? blamed = round.Where(one => one.Failure is not null).MinBy(one => one.Failure!.Code switch
        {
            ErrorCode.InvalidRecord when one.Message.Key is null => 0,
            ErrorCode.Local_PurgeQueue or ErrorCode.Local_PurgeInflight or ErrorCode.Local_State => 3,

            // These follow from another message: an invalid record in the batch, or a failure of the transaction.
            ErrorCode.Local_InvalidDifferentRecord or ErrorCode.InvalidTxnState => 3,
            _ => IsTimeOut(one.Failure) ? 2 : 1,
        });
        if (blamed?.Failure!.Code is not ErrorCode.InvalidTimestamp)
        {
            return blamed;
        }

        // By default, brokers limit only timestamps in the future.
        List<Parcel> rejected = round.FindAll(one => one.Failure?.Code is ErrorCode.InvalidTimestamp);
        return rejected.Where(one => one.Message.Time > now).MaxBy(one => one.Message.Time)
            ?? rejected.MinBy(one => one.Message.Time ?? now);
    }

    /// <param name="parcel">Has failed.</param>
    /// <param name="feed">Its feed.</param>
    /// <param name="log">Of the producer.</param>
    /// <param name="topics">Others that the feed has written to.</param>
    public static SinkException Of(Parcel parcel, FeedSpec feed, ClientLog log, IEnumerable<string> topics)
    {
        Error error = log.Fatal is { Code: not ErrorCode.InvalidTxnState } fatal ? fatal : parcel.Failure!;
        string message = $"message for {parcel.Topic} {KeyOf(parcel)}";
        string skip = SourceAdvice.Skip(feed.Name, parcel.Change.Origin);
        bool canBeCut = !parcel.IsCut && !parcel.Change.Table.Key.IsEmpty && !feed.IsOutbox
            && feed.Debezium is not ({ Key: AvroSpec } or { Value: AvroSpec });
        return error.Code switch
        {
            _ when IsTooLarge(error) => new SinkException(
                $"The {message} has {parcel.Message.ValueLength} bytes. Raise sink.message.max.bytes and the topic's "
                + $"max.message.bytes{(canBeCut ? ", or set sink.too-large: key-only" : "")}.{skip}",
                isFinal: true)
            { IsTooLarge = true },
            ErrorCode.Local_QueueFull => new SinkException(
                $"The {message} is larger than the producer's queue. Raise sink.queue.buffering.max.kbytes.{skip}",
                isFinal: true)
            { IsTooLarge = true },
            ErrorCode.InvalidRecord when parcel.Message.Key is null => new SinkException(
                $"Kafka rejected a {message}, as a compacted topic does. Set the topic's cleanup.policy to delete, or "
                + KeylessAdvice(parcel) + skip,
                isFinal: true),
            ErrorCode.InvalidTimestamp when parcel.Message.Time is { } time => new SinkException(
                $"Kafka rejected the timestamp {time:u} of the {message}. Raise the topic's "
                + $"message.timestamp.after.max.ms, or message.timestamp.before.max.ms for a time in the past.{skip}"),
            ErrorCode.InvalidTimestamp => new SinkException(
                $"Kafka rejected the timestamp of the {message}. The clocks of this capture and the broker differ by "
                + "more than message.timestamp.after.max.ms or message.timestamp.before.max.ms. Correct the clock."),
            ErrorCode.TopicException or ErrorCode.InvalidRecord or ErrorCode.UnsupportedForMessageFormat =>
                new SinkException(
                    $"Kafka rejected the {message}: {error.Reason}. The broker's log has the cause; "
                    + $"correct the topic's settings.{skip}",
                    isFinal: true),
            ErrorCode.Local_UnknownPartition when parcel.Message.Partition is > 0 and var partition =>
                new SinkException($"The {message} waits. The topic has no partition {partition}; add it.{skip}"),
            _ when IsMissing(error) => new SinkException($"The {message} waits. {Missing(parcel.Topic, topics)}"),
            ErrorCode.TopicAuthorizationFailed or ErrorCode.ClusterAuthorizationFailed =>
                new SinkException($"The {message} waits. {Denied(parcel.Topic)}"),
            _ when IsTimeOut(error) => new SinkException($"The {message} waits. {TimedOut(log)}"),
            _ => new SinkException($"The {message} waits. {Of(error, log).Message}"),
        };
    }

    /// <summary>Of what concerns no single topic.</summary>
    public static SinkException Of(Error error, ClientLog log) => new((log.Fatal ?? error).Code switch
    {
        ErrorCode.TransactionalIdAuthorizationFailed =>
            "No ACL allows sink.transactional.id. Grant the user the Write and Describe permissions on that id.",
        ErrorCode.Local_Fenced or ErrorCode.ProducerFenced or ErrorCode.InvalidProducerEpoch =>
            "Another producer is using sink.transactional.id. If this repeats, give each feed its own id.",
        ErrorCode.NotEnoughReplicas or ErrorCode.NotEnoughReplicasAfterAppend =>
            "Fewer replicas are in sync than min.insync.replicas requires. Start the brokers that are down.",
        ErrorCode.InvalidTxnState or ErrorCode.Local_State when log.FirstOfTransaction is { } first =>
            $"Kafka has failed the transaction: {first.TrimEnd('.')}.",
        ErrorCode.Local_MsgTimedOut => TimedOut(log),
        _ => $"Kafka is not accepting messages: {(log.Fatal ?? error).Reason.TrimEnd('.')}.{log.Hint}",
    });

    /// <summary>Of a failure to initialize transactions. librdkafka retries COORDINATOR_NOT_AVAILABLE silently.
    /// </summary>
    public static SinkException OfFence(Error error, ClientLog log) => IsTimeOut(log.Fatal ?? error)
        ? new($"No transaction coordinator answered for sink.transactional.id.{log.Hint} If the brokers are "
            + "reachable, check that enough of them run for their transaction.state.log.replication.factor (default 3) "
            + "and transaction.state.log.min.isr (default 2). On a single broker, set both to 1.")
        : Of(error, log);

    public static string Denied(string topic) => $"No ACL allows the topic {topic}. Grant the user Write on it.";

    public static string Missing(string topic, IEnumerable<string> others) => RivalOf(topic, others) is { } rival
        ? $"Kafka cannot create the topic {topic} because {rival} exists, and their names differ only in . and _. "
            + "Add a rule that gives one of the tables another topic."
        : $"The topic {topic} does not exist. Create it, or set sink.create-topics.";

    /// <summary>The topic that keeps Kafka from creating this one; null for none.</summary>
    public static string? RivalOf(string topic, IEnumerable<string> others) => others.FirstOrDefault(other =>
        other.Length == topic.Length && !other.Equals(topic, StringComparison.Ordinal)
        && other.Replace('.', '_').Equals(topic.Replace('.', '_'), StringComparison.Ordinal));

    private static string TimedOut(ClientLog log) => log.RefusedLogin is { } why
        ? $"Kafka refuses the login: {why.TrimEnd('.')}. Check the user and its password or certificate."
        : NotAcknowledged + log.Hint;

    private static string KeylessAdvice(Parcel parcel) => parcel switch
    {
        { IsWatermark: true } => "turn watermarks off with tidb-extension: false.",
        { Change.Kind: ChangeKind.Truncate } => "remove truncate: true from the file.",
        { Change.Kind: ChangeKind.Ddl } => "turn DDL messages off with ddl: false.",
        _ => $"give {parcel.Change.Table} a primary key.",
    };

    private static string KeyOf(Parcel parcel) => parcel switch
    {
        { Message.Key: null } => "without a key",
        { Change.Row: { } row } => $"with the key {ValueJson.KeyText(row, _ => true)}",
        _ => "that is not a row",
    };
}
