using System.IO.Compression;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a feed tells of snapshots, transactions and DDL what Debezium and TiCDC tell. Method: a web hook
/// behind a capture in a host, on a real server.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class DebeziumContract(FeedServer fixture) : IClassFixture<FeedServer>
{
    private const string Bare = "key.converter.schemas.enable: false, value.converter.schemas.enable: false";

    private LocalServer Server => fixture.Server;

    [Fact]
    public async Task A_snapshot_marks_its_first_and_last_rows_also_at_the_end_of_a_chunk_and_before_empty_tables()
    {
        await Server.ExecuteAsync($"""
            CREATE DATABASE s; USE s; CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE b (n INT);
            CREATE TABLE c LIKE a; CREATE TABLE d LIKE a; CREATE TABLE e LIKE a;
            INSERT a VALUES (1), (2); INSERT b VALUES (1), (1), (2); INSERT c VALUES (1);
            INSERT d VALUES {string.Join(',', Enumerable.Range(1, Limits.FirstChunkRows).Select(id => $"({id})"))}
            """);
        await using Receiver hook = await Receiver.StartAsync();
        await using Rig rig = await StartAsync(hook, $"database.include.list: s, {Bare}");

        Assert.Equal(
            "a first|a last_in_data_collection|b first_in_data_collection|b true|b last_in_data_collection|"
            + "c last_in_data_collection|d first_in_data_collection|d true|d last",
            Story(hook.Entries.Where(one => one.At("value.op") is "r")
                .DistinctBy(one => one.At("value.source.table") + one.At("value.source.snapshot")),
                "value.source.table value.source.snapshot"));
        Assert.Equal(
            "p {databaseName:s} CREATE true",
            hook.Entries[0].All("topic key value.tableChanges.0.type value.source.snapshot"));
    }

    [Fact]
    public async Task Transactions_are_marked_and_counted_as_they_are_sent()
    {
        await Server.ExecuteAsync(
            "CREATE DATABASE m; USE m; CREATE TABLE t (id INT PRIMARY KEY); "
            + "CREATE TABLE u LIKE t; CREATE TABLE o LIKE t");
        await using Receiver hook = await Receiver.StartAsync();
        await using Rig rig = await StartAsync(
            hook,
            "table.include.list: 'm.t,m.u', provide.transaction.metadata: true, skipped.operations: none, "
            + $"include.schema.changes: false, heartbeat.interval.ms: 600000, {Bare}");

        await Server.ExecuteAsync("""
            USE m; BEGIN; INSERT t VALUES (1), (2); INSERT u VALUES (1); UPDATE t SET id = 3 WHERE id = 2; COMMIT;
            INSERT o VALUES (1); DROP TABLE u; TRUNCATE t
            """);

        await rig.UntilAsync(feed => feed.Changes is 6);
        Assert.Equal(
            "__debezium-heartbeat.p|p.transaction BEGIN null null|p.m.t c 0 1 1|p.m.t c 1 2 2|"
            + "p.m.u c 0 3 1|p.m.t d 0 4 3|p.m.t|"
            + "p.m.t c 0 5 4|p.transaction END 5 [{data_collection:m.t,event_count:4},"
            + "{data_collection:m.u,event_count:1}]|"
            + "p.transaction BEGIN null null|p.transaction END 0 []|p.m.t t 0",
            Story(hook.Entries, "topic value.status value.event_count value.data_collections value.op value.source.row "
                + "value.transaction.total_order value.transaction.data_collection_order"));
        Assert.Equal(TestServers.IsMariaDb, hook.Entries[2].At("value.source.thread") is "null");
        Assert.Equal(hook.Entries[1].At("key.id"), hook.Entries[2].At("value.source.gtid"));
    }

    [Fact]
    public async Task Each_row_has_the_definition_of_its_time_after_a_restart_and_a_removed_feed_leaves_none()
    {
        await Server.ExecuteAsync("CREATE DATABASE d");
        await using Receiver hook = await Receiver.StartAsync();
        await using Rig rig = await StartAsync(hook, "database.include.list: d");
        await Server.ExecuteAsync("CREATE TABLE d.t (id INT PRIMARY KEY, f BOOLEAN DEFAULT FALSE)");
        await rig.UntilAsync(feed => feed.Changes is 1);
        await rig.PauseAsync();
        await Server.ExecuteAsync("""
            USE d; INSERT t VALUES (1, 1); ALTER TABLE t ALTER f SET DEFAULT TRUE; INSERT t VALUES (2, 0);
            CREATE TABLE u LIKE t; RENAME TABLE t TO v; DROP TABLE u, v; CREATE TABLE t (id INT PRIMARY KEY, f BOOL)
            """);

        await rig.Feeds.ResumeAsync(Rig.Feed);
        await Server.ExecuteAsync("SET sql_log_bin = 0; INSERT d.t VALUES (3, 1)");
        await rig.UntilAsync(_ => hook.Entries.Length >= 9);
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["d.t"]);

        await rig.UntilAsync(feed => feed.Snapshot is null && hook.Entries[^1].At("value.payload.op") is "r");
        Assert.Equal(
            "boolean false true|boolean true false|boolean true",
            Story(
                hook.Entries.Where(one => one.At("topic") is "p.d.t").DistinctBy(one => one.At("key")),
                "value.schema.fields.1.fields.1.type value.schema.fields.1.fields.1.default value.payload.after.f"));
        Assert.Equal(
            "t CREATE|t ALTER|u CREATE|v ALTER|u,v DROP|u,v DROP|t CREATE",
            Story(
                hook.Entries.Where(one => one.All("topic value.payload.source.snapshot") is "p false"),
                "value.payload.source.table value.payload.tableChanges.0.type"));
        async Task<long> PagesAsync() =>
            (await rig.Etcd.Kv.GetAsync(KeyRange.Prefix("/cdc/default/definitions/"))).Count;
        await rig.PauseAsync();
        var stored = await rig.Etcd.Kv.GetAsync(KeyRange.Prefix("/cdc/default/status/"));
        var status = Keys.StoredJson.Read<Keys.StatusRecord>(stored.Kvs[0].Value.Span).Value!;
        Assert.Equal(status.Checkpoint.DefinitionPages!.Value.Length, await PagesAsync());
        await rig.Feeds.RemoveAsync(Rig.Feed);
        await RealTime.UntilAsync(async () => await PagesAsync() is 0, () => "A page is left.");
    }

    [Fact]
    public async Task A_key_is_the_same_in_a_snapshot_in_the_binlog_and_with_definitions_of_release_0_3()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE k; CREATE TABLE k.t (
              m VARCHAR(99) NOT NULL COMMENT 'it''s', e ENUM('a','b') CHARSET binary NOT NULL DEFAULT 'b' COMMENT '',
              UNIQUE (m(9), e));
            INSERT k.t (m) VALUES ('x')
            """);
        await using Receiver hook = await Receiver.StartAsync();
        await using Rig rig = await StartAsync(hook, "database.include.list: k, include.schema.changes: false");
        await Server.ExecuteAsync("DELETE FROM k.t");
        await rig.UntilAsync(feed => feed.Changes is 2);
        await rig.PauseAsync();
        await HideDeclarationsAsync(rig);

        await Server.ExecuteAsync("INSERT k.t (m) VALUES ('x')");
        await rig.Feeds.ResumeAsync(Rig.Feed);

        await rig.UntilAsync(feed => feed.Changes is 3);
        Assert.Single(hook.Entries.DistinctBy(one => one.At("key")));
        Assert.Equal(
            TestServers.IsMariaDb ? "{m:x,e:b} b it''s" : "{m:x,e:b} b",
            hook.Entries[0].All(
                "key.payload key.schema.fields.1.default key.schema.fields.0.doc key.schema.fields.1.doc"));
    }

    [Fact]
    public async Task Rows_whose_definition_is_unknown_stop_the_feed_until_it_accepts_the_present_one()
    {
        await Server.ExecuteAsync(
            "CREATE DATABASE l; CREATE TABLE l.t (id INT PRIMARY KEY, a INT DEFAULT 4, b DECIMAL(3,1))");
        string start = await Rig.PositionAsync(Server);
        await Server.ExecuteAsync("INSERT l.t VALUES (1, 2, 3); ALTER TABLE l.t DROP b; INSERT l.t VALUES (2, 2)");
        await using Receiver hook = await Receiver.StartAsync();

        string file = $"{Rig.Source(Server)}start: '{start}'\ndebezium: {{ topic.prefix: p, database.include.list: l, "
            + "snapshot.mode: no_data, include.schema.changes: false }\n";
        string sink = $"sink: {{ type: http, url: '{hook.Url}' }}";
        const string Truncates = "accept: { l.t: [truncates] }\n";
        const string Line = "accept: { l.t: [truncates, inexact-values] }";

        await using Rig rig = await Rig.StartAsync(null);
        Assert.Contains(
            await rig.CheckAsync(file + Truncates), one => one.Reason.EndsWith(Line, StringComparison.Ordinal));
        await rig.ApplyAsync(file + Truncates + sink);
        FeedView feed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || feed.Changes > 0);
        Assert.EndsWith(Line, feed.Reason, StringComparison.Ordinal);
        Assert.Empty(hook.Entries);
        await rig.ApplyAsync($"{file}{Line}\n{sink}");
        await rig.Feeds.ResumeAsync(Rig.Feed);

        feed = await rig.UntilAsync(feed => feed.Changes is 2);
        Assert.Equal(
            "4 {id:1,a:2,b:Hg==}|4 {id:2,a:2}",
            Story(hook.Entries, "value.schema.fields.1.fields.1.default value.payload.after"));
        Assert.Empty(feed.Notes);
    }

    [Fact]
    public async Task A_watermark_lies_between_all_before_and_behind_it_also_around_a_snapshot_of_an_idle_server()
    {
        await Server.ExecuteAsync("CREATE DATABASE c; CREATE TABLE c.t (id INT PRIMARY KEY); INSERT c.t VALUES (1)");
        await using Receiver hook = await Receiver.StartAsync();
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(Server)}tables: [c.*]\nformat: canal-json\nsink: {{ type: http, url: '{hook.Url}' }}\n"
            + Rig.AcceptMovedRows);
        static bool IsMark(JsonElement one) => one.At("type") is "TIDB_WATERMARK";
        static long TsOf(JsonElement one) => one.GetProperty("_tidb").EnumerateObject().Single().Value.GetInt64();
        Task CoveredAsync(int count) =>
            rig.UntilAsync(_ => hook.Entries.Where(one => !IsMark(one)).ToArray() is var rows
                && rows.Length == count && hook.Entries.Where(IsMark).Any(mark => TsOf(mark) > rows.Max(TsOf)));

        await CoveredAsync(1);
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["c.t"]);
        await CoveredAsync(2);
        await Server.ExecuteAsync(
            "USE c; DELETE FROM t; CREATE INDEX i ON t (id); TRUNCATE t; DROP TABLE t; DROP DATABASE c");
        await CoveredAsync(7);

        Assert.Equal(
            "INSERT false|INSERT false|DELETE false|CINDEX true|TRUNCATE true|ERASE true|QUERY true",
            Story(hook.Entries.Where(one => !IsMark(one)), "type isDdl"));
        Assert.All(
            hook.Entries.Index().Where(one => IsMark(one.Item)),
            mark => Assert.All(
                hook.Entries[(mark.Index + 1)..],
                later => Assert.True(IsMark(later) || TsOf(later) > TsOf(mark.Item))));
    }

    /// <summary>Renames the member that release 0.3.0 did not store.</summary>
    private static async Task HideDeclarationsAsync(Rig rig)
    {
        foreach (var stored in (await rig.Etcd.Kv.GetAsync(KeyRange.Prefix("/cdc/default/definitions/"))).Kvs)
        {
            var page = Keys.StoredJson.Read<Keys.DefinitionPage>(stored.Value.Span).Value!;
            using var text =
                new StreamReader(new GZipStream(new MemoryStream(page.Tables), CompressionMode.Decompress));
            string json = (await text.ReadToEndAsync()).Replace("\"declared\"", "\"other\"", StringComparison.Ordinal);
            using var packed = new MemoryStream();
            await using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
            {
                await gzip.WriteAsync(Encoding.UTF8.GetBytes(json));
            }

            await rig.Etcd.Kv.PutAsync(
                new() { Key = stored.Key, Value = Keys.StoredJson.Write(page with { Tables = packed.ToArray() }) });
        }
    }

    private static string Story(IEnumerable<JsonElement> entries, string paths) =>
        string.Join('|', entries.Select(one => one.All(paths)));

    private async Task<Rig> StartAsync(Receiver hook, string settings, string more = "")
    {
        Rig rig = await Rig.StartAsync(
            $"{Rig.Source(Server)}debezium: {{ topic.prefix: p, {settings} }}\n{more}\n{Rig.AcceptMovedRows}\n"
            + $"sink: {{ type: http, url: '{hook.Url}' }}");
        await rig.LiveAsync();
        return rig;
    }
}
