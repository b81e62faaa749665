using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Dashboard.Tests.Views;

/// <summary>
/// Goal: what is made of several looks is right and bounded: rates, events, tenures, the times of a lock's steps.
/// Method: looks that are written by hand.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class HistoryTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;

    [Fact]
    public void A_rate_is_not_negative_after_a_restart_and_is_unknown_without_an_answer()
    {
        var series = new Series();
        Look[] looks =
        [
            At(0, Member("a", 0, ticks: 100), Member("b", 0, ticks: 900)), At(2, Member("a", 2, ticks: 110)),
            At(4, Member("a", 4, ticks: 6)), At(6, Member("a", 4, ticks: 6) with { Silence = "refused" }),
        ];

        foreach ((Look before, Look now) in looks.Zip(looks.Skip(1)))
        {
            series.Add(before, now);
        }

        Assert.Equal([5, 3, null], series.After(null, null, null).Select(sample => sample.Ticks));
        Assert.Single(series.After(Start.AddSeconds(4), null, null));
    }

    [Fact]
    public void Figures_of_feeds_are_summed_or_chosen_by_name()
    {
        var series = new Series();
        var feeds = new FeedsLook([Feed("a", 10, 1), Feed("b", 5, 7)], WorkloadReport.Empty);

        series.Add(At(0), At(1) with { Modules = At(1).Modules.Add(Area.Changefeed, new(feeds)) });

        Assert.Equal(
            [(15, 7), (10, 1), (null, null)], new[] { null, "a", "c" }.Select(name => series.After(null, null, name)[0])
            .Select(sample => (sample.Changes, sample.FeedDelay?.TotalSeconds)));

        static ChangefeedInfo Feed(string name, long rate, int delay) => new(
            name, default, null, null, null, null, null, TimeSpan.FromSeconds(delay), 0, rate, null, "", "", null, [],
            null);
    }

    [Fact]
    public void Samples_tenures_and_the_events_of_one_look_are_bounded()
    {
        var series = new Series();
        var tenures = new Tenures();
        for (int second = 1; second <= 1_000; second++)
        {
            series.Add(At(second - 1), At(second));
            tenures.Leads(new Tenure(second, "a", Start));
        }

        ImmutableArray<NodeEvent> news =
            News.Between(At(0), At(1, [.. Enumerable.Range(0, 150).Select(number => Member($"m{number}", 1, 0))]));

        Assert.Equal(
            (900, 200, 1_000), (series.After(null, null, null).Length, tenures.All.Length, tenures.Current?.Term));
        Assert.Equal((101, "50 more events were omitted."), (news.Length, news[^1].Text));
    }

    [Fact]
    public void What_the_first_look_finds_is_not_news_and_a_change_is_told_once()
    {
        Look first = At(1, Member("a", 1, 0), Member("b", 1, 0));
        Look second = At(2, Member("a", 1, 0) with { Silence = "refused" });

        Assert.Empty(News.Between(new Look(Start), first));
        Assert.Equal(
            ["a is not responding: refused.", "b left the cluster."],
            News.Between(first, second).Select(told => told.Text));
        Assert.Empty(News.Between(second, second));
    }

    [Fact]
    public void A_step_has_the_time_at_which_it_was_first_seen_and_a_new_round_begins_without_times()
    {
        LockInfo waiting = LockViews.Of([Round(2, "a")], null, Start.AddSeconds(10));
        LockInfo executing = LockViews.Of([Round(4, "a")], waiting, Start.AddSeconds(20));
        LockInfo skipping = LockViews.Of([Round(5, "a")], executing, Start.AddSeconds(30));
        LockInfo next = LockViews.Of([Round(5, "b")], skipping, Start.AddSeconds(40));

        Assert.Equal([1, 1, 20, 20, 30, null], skipping.Steps.Select(step => step.At?.ToUnixTimeSeconds()));
        Assert.Equal([1, 1, null, null, null, null], next.Steps.Select(step => step.At?.ToUnixTimeSeconds()));

        static LockView Round(int step, string ddl) => new(new LockId("t", new("s", "t")), ShardMode.Pessimistic, "")
        {
            Steps = ["1", "2", "3", "4", "5", "6"],
            Step = step,
            Ddls = [ddl],
            Since = Start.AddSeconds(1),
        };
    }

    private static Look At(int second, params ClusterMember[] members) =>
        new(Start.AddSeconds(second)) { Members = new([.. members], Start.AddSeconds(second)) };

    private static ClusterMember Member(string name, int second, long ticks) => new(name, "http://a", "", Start, 0, "1")
    {
        StatusAt = Start.AddSeconds(second),
        Status = new NodeStatus(
            "shop", name, 1, OrchestratorPhase.Running, default, false, false, null, 0,
            [new TreeStatus("r", ReactorScope.Member, TreePhase.Ready) { Ticks = ticks }]),
    };
}
