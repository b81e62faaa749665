using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Sources;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: nothing overtakes a backlog. Method: a server at its defaults is written to between the pieces of a
/// source, which is reopened at an earlier checkpoint as after a crash.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class BacklogContract(PlainServer fixture) : IClassFixture<PlainServer>
{
    private const int Backlog = 60;
    private const string Columns = "aggregatetype TEXT, aggregateid TEXT, type TEXT, payload INT";
    private const string Router = "debezium: { topic.prefix: p, database.include.list: c, transforms: t, "
        + "transforms.t.type: io.debezium.transforms.outbox.EventRouter, transforms.t.predicate: is, predicates: is, "
        + "predicates.is.type: org.apache.kafka.connect.transforms.predicates.TopicNameMatches, "
        + "predicates.is.pattern: '.*outbox' }";

    private LocalServer Server => fixture.Server;

    [Theory]
    [InlineData("a", "INT", "tables: [a.outbox]\nformat: outbox", false)]
    [InlineData("b", "CHAR(36)", "tables: [b.outbox]\nformat: outbox", true)]
    [InlineData("c", "BINARY(16)", Router, true)]
    public async Task Events_first_arrive_in_the_order_of_writing_while_rows_are_inserted_updated_and_deleted(
        string schema, string keyType, string feed, bool crashes)
    {
        int written = 0;
        string Insert(int key) => $"INSERT outbox VALUES ('{key:D4}', 'order', '7', 'paid', {written++});";
        await Server.ExecuteAsync(
            $"CREATE DATABASE {schema}; USE {schema}; CREATE TABLE a (id INT PRIMARY KEY); INSERT a VALUES (1);"
            + $"CREATE TABLE outbox (id {keyType} PRIMARY KEY, {Columns});"
            + string.Concat(Enumerable.Range(0, Backlog).Select(row => Insert(10 * row))));
        var spec = FeedDefinition.Parse($"name: f\n{Rig.Source(Server)}{feed}\nsink: {{ type: file, folder: out }}")
            .Resolve(Environment.GetEnvironmentVariable);
        IChangeSource source = new SourceContext(spec, null!, RealTime.Clock) { ServerId = 9, Room = () => 5 }.Open();
        using var limit = new CancellationTokenSource(RealTime.Patience, RealTime.Clock);
        Cursor stored =
            await source.BeginAsync(new() { Snapshots = [new() { Tables = SnapshotPlan.Everything }] }, limit.Token);
        List<Change> sent = [];
        Change[] Events() => [.. sent.Where(one => one.Table.Name is "outbox")];
        bool IsDone() => stored.Snapshots.IsEmpty
            && Events().Any(one => one.Kind is ChangeKind.Insert && one.After!.Get<int>("payload") == written - 1);

        for (int round = 0; !IsDone();)
        {
            await foreach (Piece piece in source.ReadAsync(stored, limit.Token).TakeWhile(_ => !IsDone()))
            {
                sent.AddRange(piece.Changes.Where(one => one.Kind is ChangeKind.Snapshot or ChangeKind.Insert));
                if (piece.Changes.Count > 0 && ++round < 8)
                {
                    // Newer events get smaller keys. Deletes hit sent rows, unsent ones, the last ones and new ones.
                    await Server.ExecuteAsync(
                        $"USE {schema}; {Insert(505 - (10 * round))} {Insert(1)} UPDATE outbox SET type = '{round}';"
                        + "DELETE FROM outbox WHERE payload IN "
                        + $"({round}, {7 * round}, {Backlog - round}, {written - 1})");
                    if (crashes && round % 3 is 0)
                    {
                        break;
                    }
                }

                stored = piece.After ?? stored;
            }
        }

        IEnumerable<int> payloads = Events().Select(one => one.After!.Get<int>("payload"));
        Assert.Equal(Enumerable.Range(0, written), crashes ? payloads.Distinct() : payloads);
        Assert.Equal(sent.Select(one => one.Ts).Order(), sent.Select(one => one.Ts));
        Assert.Equal(feed is Router ? 1 : 0, sent.Count(one => one.Table.Name is "a"));
    }

    [Fact]
    public async Task The_check_warns_of_a_backlog_whose_order_is_unknown()
    {
        await Server.ExecuteAsync($"""
            CREATE DATABASE k; USE k; CREATE TABLE numbered (id INT AUTO_INCREMENT PRIMARY KEY, {Columns});
            CREATE TABLE uuids (id CHAR(36) PRIMARY KEY, {Columns}); CREATE TABLE drained LIKE uuids;
            INSERT numbered () VALUES (); INSERT uuids (id) VALUES (UUID())
            """);
        await using Rig rig = await Rig.StartAsync(null);

        ImmutableArray<Finding> found = await rig.CheckAsync($"{Rig.Source(Server)}tables: [k.*]\nformat: outbox");

        Assert.Matches("k.uuids", Assert.Single(found, one => one is { Code: "AO-CAP-8116", IsWarning: true }).Reason);
    }

    [Fact]
    public async Task A_snapshot_says_that_it_waits_for_older_changes_until_they_are_sent()
    {
        await Writers.FillAsync(Server, "s", 2_100);
        string start = await Rig.PositionAsync(Server);
        await Server.ExecuteAsync(string.Concat(Enumerable.Repeat("UPDATE s.t SET v = v + 1;", 30)));
        await using Rig rig = await Rig.StartAsync(null);
        var reported = new TaskCompletionSource();
        rig.Consumer.Before = _ => Task.WhenAny(reported.Task, Task.Delay(1_000));

        await rig.ApplyAsync($"{Rig.Source(Server)}tables: [s.t]\nstart: '{start}'");
        await rig.Feeds.WaitForSnapshotAsync(Rig.Feed, reason =>
        {
            if (reason.Contains("s.t waits until the feed has sent its backlog", StringComparison.Ordinal))
            {
                reported.TrySetResult();
            }
        });

        Assert.True(reported.Task.IsCompleted);
        Assert.Empty((await rig.LiveAsync()).Notes);
    }
}
