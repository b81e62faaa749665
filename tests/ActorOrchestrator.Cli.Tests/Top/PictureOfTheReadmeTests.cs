using ActorOrchestrator.Cli.Dev;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Top;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.Cli.Tests.Top;

/// <summary>
/// Goal: the picture in the README is what <c>ao dev</c> shows.
/// Method: a fixed moment is drawn by the live view's own code; <c>AO_REWRITE=1</c> writes the picture.
/// </summary>
public sealed class PictureOfTheReadmeTests
{
    private const int Columns = 96;
    private const int Rows = 30;

    private static readonly LockId Lock = new("orders", new TableName("shop", "orders"));

    [Fact]
    public void The_picture_shows_what_the_live_view_prints() => Checkout.Is(
        "docs/images/ao-dev.svg",
        TerminalPicture.Draw(
            ClusterScreen.Draw(Cluster(), new Screen(Columns, Colours: true), Rows),
            Columns,
            "The live view of ao dev: who leads, who was killed, where the jobs run, and how far each task is"));

    // Seen on a terminal 30 seconds after the first leader, n4, was killed.
    private static ClusterView Cluster() => new()
    {
        Etcd = "https://127.0.0.1:2379",
        Dashboard = "http://127.0.0.1:7070/",
        Revision = 617,
        Leader = new NodeLeader("n1", "http://127.0.0.1:7001", 8),
        LeaderFor = TimeSpan.FromSeconds(23),
        Rate = 461,
        TimeLeft = TimeSpan.FromSeconds(15),
        Members =
        [
            Member("n1", "replica-02", ticks: 1_139, commits: 248),
            Member("n2", "replica-01", ticks: 812, commits: 88) with { TookOver = ("n4", TimeSpan.FromSeconds(22)) },
            Member("n3", "replica-03", ticks: 875, commits: 186),
            Member("n4", "", ticks: 614, commits: 126) with { Exit = 137, EndedFor = TimeSpan.FromSeconds(30) },
        ],
        Jobs = new JobsView(
            [new MemberView("n1"), new MemberView("n2"), new MemberView("n3"), new MemberView("n4") { Exit = 137 }],
            [.. Enumerable.Range(1, CounterJobs.Count).Select(Job)])
        {
            Accounts = new([.. Enumerable.Repeat(new DemoBalance(1_000, 17), 12)], CentsInTransit: 0),
        },
        Merge = new MergeView
        {
            Subtasks =
            [
                Subtask("customers", "replica-01", "n2", events: 3_970),
                Subtask("customers", "replica-02", "n1", events: 5_440),
                Subtask("customers", "replica-03", "n3", events: 5_440),
                Subtask("orders", "replica-01", "n2", events: 4_015),
                Subtask("orders", "replica-02", "n1", events: 4_231, waits: true),
                Subtask("orders", "replica-03", "n3", events: 4_231, waits: true),
            ],
            Locks =
            [
                new LockView(Lock, ShardMode.Pessimistic, "waiting")
                {
                    Ddls = ["ALTER TABLE `shop`.`orders` ADD COLUMN `paid_at` DATETIME"],
                    Synced = ["replica-02", "replica-03"],
                    Unsynced = ["replica-01"],
                },
            ],
            Events = 27_327,
            EventsExpected = 34_280,
            ExpectedBySource = ImmutableSortedDictionary<string, long>.Empty.Add("replica-01", 5_720)
                .Add("replica-02", 5_710).Add("replica-03", 5_710),
        },
        Events =
        [
            Event(second: 13, "n4", "Its process was terminated by signal 9."),
            Event(second: 20, "n1", "It is now the leader."),
        ],
    };

    private static MemberView Member(string name, string source, long ticks, long commits) => new(name)
    {
        ProcessId = 4_710 + name[^1] - '0',
        Source = source,
        Status = new NodeStatus(
            "dm", name, 4_710, OrchestratorPhase.Running, TimeSpan.FromSeconds(9), name is "n1", IsEvicted: false,
            Leader: null, Conflicts: 0,
            [new TreeStatus("Worker", ReactorScope.Member, TreePhase.Ready) { Ticks = ticks, Commits = commits }]),
    };

    // Every fourth job ran on n4, and did not count until the session of n4 had expired.
    private static JobStatus Job(int number)
    {
        bool hasMoved = number % 4 == 0;
        int member = hasMoved ? (number % 3) + 1 : number % 4;
        return new JobStatus(CounterJobs.Kind, FormattableString.Invariant($"c{number:00}"), JobState.Running)
        {
            Member = $"n{member}",
            Checkpoint = hasMoved ? "44" : "52",
        };
    }

    private static NodeEvent Event(int second, string member, string text) =>
        new(second, new DateTimeOffset(2026, 1, 1, 12, 30, second, TimeSpan.Zero), member, "", text);

    private static SubtaskView Subtask(string task, string source, string worker, long events, bool waits = false) =>
        new(new SubtaskConfig(task, source), Stage.Running)
        {
            Worker = worker,
            Events = events,
            Percent = 100,
            WaitsFor = waits ? $"{Lock}" : "",
        };
}
