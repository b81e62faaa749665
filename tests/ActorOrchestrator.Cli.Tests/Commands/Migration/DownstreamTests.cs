using System.Text.Json.Nodes;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.Cli.Tests.Commands.Migration;

/// <summary>
/// Goal: people see what a task has written, row by row, without a database client.
/// Method: a downstream in a folder of the test, written as a subtask does.
/// </summary>
public sealed class DownstreamTests : IDisposable
{
    private static readonly TableName Orders = new("shop", "orders");
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-downstream-");
    private readonly AoOnModel _ao = new() { Width = 120 };

    [Fact]
    public async Task Rows_are_shown_with_their_origin_and_page_by_page()
    {
        await WriteAsync();

        Assert.StartsWith(
            """
            FROM                    ID  NOTE
            east `shop_1`.`orders`  1   it's 1
            ! 1 of 2 rows. Use --after
            """,
            $"{_ao.Run("dm", "downstream", "rows", "orders", "shop.orders", "--limit", "1")}",
            StringComparison.Ordinal);
        Assert.Equal(
            """[{"from":"east `shop_1`.`orders`","values":{"id":1,"note":"it's 1"}},"""
            + """{"from":"east `shop_1`.`orders`","values":{"id":2,"note":null}}]""",
            $"{_ao.Run("dm", "downstream", "rows", "orders", "shop.orders", "-o", "json")}");
    }

    [Fact]
    public async Task Tables_and_their_history_are_shown()
    {
        await WriteAsync();

        Assert.StartsWith(
            "`shop`.`orders`\t2\t0\tCREATE TABLE", _ao.Run("dm", "downstream", "tables", "orders", "-o", "plain").Out,
            StringComparison.Ordinal);
        Assert.StartsWith(
            "east\t000001.jsonl:7\texecuted\tCREATE TABLE",
            _ao.Run("dm", "downstream", "history", "orders", "-o", "plain").Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2 * Limits.PageRows)]
    [InlineData(Limits.PageRows + 1)]
    public async Task Many_rows_are_one_list_in_each_format(int count)
    {
        await WriteAsync(count);
        string Rows(string format) =>
            _ao.Run("dm", "downstream", "rows", "orders", "shop.orders", "--limit", "4294967296", "-o", format).Out;

        Assert.Equal(
            Enumerable.Range(1, count),
            JsonNode.Parse(Rows("json"))!.AsArray().Select(row => (int)row!["values"]!["id"]!));
        Assert.Equal(count, new YamlDotNet.Serialization.Deserializer().Deserialize<object[]>(Rows("yaml")).Length);
        Assert.Equal(count, Rows("plain").Trim().Split('\n').Length);
    }

    [Theory]
    [InlineData("1e300")]
    [InlineData("1e-300")]
    public async Task YAML_shows_numbers_of_any_size(string number)
    {
        await WriteAsync(type: "DOUBLE", note: number);

        Assert.Contains(
            number, _ao.Run("dm", "downstream", "rows", "orders", "shop.orders", "-o", "yaml").Out,
            StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private async Task WriteAsync(int rows = 2, string type = "TEXT", string note = "\"it's 1\"")
    {
        var target = new TargetDatabase("files", _folder.FullName);
        var leader = new PlayedLeader(_ao.Etcd, _ => new AnswerRecord());
        leader.Put(leader.Keys.Tasks, ("orders", new(new TaskConfig("orders") { TargetDatabase = target })));
        var position = new LogPosition("000001.jsonl", 7);
        var kind = new RowKind(Orders, new RowOrigin("east", new("shop_1", "orders")), [], ["id", "note"]);
        await new Downstreams(_ao.Etcd.Time).At(target).CommitAsync(
            new DownstreamBatch("orders", "east", Epoch: 1, Follows: 0)
            {
                Ddls = [new(Orders, $"CREATE TABLE `shop`.`orders` (`id` INT PRIMARY KEY, `note` {type})", position)],
                Rows =
                [
                    new(kind, [], ["1", note], position, Time: 0),
                    .. Enumerable.Range(2, rows - 1)
                        .Select(id => new RowChange(kind, [], [$"{id}", "null"], position, Time: 0)),
                ],
            },
            CancellationToken.None);
    }
}
