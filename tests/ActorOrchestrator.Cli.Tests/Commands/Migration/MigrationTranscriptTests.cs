using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.Cli.Tests.Commands.Migration;

/// <summary>
/// Goal: what people see of a migration, and what becomes of what they ask for.
/// Method: transcripts on a store that is written as master and workers write it, with a leader that is played: it does
/// what it is asked for, but for what concerns the source west.
/// </summary>
public sealed class MigrationTranscriptTests
{
    private const string ConflictLock = "stock-`shop`.`t`";

    private readonly AoOnModel _ao = new();
    private readonly PlayedLeader _leader;

    public MigrationTranscriptTests()
    {
        _leader = new PlayedLeader(_ao.Etcd, Answer);
        _ao.Others = _leader.Lead;
    }

    [Theory]
    [InlineData("dm-look.txt", Stage.Running)]
    [InlineData("dm-change.txt", Stage.Running)]
    [InlineData("dm-schema.txt", Stage.Paused)]
    public void What_is_typed_is_answered_as_written(string transcript, Stage east)
    {
        Fill(east);
        Transcript.Run(transcript, words => Handle(Words.Split(string.Join(' ', words))));
    }

    [Fact]
    public void A_task_that_matches_by_older_rules_is_named()
    {
        Fill(Stage.Running);
        string now = _ao.Run("dm", "status").Error;
        _leader.Put(_leader.Keys.Subtasks, (new SubtaskId("east", "orders"), new SubtaskConfig("orders", "east")));

        Assert.DoesNotContain("match as in the version", now, StringComparison.Ordinal);
        Assert.Contains(
            "orders: its filters and routes match as in the version that started it", _ao.Run("dm", "status").Error,
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_list_of_locks_names_a_table_that_waits_for_the_other_shards_of_its_source()
    {
        Fill(Stage.Running);
        _leader.Put(
            _leader.Keys.Tasks, ("stock", new(new TaskConfig("stock", ShardMode: ShardMode.Pessimistic))
            {
                Sources = ["east"],
            }));
        _leader.Put(_leader.Keys.Subtasks, (new SubtaskId("east", "stock"), new SubtaskConfig("stock", "east")));
        _leader.Put(
            _leader.Keys.Reports,
            (new("n1", new("east", "stock")), new("n1", 12, Stage.Running, "sync") { Parked = ["`a`.`t` waits"] }));

        string note = _ao.Run("lock", "list", "stock").Error;

        Assert.Contains("stock of east: `a`.`t` waits.", note, StringComparison.Ordinal);
    }

    [Fact]
    public void A_task_is_shown_with_the_warnings_of_its_sources()
    {
        Fill(Stage.Running);
        _leader.Put(
            _leader.Keys.Reports,
            (new("n1", new("east", "orders")), new("n1", 12, Stage.Running, "sync") { Warnings = ["Rows are kept."] }));

        string text = _ao.Run("task", "show", "orders").Out;
        JsonNode json = JsonNode.Parse(_ao.Run("task", "show", "orders", "-o", "json").Out)!;

        Assert.Contains("Warnings:\neast: Rows are kept.", text.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        Assert.Equal("east: Rows are kept.", (string?)json["warnings"]?[0]);
    }

    [Fact]
    public void An_optimistic_lock_is_shown_with_every_table_that_waits()
    {
        FillConflict();

        string text = _ao.Run("lock", "show", ConflictLock).Out;

        Assert.Contains("RENAME COLUMN a TO of_east", text, StringComparison.Ordinal);
        Assert.Contains("RENAME COLUMN a TO of_west", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("east")]
    [InlineData("west")]
    public void The_preview_of_an_unlock_has_the_statement_of_the_chosen_table(string source)
    {
        FillConflict();

        string text = _ao.Run("lock", "unlock", ConflictLock, "-s", source, "--action", "skip", "--dry-run").ToString();

        Assert.Contains($"RENAME COLUMN a TO of_{source}", text, StringComparison.Ordinal);
    }

    /// <summary>Two shards that have renamed one column differently.</summary>
    private void FillConflict()
    {
        const string Before = "CREATE TABLE t (a int)";
        DmKeys keys = _leader.Keys;
        var target = new TableName("shop", "t");
        Fill(Stage.Running);
        _leader.Put(
            keys.Tasks,
            ("stock", new(new TaskConfig("stock", ShardMode: ShardMode.Optimistic)) { Sources = ["east", "west"] }));
        foreach (string source in (string[])["east", "west"])
        {
            var shard = new ShardTableId("stock", source, "shop", "t");
            var info = new OptimistInfo(target, "000001.jsonl:4711", Before)
            {
                Ddls = [$"ALTER TABLE t RENAME COLUMN a TO of_{source}"],
                After = [$"CREATE TABLE t (of_{source} int)"],
            };
            _leader.Put(keys.OptimistInfos, (shard, info));
            _leader.Put(keys.OptimistOperations, (shard, new(target, ConflictStage.Detected, "The shards differ.")));
        }
    }

    private string Handle(ImmutableArray<string> words)
    {
        _ao.Person = words is ["y" or "n", "|", ..] ? words[0] : null;
        _ao.Input = words is [var piped, "|", ..] ? piped : "";
        int at = words.IndexOf("ao") + 1;
        return _ao.Run([.. words[at..]]).ToString();
    }

    private static AnswerRecord Answer(MigrationCommand command) => command switch
    {
        MigrationCommand.RemoveSource { Source: "west" } =>
            new AnswerRecord("AO-SCH-4010", "Source west has subtasks. Stop its tasks first.") { Details = ["orders"] },
        MigrationCommand.TransferSource { Source: "east" } => new AnswerRecord(Operation: "7"),
        MigrationCommand.TransferSource => new AnswerRecord(Operation: "8"),
        MigrationCommand.PlanWorker => new AnswerRecord { Details = ["It keeps east."] },
        _ => new AnswerRecord(),
    };

    private void Fill(Stage east)
    {
        DmKeys keys = _leader.Keys;
        long now = _ao.Etcd.Time.GetUtcNow().ToUnixTimeMilliseconds();
        _leader.Put(keys.Workers, ("n1", new("n1", "http://n1:7001")), ("n2", new("n2", "http://n2:7001", 2)));
        _leader.Put(keys.Alive, ("n1", new("n1", now - 3_600_000, "1")));
        _leader.Put(
            keys.Sources,
            ("east", new("east") { From = new Upstream("/data/east") }), ("west", new("west")));
        _leader.Put(keys.Bounds, (new("n1", "east"), new("east", "n1", 12)));
        _leader.Put(keys.Serving, ("east", new("n1", 12, "1")));
        var task = new TaskConfig("orders", ShardMode: ShardMode.Pessimistic)
        {
            TargetDatabase = new TargetDatabase("files", "/data/shop"),
        };
        _leader.Put(keys.Tasks, ("orders", new(task) { Sources = ["east", "west"] }));
        foreach ((string source, Stage stage) in ((string, Stage)[])[("east", east), ("west", Stage.Running)])
        {
            _leader.Put(
                keys.Subtasks,
                (new SubtaskId(source, "orders"), new("orders", source) { Matching = Matching.AnyCase }));
            _leader.Put(keys.SubtaskStages, (new SubtaskId(source, "orders"), new StageRecord(stage)));
        }

        _leader.Put(keys.Reports, (new("n1", new("east", "orders")), Waiting(now)));
        _leader.Put(
            keys.ShardTables,
            (new("orders", "east", "shop_1", "orders"),
                new(new("shop", "orders"), "CREATE TABLE `orders` (`id` int)")));
        _leader.Put(
            keys.PessimistInfos,
            (new("orders", "east"), new(new("shop", "orders"), "000001.jsonl:4711")
            {
                Ddls = ["ALTER TABLE `shop`.`orders` ADD COLUMN `note` text"],
            }));
        _leader.Put(keys.Plans, ("n9", new(Cordon: true)));
        _leader.Put(
            keys.Operations,
            ("7", new(new MigrationCommand.TransferSource("east", "n2"), "done", now - 9_000)
            {
                Notes = ["orders is paused", "n2 serves east"],
                IsOver = true,
                Ended = now - 5_000,
                Result = "n2 serves it.",
            }),
            ("8", new(new MigrationCommand.TransferSource("west", "n2"), "pausing", now - 1_000)));
        _leader.Put(
            keys.Journal,
            ("0005-sch-00001", new(now - 60_000, 5, "sch", "source:east", "n1 is free")
            {
                Explain = ["n2: It is offline."],
            }),
            ("0009-sch-00001", new(now - 1_000, 5, "sch", "worker:n2", "its session has ended")));
    }

    /// <summary>A subtask that waits for others at a DDL.</summary>
    private static ReportRecord Waiting(long now) => new("n1", 12, Stage.Running, "sync")
    {
        Position = "000001.jsonl:4711",
        Statement = "000001.jsonl:4802",
        Events = 1_234,
        Rows = 1_200,
        BytesDone = 4_711,
        BytesKnown = 10_000,
        LastEventAt = now - 2_000,
        WaitsFor = "orders-`shop`.`orders`",
        WaitsSince = now - 90_000,
    };
}
