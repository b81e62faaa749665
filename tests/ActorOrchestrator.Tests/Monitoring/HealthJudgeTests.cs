using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: a process is restarted only if that helps, gets work only if it can do it, and each answer has its reason.
/// Method: pictures of orchestrators; the findings are compared as text.
/// </summary>
public sealed class HealthJudgeTests
{
    private static readonly TimeSpan Since = TimeSpan.FromSeconds(7);

    [Fact]
    public void Who_works_or_waits_for_its_turn_is_well()
    {
        OrchestratorStatus status = Status(Tree(TreePhase.Ready), Tree(TreePhase.Idle), Tree(TreePhase.Finished));

        Assert.Empty(HealthJudge.Live(status));
        Assert.Empty(HealthJudge.Ready(status));
    }

    [Theory]
    [InlineData(OrchestratorPhase.Starting, "AO-SES-1503")]
    [InlineData(OrchestratorPhase.Restarting, "AO-SES-1501")]
    [InlineData(OrchestratorPhase.Draining, "AO-ORC-0103")]
    public void Without_a_session_it_lives_but_is_not_ready(OrchestratorPhase phase, string code)
    {
        OrchestratorStatus status = Status(Tree(TreePhase.Idle)) with { Phase = phase, PhaseSince = Since };

        Assert.Empty(HealthJudge.Live(status));
        HealthFinding finding = Assert.Single(HealthJudge.Ready(status));
        Assert.Equal((HealthStatus.Unhealthy, code, Since), (finding.Status, finding.Code, finding.Since));
    }

    [Fact]
    public void Who_has_lost_its_session_because_it_is_denied_names_that_too()
    {
        TreeStatus tree = Tree(TreePhase.Failed, Trouble("AO-TXN-3022", true), Trouble("AO-STA-2401"));
        OrchestratorStatus status = Status(tree) with { Phase = OrchestratorPhase.Restarting };

        Assert.Equal(["AO-SES-1501", "AO-TXN-3022"], HealthJudge.Ready(status).Select(finding => finding.Code));
    }

    [Fact]
    public void A_tree_that_cannot_work_yet_is_not_ready()
    {
        OrchestratorStatus status = Status(Tree(TreePhase.Gating), Tree(TreePhase.Starting));

        Assert.Empty(HealthJudge.Live(status));
        Assert.Equal(["AO-TRE-2704", "AO-ORC-0106"], HealthJudge.Ready(status).Select(finding => finding.Code));
        Assert.All(HealthJudge.Ready(status), finding => Assert.Equal("Teller: this and that", finding.Reason));
    }

    [Fact]
    public void The_worst_comes_first_and_what_is_not_fatal_only_degrades()
    {
        OrchestratorStatus status = Status(Tree(TreePhase.Ready, Trouble("AO-STA-2401"), Trouble("AO-TXN-3009", true)));

        Assert.Empty(HealthJudge.Live(status));
        Assert.Equal(
            [(HealthStatus.Unhealthy, "AO-TXN-3009", Since), (HealthStatus.Degraded, "AO-STA-2401", Since)],
            HealthJudge.Ready(status).Select(finding => (finding.Status, finding.Code, finding.Since)));
    }

    [Fact]
    public void Only_what_stays_off_or_does_not_answer_asks_for_a_new_process()
    {
        TreeStatus failed = Tree(TreePhase.Failed, Trouble("AO-TRE-2702", true));
        TreeStatus silent = Tree(TreePhase.Failed, Trouble("AO-ORC-0105", true)) with { IsSilent = true };

        Assert.Empty(HealthJudge.Live(Status(failed)));
        Assert.Equal(
            ["AO-TRE-2702", "AO-ORC-0105"],
            HealthJudge.Live(Status(failed with { IsOff = true }, silent)).Select(finding => finding.Code));
        Assert.Equal(2, HealthJudge.Ready(Status(failed, silent)).Length);
    }

    private static OrchestratorStatus Status(params ImmutableArray<TreeStatus> trees) => new(
        "bank", "a", OrchestratorPhase.Running, "1", TimeSpan.FromSeconds(8), false, null, false, trees);

    private static TreeStatus Tree(TreePhase phase, params ImmutableArray<Trouble> troubles) =>
        new("Teller", ReactorScope.Owner, phase)
        {
            Troubles = troubles,
            WaitsFor = "this and that",
            WaitsSince = Since,
        };

    private static Trouble Trouble(string code, bool isFatal = false) => new(code, "so it is", isFatal, Since);
}
