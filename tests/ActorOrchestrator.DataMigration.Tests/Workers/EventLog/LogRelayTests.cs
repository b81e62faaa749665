using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Relaying;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.DataMigration.Workers.Sync;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: a copy is the log, byte by byte, and never more than that.
/// Method: the decision alone with lengths; the relay with files in memory, one step after the other.
/// </summary>
public sealed class LogRelayTests
{
    private static readonly SubtaskOrder Order =
        new(0, new SubtaskConfig("", "s1"), IsPaused: false) { Relay = RelayUse.Write };

    private readonly HandClock _time = new();
    private readonly MemoryFiles _files;

    public LogRelayTests() => _files = new MemoryFiles(_time);

    private ISourceFiles Files => _files;

    [Theory]
    [InlineData("", "1:0")]
    [InlineData("1:0", "1:0")]
    [InlineData("1:9", "1:9")]
    [InlineData("1:10", "2:0")]
    [InlineData("2:0", "3:0")]
    [InlineData("3:5", "")]
    public void What_a_copy_lacks_first_comes_next(string copied, string next)
    {
        var log = new LogExtent([new("1", 10), new("2", 0), new("3", 5)]);

        Assert.Equal(next, $"{log.After(LogPosition.Parse(copied))}");
    }

    [Fact]
    public async Task Whole_lines_are_copied_and_a_new_relay_goes_on_where_the_copy_ends()
    {
        _files.Append("log/1.jsonl", "one\ntw");
        await FollowAsync();
        Assert.Equal("one\n", Files.ReadText("copy/1.jsonl"));

        _files.Append("log/1.jsonl", "o\n");
        _files.Append("log/2.jsonl", "three\n");
        RunnerStatus status = await FollowAsync();

        Assert.Equal(("one\ntwo\n", "three\n"), (Files.ReadText("copy/1.jsonl"), Files.ReadText("copy/2.jsonl")));
        Assert.Equal(("2.jsonl:6", 14, 14), (status.Position, status.BytesDone, status.BytesKnown));
    }

    [Fact]
    public async Task A_line_that_is_longer_than_a_piece_arrives_whole()
    {
        string line = $"{new string('x', (2 * Limits.RelayPiece) + 7)}\n";
        _files.Append("log/1.jsonl", line);

        await FollowAsync();

        Assert.Equal(line, Files.ReadText("copy/1.jsonl"));
    }

    [Fact]
    public async Task Old_files_may_go_and_what_is_being_copied_may_not()
    {
        _files.Append("log/1.jsonl", "one\n");
        _files.Append("log/2.jsonl", "two\n");
        await FollowAsync();

        _files.Delete("log");
        _files.Append("log/2.jsonl", "two\nmore\n");
        await FollowAsync();
        Assert.Equal("two\nmore\n", Files.ReadText("copy/2.jsonl"));

        _files.Delete("log");
        _files.Append("log/2.jsonl", "two\n");
        Assert.Equal("AO-WRK-4214", Assert.IsType<StepOutcome.Failed>(await StepAsync(Relay())).Code);
    }

    [Fact]
    public async Task A_last_line_without_end_is_copied_once_another_file_follows()
    {
        _files.Append("log/1.jsonl", "zero\none");
        await FollowAsync();
        Assert.Equal("zero\n", Files.ReadText("copy/1.jsonl"));

        _files.Append("log/2.jsonl", "two\n");
        await FollowAsync();

        Assert.Equal(("zero\none", "two\n"), (Files.ReadText("copy/1.jsonl"), Files.ReadText("copy/2.jsonl")));
    }

    [Fact]
    public async Task A_subtask_that_is_ahead_of_the_copy_waits_for_it()
    {
        var rig = new RunnerRig();
        rig.Log(RunnerRig.Insert("shard_1.t_1", 1, "a"));
        await RunnerRig.WorkAsync(rig.Runner());
        rig.LogCopy = "copy";
        rig.Log(RunnerRig.Insert("shard_1.t_1", 2, "b"));

        SubtaskRunner runner = rig.Runner();
        Assert.IsType<StepOutcome.Idle>(await RunnerRig.WorkAsync(runner));
        Assert.Equal(["1,a"], await rig.RowsAsync());

        await RunnerRig.WorkAsync(new LogRelay(rig.Files, Order, "s1/log", "copy", _time));
        await RunnerRig.WorkAsync(runner);
        Assert.Equal(["1,a", "2,b"], await rig.RowsAsync());
    }

    [Fact]
    public async Task Files_that_nobody_needs_are_deleted_at_the_next_look()
    {
        for (int file = 1; file <= 4; file++)
        {
            _files.Append($"log/{file}.jsonl", "line\n");
        }

        LogRelay relay = Relay(NeededFrom("", expires: 2));
        await FollowAsync(relay);
        _time.Advance(TimeSpan.FromHours(2));
        await FollowAsync(relay);
        Assert.Equal(4, Files.List("copy").Length);

        // As soon as somebody knows what is needed, and then once an interval.
        relay.Hear(NeededFrom("2.jsonl", expires: 2));
        await FollowAsync(relay);
        Assert.Equal(["2.jsonl", "3.jsonl", "4.jsonl"], Files.List("copy").AsEnumerable());

        relay.Hear(NeededFrom("4.jsonl", expires: 2));
        _time.Advance(TimeSpan.FromSeconds(3_599));
        await FollowAsync(relay);
        Assert.Equal(3, Files.List("copy").Length);

        _time.Advance(TimeSpan.FromSeconds(1));
        await FollowAsync(relay);
        Assert.Equal(["4.jsonl"], Files.List("copy").AsEnumerable());
    }

    [Fact]
    public async Task A_copy_makes_room_on_a_full_disk_and_follows_the_log()
    {
        _files.Append("log/1.jsonl", "one\n");
        _files.Append("log/2.jsonl", "two\n");
        LogRelay relay = Relay(NeededFrom(null));
        await FollowAsync(relay);
        _files.Free = (15L << 30) - 1;

        _time.Advance(TimeSpan.FromHours(1));
        _files.Append("log/2.jsonl", "more\n");
        await FollowAsync(relay);

        Assert.Equal(["2.jsonl"], Files.List("copy").AsEnumerable());
        Assert.Equal("two\nmore\n", Files.ReadText("copy/2.jsonl"));
    }

    [Fact]
    public async Task A_new_task_reads_what_the_copy_has_lost_from_the_log()
    {
        var rig = new RunnerRig { LogCopy = "copy" };
        rig.Log(RunnerRig.Insert("shard_1.t_1", 1, "a"));
        rig.Files.Append("s1/log/000002.jsonl", $"{RunnerRig.Insert("shard_1.t_1", 2, "b").Replace('\'', '"')}\n");
        await RunnerRig.WorkAsync(new LogRelay(rig.Files, Order, "s1/log", "copy", _time));
        rig.Files.Delete("copy/000001.jsonl");

        SubtaskRunner runner = rig.Runner();
        await RunnerRig.WorkAsync(runner);
        Assert.Equal(["1,a", "2,b"], await rig.RowsAsync());

        // From then on the copy is enough.
        rig.Files.Append("copy/000002.jsonl", $"{RunnerRig.Insert("shard_1.t_1", 3, "c").Replace('\'', '"')}\n");
        rig.Files.Delete("s1/log");
        await RunnerRig.WorkAsync(runner);
        Assert.Equal(["1,a", "2,b", "3,c"], await rig.RowsAsync());
    }

    [Fact]
    public async Task What_is_neither_in_the_copy_nor_in_the_log_is_missed()
    {
        var rig = new RunnerRig { LogCopy = "copy" };
        rig.Log(RunnerRig.Insert("shard_1.t_1", 1, "a"));
        await RunnerRig.WorkAsync(new LogRelay(rig.Files, Order, "s1/log", "copy", _time));
        await RunnerRig.WorkAsync(rig.Runner());
        rig.Files.Delete("copy");
        rig.Files.Delete("s1/log");
        rig.Files.Append("copy/000003.jsonl", "");

        Assert.Equal(
            "AO-WRK-4214", Assert.IsType<StepOutcome.Failed>(await RunnerRig.WorkAsync(rig.Runner())).Code);
    }

    private static async Task<StepOutcome> StepAsync(LogRelay relay) => await relay.StepAsync(default);

    private static SubtaskOrder NeededFrom(string? file, int expires = 0) =>
        Order with { Purge = new PurgeOrder(new SourcePurge(Expires: expires), file) };

    private LogRelay Relay(SubtaskOrder? order = null) => new(_files, order ?? Order, "log", "copy", _time);

    private async Task<RunnerStatus> FollowAsync(LogRelay? relay = null)
    {
        relay ??= Relay();
        while (await StepAsync(relay) is StepOutcome.Advanced)
        {
        }

        return relay.Status;
    }
}
