using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.Testing;
using Confluent.Kafka;
using static ActorOrchestrator.ChangeCapture.Tests.Sinks.KafkaRig;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: a round or a transaction that spans batches loses, repeats and reorders nothing. Method: the next
/// batch is prepared while the broker holds the first request of a write.</summary>
public sealed class KafkaSpanningTests
{
    private const string Fence = "transactional.id: f";

    [Fact]
    public async Task The_next_batch_is_sent_before_it_is_written_and_only_once()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, "batch.num.messages: 3");
        Change[] next = [Row(1, "c"), Row(1, "d"), Row(1, "e")];

        await WriteBeforeAsync(rig, sink, next);
        await RealTime.UntilAsync(() => rig.Story.Length >= 5);
        Assert.True(sink.HasBegunNext);
        await WriteAsync(sink, next);

        Assert.Equal(["1=a", "1=b", "1=c", "1=d", "1=e"], rig.Story);
    }

    [Fact]
    public async Task A_rejected_message_of_the_next_batch_fails_only_its_own()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, "");
        rig.Broker.With(state => state.Topics["f.shop.t"].IsCompacted = true);
        Change[] next = [Row(2, "c", hasKey: false)];

        await WriteBeforeAsync(rig, sink, next);

        Assert.True((await RefusedAsync(sink, next)).IsFinal);
        Assert.Equal(["1=a", "1=b"], rig.Story);
    }

    [Theory]
    [InlineData("", ChangeKind.Truncate)]
    [InlineData(Fence, ChangeKind.Truncate)]
    [InlineData(Fence, ChangeKind.Snapshot)]
    public async Task Some_batches_wait_until_the_one_before_is_durable(string options, ChangeKind kind)
    {
        await using var rig = new KafkaRig();

        await WriteBeforeAsync(rig, Open(rig, options), [Row(2, "c") with { Kind = kind }]);

        Assert.Equal(["1=a", "1=b"], rig.Story);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_open_transaction_ends_with_the_backlog_or_on_request(bool isRequested)
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, Fence);
        Change[] next = [Row(1, "c")];
        await WriteBeforeAsync(rig, sink, next);
        Assert.True(sink.NeedsCommit);
        Assert.Empty(rig.Story);

        await (isRequested ? sink.CommitAsync(default) : WriteAsync(sink, next));

        Assert.False(sink.NeedsCommit);
        Assert.Equal(["1=a", "1=b", "1=c"], rig.Story);
    }

    [Fact]
    public async Task A_batch_that_was_committed_early_is_not_sent_or_committed_again()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, Fence);
        Change[] next = [Row(1, "c")];
        await WriteBeforeAsync(rig, sink, next);
        await sink.CommitAsync(default);

        await WriteAsync(sink, next);
        await WriteAsync(sink, Row(1, "d"));

        Assert.Equal(["1=a", "1=b", "1=c", "1=d"], rig.Story);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task A_batch_of_several_rounds_stays_open_only_as_a_whole(int preparedInRound, bool staysOpen)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 1));
        var sink = (KafkaSink)rig.Open(Fence, sessionSeconds: 100, time: new HandClock());
        int requests = 0;
        rig.Broker.Before = _ =>
        {
            if (++requests == preparedInRound)
            {
                sink.Prepare(new[] { Row(1, "c") });
            }

            return Task.FromResult<ErrorCode?>(null);
        };

        await WriteAsync(sink, Row(1, new('a', 50_000)), Row(1, new('b', 50_000)));

        Assert.Equal(staysOpen, sink.NeedsCommit);
        Assert.Equal(staysOpen ? [] : ["1=aaa", "1=bbb"], rig.Story);
    }

    [Fact]
    public async Task A_batch_without_messages_commits_the_open_transaction()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, Fence);
        Change[] next = [];
        await WriteBeforeAsync(rig, sink, next);
        Assert.True(sink.NeedsCommit);

        await WriteAsync(sink, next);

        Assert.Equal(["1=a", "1=b"], rig.Story);
    }

    [Fact]
    public async Task Another_batch_than_the_prepared_one_rolls_the_transaction_back()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, Fence);
        await WriteBeforeAsync(rig, sink, [Row(1, "c")]);

        Assert.False((await RefusedAsync(sink, Row(1, "a"))).IsFinal);
        await WriteAsync(sink, Row(1, "a"));

        Assert.Equal(["1=a"], rig.Story);
    }

    [Fact]
    public async Task A_topic_is_created_before_the_next_batch_uses_it()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, "create-topics: { partitions: 3 }, allow.auto.create.topics: true");
        Change[] next = [Row(2, "c", "u")];

        await WriteBeforeAsync(rig, sink, next);
        await WriteAsync(sink, next);

        Assert.Equal(3, rig.Broker.With(state => state.Topics["f.shop.u"].Partitions));
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_failure_that_loses_an_earlier_batch_is_neither_hidden_nor_final(bool isTooLarge, bool commits)
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, $"{Fence}, batch.num.messages: 1");
        rig.Broker.With(state => state.Topics["f.shop.t"] = new(1, 1) { IsCompacted = true, MaxBytes = 500 });
        Change[] next = [isTooLarge ? Row(1, new('c', 600)) : Row(1, "c", hasKey: false), Row(1, "d")];
        await WriteBeforeAsync(rig, sink, next);

        SinkException failure = await Assert.ThrowsAsync<SinkException>(
            () => commits ? sink.CommitAsync(default) : WriteAsync(sink, next));

        Assert.False(failure.IsFinal);
        Assert.Contains("message for f.shop.t", failure.Message, StringComparison.Ordinal);
        Assert.False(sink.HasBegunNext);
        await Assert.ThrowsAsync<SinkException>(() => sink.CommitAsync(default));
        Assert.Empty(rig.Story);

        // The same batches must not share a transaction again.
        await WriteBeforeAsync(rig, sink, next);
        Assert.Equal(["1=a", "1=b"], rig.Story);
    }

    [Fact]
    public void A_transaction_is_limited_in_time_and_batches_and_spans_again_long_after_a_rollback()
    {
        var commits = new CommitSchedule();
        Assert.True(commits.MayPutOff(TimeSpan.Zero, isFirst: true));
        Assert.False(commits.MayPutOff(CommitSchedule.Interval, isFirst: false));
        Assert.Equal(
            CommitSchedule.MaxBatches,
            Enumerable.Range(1, 99).First(batch => !commits.MayPutOff(CommitSchedule.Interval, batch is 1)));

        commits.RolledBack();
        for (int batch = 0; batch < CommitSchedule.BatchesAfterRollback; batch++)
        {
            Assert.False(commits.MayPutOff(TimeSpan.Zero, isFirst: true));
            commits.BatchWritten();
        }

        Assert.True(commits.MayPutOff(TimeSpan.Zero, isFirst: true));
    }

    private static KafkaSink Open(KafkaRig rig, string options)
    {
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 1));
        return (KafkaSink)rig.Open(options, sessionSeconds: 100);
    }

    /// <summary>Writes 1=a and 1=b.</summary>
    private static async Task WriteBeforeAsync(KafkaRig rig, KafkaSink sink, Change[] next)
    {
        (Task held, Func<Task> releaseAsync) = rig.Broker.HoldNext();
        Task write = WriteAsync(sink, Row(1, "a"), Row(1, "b"));
        await await Task.WhenAny(held, write);
        sink.Prepare(next);
        await sink.Preparing;
        await releaseAsync();
        await write;
    }
}
