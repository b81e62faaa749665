using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Connect;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Etcd.Protocol;
using Avro.Generic;
using Confluent.Kafka;
using Confluent.SchemaRegistry;

namespace ActorOrchestrator.ChangeCapture.Tests.Processes;

/// <summary>Goal: in each format with schemas, the last message of a key is its row, and no change follows a watermark
/// that covers it. Method: writers and DDLs on a server whose log has no names, and <c>ao</c> that is killed by a seed.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class FormatKillTests(ServerFixture fixture) : IClassFixture<ServerFixture>
{
    private const int Rows = 700;
    private const int Kills = 2;

    private static readonly string Ao = Path.Combine(AppContext.BaseDirectory, "ao");

    [Theory]
    [InlineData("json")]
    [InlineData("avro")]
    [InlineData("canal")]
    public Task Kills_between_rows_and_statements_leave_the_table(string format) =>
        Seeds.ForEachAsync(1, seed => PlayAsync(new Random(seed), $"{format}{seed}", format));

    /// <returns>The values of <c>a</c>, <c>b</c> and <c>v</c>, and whether the row is there; null for no row.</returns>
    private static async Task<(string Row, bool Exists)?> RowAsync(
        byte[] value, string format, ISchemaRegistryClient registry)
    {
        if (format is "avro")
        {
            GenericRecord envelope = await AvroTests.DecodeAsync(registry, value, "t");
            var row = (GenericRecord)(envelope["after"] ?? envelope["before"]);
            return ($"{row["a"]},{row["b"]},{row["v"]}", envelope["after"] is not null);
        }

        var json = JsonElement.Parse(value);
        bool exists = json.At("type") is not "DELETE" && json.At("payload.op") is not "d";
        string at = format is "canal" ? "data.0" : exists ? "payload.after" : "payload.before";
        return json.At("data") is "null" ? null : (json.All($"{at}.a {at}.b {at}.v").Replace(' ', ','), exists);
    }

    private static void AssertWatermarksHold(IEnumerable<ConsumeResult<byte[]?, byte[]?>> partition)
    {
        (long mark, long last) = (0, 0);
        foreach (JsonProperty ts in partition
            .Select(one => JsonElement.Parse(one.Message.Value).GetProperty("_tidb").EnumerateObject().Single()))
        {
            (mark, last) = ts.Name is "watermarkTs"
                ? (Math.Max(mark, ts.Value.GetInt64()), last)
                : (mark, ts.Value.GetInt64());
            Assert.True(ts.Name is "watermarkTs" || last > mark, $"{last} follows the watermark {mark}.");
        }

        Assert.True(mark > last, $"The last watermark is {mark}, but the last change {last}.");
    }

    private async Task PlayAsync(Random random, string schema, string format)
    {
        LocalServer server = fixture.Server;
        await Writers.FillAsync(server, schema, Rows);
        using var broker = new MockBroker();
        await using TestRegistry registry = await TestRegistry.StartAsync();
        string converters = format is "avro"
            ? AvroTests.Settings(registry.Url).Replace("|", "\n  ", StringComparison.Ordinal)
            : "";
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(server)}sink: {{ type: kafka, brokers: '{broker.Address}', compression.type: lz4 }}\n"
            + (format is "canal"
                ? $"tables: [{schema}.t]\nformat: canal-json"
                : $"debezium:\n  topic.prefix: shop\n  database.include.list: {schema}\n  "
                    + $"provide.transaction.metadata: true\n  {converters}"));
        string etcd = $"{rig.Services.GetService(typeof(EtcdAddress))}";
        ToolProcess Start(int number) =>
            ToolProcess.Start(Ao, ["node", "--with", "cdc", "--name", $"n{number}", "--endpoints", etcd]);

        await using (new Writers(server, schema, Rows, pauseMilliseconds: 150))
        {
            for (int kill = 0; kill < Kills; kill++)
            {
                await using ToolProcess doomed = Start(kill);
                long enough = (await rig.Feeds.GetAsync(Rig.Feed)).Changes + random.Next(1, Rows);
                await rig.UntilAsync(feed => feed.Changes > enough);

                // The writers name no columns, so the new one is invisible. A wrong definition would shift all values.
                await server.ExecuteAsync($"ALTER TABLE {schema}.t ADD c{kill} INT INVISIBLE DEFAULT 9 FIRST");
                await rig.Feeds.SnapshotAsync(Rig.Feed, [$"{schema}.t"]);
                await Task.Delay(random.Next(1_500));
                await doomed.KillAsync();
            }
        }

        await server.ExecuteAsync($"INSERT {schema}.t VALUES (-1, 0, 0)");
        string end = await Rig.PositionAsync(server);
        await using ToolProcess last = Start(Kills);
        await rig.UntilAsync(feed => feed.Snapshot is null && feed.Position!.StartsWith(end, StringComparison.Ordinal));

        using var client = new CachedSchemaRegistryClient(new SchemaRegistryConfig { Url = registry.Url });
        ConsumeResult<byte[]?, byte[]?>[] Records() => broker.ReadAll($"shop.{schema}.t");
        Dictionary<string, string?> table = [];
        foreach (byte[] value in Records().Select(one => one.Message.Value).OfType<byte[]>())
        {
            if (await RowAsync(value, format, client) is var (row, exists))
            {
                table[row[..row.LastIndexOf(',')]] = exists ? row : null;
            }
        }

        Assert.Equal(
            await Writers.RowsAsync(server, schema), table.Values.OfType<string>().Order(StringComparer.Ordinal));
        Exception? broken = null;
        await RealTime.UntilAsync(
            () => Task.FromResult(format is not "canal" || (broken = Record.Exception(
                () => Assert.All(Records().GroupBy(one => one.Partition), AssertWatermarksHold))) is null),
            () => $"{broken}");
    }
}
