using ActorOrchestrator.Cli.Commands.Cluster;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Contracts;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>
/// Goal: <c>ao status</c> is an overview that fits a screen.
/// Method: its tables are made from values.
/// </summary>
public sealed class StatusOverviewTests
{
    [Fact]
    public void A_process_that_runs_tasks_and_feeds_has_one_row()
    {
        ClusterMember[] members =
        [
            Member("a", "/dm/default/", place: 0), Member("b", "/dm/default/", place: 1),
            Member("a", "/cdc/default/", place: 1), Member("b", "/cdc/default/", place: 0),
            Member("c", "/dm/default/", place: 2), Member("d", "/dm/default/", place: 3) with { Address = "d:80" },
        ];

        Report table = StatusOverview.Members(members, MemberRows.Leads);

        Assert.Equal(
            ["a leader (tasks)", "b leader (feeds)", "c running", "d not responding"],
            table.Rows.Select(row => $"{row.Values[0]} {row.Values[1]}"));
    }

    [Fact]
    public void Jobs_are_counted_by_kind_and_a_failing_kind_is_shown_among_many()
    {
        ImmutableArray<JobTally> jobs =
        [
            .. Enumerable.Range(0, 25).Select(kind => new JobTally($"kind{kind}", JobState.Running, 400)),
            new("kind0", JobState.Stuck, 0),
            new("kind24", JobState.Failed, 1),
        ];

        Report table = StatusOverview.Jobs(new JobsLook(JobSummary.Empty with { Jobs = jobs }, At: default));

        Assert.Equal(["jobs", "running", "failed"], table.Columns.Select(column => column.Name));
        Assert.Equal("kind24 400 1", string.Join(' ', table.Rows[0].Values));
        Assert.Equal((20, "… and 5 more. Run `ao job list` for all."), (table.Rows.Count, table.Lines.Single()));
    }

    private static ClusterMember Member(string name, string root, int place) =>
        new(name, Address: "", "0.4.0", DateTimeOffset.UnixEpoch, place, Lease: "") { Root = root };
}
