using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using MySqlConnector;

namespace ActorOrchestrator.ChangeCapture.Tests.Mapping;

/// <summary>Goal: a feed reads what MySqlConnector reads with the same connection string. Method: MySqlConnector writes
/// a row and reads it back; the feed gets it from a snapshot and from the binlog.</summary>
public sealed class DeclaredFeedContract(ServerFixture fixture) : IClassFixture<ServerFixture>
{
    private const string Uuid = "3f2504e0-4f89-41d3-9a0c-0305e82c3301";
    private const string Moment = "'2024-05-06 07:08:09.123456'";

    private static readonly Column[] Columns =
    [
        Of<Guid>("BINARY(16)", "@guid"), Of<Guid>("CHAR(36)", "UUID()"),
        Of<Guid>("CHAR(32)", "REPLACE(UUID(), '-', '')"),
        Of<Guid>(TestServers.IsMariaDb ? "UUID" : "CHAR(36)", $"'{Uuid}'"), Of<bool>("BOOL", "2"),
        Of<bool>("BIT(1)", "1"), Of<ulong>("BIT(64)", "~0"), Of<byte>("TINYINT UNSIGNED", "255"),
        Of<uint>("INT UNSIGNED", "4294967295"), Of<ulong>("BIGINT UNSIGNED", "~0"), Of<int>("YEAR", "2024"),
        Of<decimal>("DECIMAL(65,30)", "-20.5"), Of<int>("DECIMAL(9,2)", "20"), Of<double>("FLOAT", "1.5"),
        Of<char>("CHAR(1)", "'a'"), Of<DateTime>("DATE", Moment), Of<DateOnly>("DATE", Moment),
        Of<DateTime>("DATETIME(6)", Moment), Of<DateTimeOffset>("DATETIME(6)", Moment),
        Of<DateTimeOffset>("TIMESTAMP(6) NULL", Moment), Of<TimeOnly>("TIME(6)", Moment),
        Of<TimeSpan>("TIME", "'-100:00:01'"), Of<DateTime>("DATETIME", "'0000-00-00'"),

        // MySqlConnector gives a TIMESTAMP in the session's zone, and leaves the other conversions to EF Core.
        Of("TIMESTAMP NULL", "'2024-05-06'", () => new DateTime(2024, 5, 6, 0, 0, 0, DateTimeKind.Utc)),
        Of("ENUM('friday', 'monday')", "'friday'", () => DayOfWeek.Friday),
        Of("SET('delete', 'read')", "'read,delete'", () => FileShare.Read | FileShare.Delete),
        Of<int[]>("JSON", "'[1, 2]'", () => [1, 2]),
    ];

    private string ConnectionString => $"Server={fixture.Server.Host};Port={fixture.Server.Port};Database=v;"
        + $"User={fixture.Server.User};Password={fixture.Server.Password}";

    [Theory]
    [InlineData("DEFAULT", "GuidFormat=Binary16")]
    [InlineData("DEFAULT", "GuidFormat=TimeSwapBinary16;DateTimeKind=Utc")]
    [InlineData("FULL", "OldGuids=true")]
    public async Task Values_equal_those_of_MySqlConnector(string metadata, string options)
    {
        string connectionString = $"{ConnectionString};Pooling=false;ConvertZeroDateTime=true;{options}";
        await CreateAsync(metadata, string.Join(',', Columns.Select((one, at) => $"c{at} {one.Type}")));
        await using var connection = new MySqlConnection(connectionString);
        await connection.OpenAsync();
        await using var command = new MySqlCommand(
            $"SET sql_mode = '', time_zone = '+00:00'; INSERT t SELECT {string.Join(',', Columns.Select(c => c.Sql))};"
            + "SELECT * FROM t",
            connection);
        command.Parameters.AddWithValue("guid", new Guid(Uuid));
        await using MySqlDataReader reader = await command.ExecuteReaderAsync();
        Assert.True(await reader.ReadAsync());
        await using Rig rig = await StartAsync(connectionString);
        await rig.StoryAsync(1);

        await fixture.Server.ExecuteAsync("DELETE FROM v.t");

        await rig.StoryAsync(2);
        Assert.Equal([ChangeKind.Snapshot, ChangeKind.Delete], rig.Consumer.Changes.Select(one => one.Kind));
        foreach (Change change in rig.Consumer.Changes)
        {
            Assert.All(Columns, (column, at) => column.Compare(reader, change.Row!, at));
        }
    }

    [Fact]
    public async Task Commands_work_without_the_connection_string_and_the_status_hides_the_password()
    {
        await CreateAsync("DEFAULT", "id INT PRIMARY KEY");
        await fixture.Server.ExecuteAsync("INSERT v.t VALUES (1)");
        await using Rig rig = await StartAsync(ConnectionString);
        await rig.StoryAsync(1);

        await rig.PauseAsync();
        rig.Consumer.Before = _ => throw new SinkException(ConnectionString, isFinal: true);
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["v.t"]);
        await rig.Feeds.ResumeAsync(Rig.Feed);

        FeedView failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        Assert.Contains("${connection:Password}", failed.Reason, StringComparison.Ordinal);
        Assert.DoesNotContain(fixture.Server.Password, failed.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task On_loopback_TLS_is_used_by_default_if_the_server_offers_it()
    {
        MySqlSpec source = SourceConnection.Parse(ConnectionString).Spec;
        (string host, int port) = source.Hosts[0];

        using var session = await MySql.Sources.SqlSession.OpenAsync(
            new() { Host = host, Port = port, User = source.User, Password = source.Password, Tls = source.Tls },
            default);

        bool isOffered = !TestServers.IsMariaDb || await fixture.Server.ScalarAsync("SELECT @@have_ssl") is "YES";
        List<string[]> cipher = await session.TextsAsync("SHOW SESSION STATUS LIKE 'Ssl_cipher'", default);
        Assert.Equal(isOffered, cipher[0][1] is not "");
    }

    private static async Task<Rig> StartAsync(string connectionString)
    {
        var source = SourceConnection.Parse(connectionString);
        Rig rig = await Rig.StartAsync(null, o => o.References = o.References.WithConnection(Rig.Feed, source));
        await rig.Feeds.ApplyAsync(FeedDefinition.Declare(new JsonObject
        {
            ["name"] = Rig.Feed,
            ["tables"] = source.Qualify("t"),
            ["ddl"] = true,
            ["sink"] = new JsonObject { ["type"] = "memory" },
        }));
        return rig;
    }

    /// <summary>Values are compared as JSON, which shows the kind of a time and the scale of a decimal.</summary>
    private static Column Of<T>(string type, string sql, Func<T>? expected = null) => new(
        type, sql, (reader, row, at) => Assert.Equal(
            JsonSerializer.Serialize(expected is null ? reader.GetFieldValue<T>(at) : expected()),
            JsonSerializer.Serialize(row.Get<T>($"c{at}"))));

    private Task CreateAsync(string metadata, string columns) => fixture.Server.ExecuteAsync(
        $"SET GLOBAL binlog_row_metadata = {metadata}; DROP DATABASE IF EXISTS v; CREATE DATABASE v;"
        + $"CREATE TABLE v.t ({columns})");

    private sealed record Column(string Type, string Sql, Action<MySqlDataReader, ChangeRow, int> Compare);
}
