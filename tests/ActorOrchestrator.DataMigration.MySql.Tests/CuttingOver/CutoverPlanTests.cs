using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using static ActorOrchestrator.DataMigration.MySql.CuttingOver.CutoverStep;

namespace ActorOrchestrator.DataMigration.MySql.Tests.CuttingOver;

/// <summary>
/// Goal: a cutover never stops a task whose target may lack a write, and each option lifts only its own refusal.
/// Method: the plan is run to its end with scripted outcomes; no server is needed.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class CutoverPlanTests
{
    private static readonly TableName Orders = new("shop", "orders");
    private static readonly TableResult Equal = new(Orders) { Rows = 5 };
    private static readonly SubtaskConfig Config = new("shop", "east");
    private static readonly ReportRecord Syncing = new("w1", 1, Stage.Running, "sync");
    private static readonly MissingObject Trigger = new(ObjectKind.Trigger, Orders, "CREATE TRIGGER");
    private static readonly CutoverOptions Lenient = new(SetReadOnly: true, AllowIncomplete: true, SkipObjects: true);

    private static CutoverFacts Healthy => FactsOf(Syncing);

    [Fact]
    public void All_rows_are_compared_before_the_outage_and_events_start_after_the_mark()
    {
        (List<CutoverStep> executed, string refusals) = Run(Healthy, new());

        Assert.Equal("", refusals);
        Assert.Equal(
            [
                CatchUp, CompareAll, CompareChanges, CreateHarmlessObjects, Rehearse, CompareChanges, CloseSources,
                FinalCatchUp, FinalCompare, CheckForLateWrites, CreateRemainingObjects, CheckForWritesAfterTriggers,
                RecordPosition, PrepareRollback, MarkTarget, EnableEvents, PauseTask, WatchSources, StopTask,
            ],
            executed);
    }

    [Fact]
    public void A_recent_verification_replaces_the_comparison_of_all_rows() => Assert.Equal(
        [CatchUp, CompareChangesAndOpenTables, CreateHarmlessObjects],
        Run(Healthy with { HasRecentVerification = true }, new()).Executed.Take(3));

    [Theory]
    [InlineData("full mode", "does not follow the binlog")]
    [InlineData("failed", "On east: No answer.")]
    [InlineData("retrying", "On east, retrying: No answer.")]
    [InlineData("paused", "On east the task is paused.")]
    [InlineData("locked", "waiting for lock L. Run `ao lock list`.")]
    [InlineData("parked", "rows are waiting: t")]
    [InlineData("copying", "The full copy of east is not loaded yet.")]
    public void A_task_that_is_not_replicating_is_refused_before_the_first_step(string situation, string refusal)
    {
        ReportRecord failed = Syncing with { Stage = Stage.Paused, Code = "AO-TGT-4701", Error = "No answer." };
        CutoverFacts facts = situation switch
        {
            "full mode" => FactsOf(Syncing, Config with { Mode = TaskMode.Full }),
            "failed" => FactsOf(failed),
            "retrying" => FactsOf(failed with { RetriesAt = 1 }),
            "paused" => FactsOf(Syncing with { Stage = Stage.Paused }),
            "locked" => FactsOf(Syncing with { WaitsFor = "L" }),
            "parked" => FactsOf(Syncing with { Parked = ["t"] }),
            _ => FactsOf(Syncing with { Unit = "load" }),
        };

        AssertRefused(Run(facts, Lenient), after: null, refusal);
    }

    [Fact]
    public void Rows_that_are_known_to_differ_are_refused_but_a_definition_is_compared_again()
    {
        AssertRefused(Run(Verified(Equal with { Missing = 1 }), Lenient), after: null, "--repair");
        Assert.Equal("", Run(Verified(Equal with { Mismatches = ["A column differs."] }), new()).Refusals);

        static CutoverFacts Verified(TableResult table) => new(Healthy.Task with
        {
            Verification = new VerifyRecord(1) { Last = new VerifyResult(0, "").Add(table) },
        });
    }

    [Fact]
    public void The_privilege_to_set_read_only_is_needed_only_if_the_cutover_sets_it()
    {
        CutoverFacts facts = Healthy with { WritableSources = [new("west"), new("the source east", "SUPER")] };

        AssertRefused(Run(facts, Lenient), after: null, "read_only on the source east. Grant it SUPER");
        Assert.Equal("", Run(facts, new()).Refusals);
        Assert.Equal("", Run(Healthy with { WritableSources = [new("west")] }, Lenient).Refusals);
    }

    [Fact]
    public void An_unknown_writer_is_refused_unless_the_operator_has_closed_the_sources() => Assert.All(
        [Healthy, Healthy with { IsMarked = true }],
        facts =>
        {
            facts = facts with { UnknownWriters = ["It is a replica."] };

            AssertRefused(Run(facts, Lenient), after: null, "It is a replica.\nOtherwise stop the writes");
            Assert.Equal("", Run(facts, new(SourcesClosed: true)).Refusals);
        });

    [Fact]
    public void After_the_mark_a_cutover_is_completed_without_a_new_position_unless_a_source_was_written_to()
    {
        ReportRecord failed = Syncing with { Stage = Stage.Paused, Code = "AO-TGT-4709", Error = "It was cut over." };
        CutoverFacts facts = FactsOf(failed) with { IsMarked = true };

        Assert.Equal(
            [
                CloseSources, CheckForWritesAfterMark, PrepareRollback, MarkTarget, EnableEvents, PauseTask,
                WatchSources, StopTask,
            ],
            Run(facts, new()).Executed);
        AssertRefused(
            Run(facts, Lenient, CheckForWritesAfterMark, new() { HasNewWrites = true }),
            CheckForWritesAfterMark,
            "DELETE FROM");
    }

    [Fact]
    public void A_rollback_that_would_fail_is_refused_only_if_the_cutover_is_to_start_it() => Assert.All(
        [new RollbackFacts { Errors = ["no grant."] }, new RollbackFacts { WhyImpossible = "no grant" }],
        rollback =>
        {
            CutoverFacts facts = Healthy with { Rollback = rollback };

            AssertRefused(Run(facts, new(StartRollback: true)), after: null, "no grant.\nTo cut over without");
            AssertRefused(Run(facts with { IsMarked = true }, new(StartRollback: true)), after: null, "no grant.");
            Assert.Equal("", Run(facts, new()).Refusals);
        });

    [Fact]
    public void A_rollback_that_has_begun_is_continued_whatever_the_sources_have_logged() => Assert.Equal(
        [CloseSources, PrepareRollback, MarkTarget, EnableEvents, PauseTask, StartRollback, WatchSources, StopTask],
        Run(Healthy with { IsMarked = true, HasBegunRollback = true }, new(StartRollback: true)).Executed);

    [Fact]
    public void Stopped_replication_excuses_only_the_alert_of_a_task_that_waits_for_that_source()
    {
        CutoverFacts waiting = FactsOf(Syncing with { Error = "No changes arrive." });
        CutoverFacts locked = FactsOf(Syncing with { WaitsFor = "L" });
        var closed = new CutoverOptions(SourcesClosed: true);

        Assert.Equal("", Run(waiting with { UncheckedReplicas = ["east"] }, closed).Refusals);
        AssertRefused(Run(waiting with { UncheckedReplicas = ["west"] }, closed), after: null, "No changes arrive.");
        AssertRefused(Run(locked with { UncheckedReplicas = ["east"] }, closed), after: null, "lock L");
    }

    [Fact]
    public void Hidden_objects_are_refused_unless_objects_are_skipped()
    {
        CutoverFacts facts = Healthy with { Objects = new([], ["Grant TRIGGER."]) };

        AssertRefused(Run(facts, new(AllowIncomplete: true)), after: null, "Grant TRIGGER. Or create the objects");
        Assert.Equal("", Run(facts, new(SkipObjects: true)).Refusals);
    }

    [Fact]
    public void A_missing_privilege_in_the_target_is_refused_unless_objects_are_skipped()
    {
        CutoverFacts facts = Healthy with { ObjectObstacles = ["Grant EVENT."] };

        AssertRefused(Run(facts, new(AllowIncomplete: true)), after: null, "Grant EVENT.");
        Assert.Equal("", Run(facts, new(SkipObjects: true)).Refusals);
    }

    [Fact]
    public void Skipped_objects_are_left_to_the_operator_but_counters_are_still_raised()
    {
        var creating = CutoverPlan.Of(Healthy, new());
        var skipping = CutoverPlan.Of(Healthy, new(SkipObjects: true));

        Assert.Null(creating.WhyNotCreated(Trigger));
        Assert.Equal("Not created: the trigger `shop`.`orders`.", skipping.WhyNotCreated(Trigger));
        Assert.Null(skipping.WhyNotCreated(Trigger with { Kind = ObjectKind.Counter }));
        Assert.Equal(
            "Not created: the trigger `shop`.`orders`. It is merged.",
            creating.WhyNotCreated(Trigger with { Problem = "It is merged." }));
    }

    [Fact]
    public void An_object_that_the_target_rejects_is_refused() => Assert.All(
        [CreateHarmlessObjects, CreateRemainingObjects],
        step => AssertRefused(
            Run(Healthy, new(), step, new() { Rejected = (Trigger, "Denied.") }), step, "`orders`. Denied."));

    [Fact]
    public void Each_comparison_refuses_rows_that_differ_whatever_the_options() => Assert.All(
        [CompareAll, CompareChanges, CompareChangesAndOpenTables, FinalCompare],
        step => AssertRefused(
            Run(
                Healthy with { HasRecentVerification = step is CompareChangesAndOpenTables }, Lenient, step,
                Found(Equal with { Different = 1, Samples = ["id=1 differs"] })),
            step,
            "`shop`.`orders`: id=1 differs\n`ao task verify` shows all"));

    [Fact]
    public void A_definition_that_differs_is_refused_before_any_object_is_created() => AssertRefused(
        Run(Healthy, Lenient, CompareChanges, Found(Equal with { Mismatches = ["A cascade is missing."] })),
        CompareChanges,
        "A cascade is missing.\nAlter the target's definitions");

    [Fact]
    public void What_cannot_be_compared_is_refused_unless_that_is_allowed() => Assert.All(
        [CompareAll, FinalCompare],
        step =>
        {
            StepOutcome gap = Found(Equal.WithGap("A filter drops deletes."));

            AssertRefused(Run(Healthy, new(SkipObjects: true), step, gap), step, "add --allow-incomplete");
            Assert.Equal("", Run(Healthy, new(AllowIncomplete: true), step, gap).Refusals);
        });

    [Fact]
    public void A_key_that_keeps_changing_is_refused_only_once_the_sources_are_read_only()
    {
        StepOutcome undecided = Found(Equal with { Undecided = 1 });

        Assert.Equal("", Run(Healthy, new(), CompareChanges, undecided).Refusals);
        AssertRefused(Run(Healthy, Lenient, FinalCompare, undecided), FinalCompare, "End all writes");
    }

    [Fact]
    public void A_refusal_lists_each_table_once_and_ten_findings_at_most()
    {
        TableResult[] tables =
            [.. Enumerable.Range(0, 12).Select(number => new TableResult(new("shop", $"t{number}")) { Extra = 1 })];

        string[] lines = Run(Healthy, new(), CompareAll, Found([tables[0], .. tables])).Refusals.Split('\n');

        Assert.Equal(11, lines.Length);
        Assert.Distinct(lines);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_late_write_is_awaited_and_compared_before_triggers_are_created(int writes)
    {
        (List<CutoverStep> executed, string refusals) =
            Run(Healthy, new(), CheckForLateWrites, new() { HasNewWrites = true }, writes);

        CutoverStep[] round = [FinalCatchUp, FinalCompare, CheckForLateWrites];
        Assert.Equal("", refusals);
        Assert.Equal(
            Enumerable.Repeat(round, writes + 1).SelectMany(steps => steps),
            executed[(executed.IndexOf(CloseSources) + 1)..executed.IndexOf(CreateRemainingObjects)]);
    }

    [Fact]
    public void A_source_that_is_written_to_in_three_rounds_is_refused() => AssertRefused(
        Run(Healthy, Lenient, CheckForLateWrites, new() { HasNewWrites = true }, times: 3),
        CheckForLateWrites,
        "A source still takes writes");

    [Fact]
    public void A_write_while_the_triggers_are_created_is_refused() => AssertRefused(
        Run(Healthy, Lenient, CheckForWritesAfterTriggers, new() { HasNewWrites = true }),
        CheckForWritesAfterTriggers,
        "drop the target's triggers");

    [Fact]
    public void The_description_names_what_lengthens_the_outage_and_what_is_left_to_do()
    {
        CutoverFacts facts = Healthy with
        {
            WritableSources = [new("east"), new("west")],
            Objects = new([Trigger, Trigger with { Problem = "It is merged." }], []),
            Rollback = new() { WhyImpossible = "no binlog" },
        };

        Assert.Equal(
            [
                "All rows are compared first, while the sources still take writes.",
                "The cutover waits for read_only on east, west.",
                "If they have changed, these are compared in full during the outage: `shop`.`orders`.",
                "1 object to create; then the task stops.",
                "Not created: the trigger `shop`.`orders`. It is merged.",
                "No rollback is possible: no binlog.",
            ],
            CutoverPlan.Of(facts, new()).Describe([Orders]));
    }

    private static CutoverFacts FactsOf(ReportRecord report, SubtaskConfig? config = null) => new(
        new TaskView("shop", new TaskRecord(new TaskConfig("shop")), "")
        {
            Subtasks = [SubtaskView.Of(config ?? Config, "w1", report, DateTimeOffset.UnixEpoch)],
        });

    private static StepOutcome Found(params ImmutableArray<TableResult> tables) => new() { Tables = tables };

    /// <summary>Every step succeeds, except for the first executions of one.</summary>
    private static (List<CutoverStep> Executed, string Refusals) Run(
        CutoverFacts facts, CutoverOptions options, CutoverStep? at = null, StepOutcome? outcome = null, int times = 1)
    {
        List<CutoverStep> executed = [];
        var plan = CutoverPlan.Of(facts, options);
        while (plan.Steps is [var step, ..])
        {
            executed.Add(step);
            bool isScripted = step == at && executed.Count(earlier => earlier == step) <= times;
            plan = plan.After(isScripted ? outcome! : StepOutcome.Done);
        }

        return (executed, string.Join('\n', plan.Refusals));
    }

    private static void AssertRefused(
        (List<CutoverStep> Executed, string Refusals) run, CutoverStep? after, string refusal)
    {
        Assert.Contains(refusal, run.Refusals, StringComparison.Ordinal);
        Assert.Equal(after, run.Executed.Cast<CutoverStep?>().LastOrDefault());
        Assert.DoesNotContain(MarkTarget, run.Executed);
    }
}
