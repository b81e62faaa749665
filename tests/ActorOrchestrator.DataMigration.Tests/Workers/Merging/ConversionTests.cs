using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Merging;

/// <summary>
/// Goal: a shard is named if its session has converted values otherwise than the one that the target has repeated.
/// Method: one statement under two sessions.
/// </summary>
public sealed class ConversionTests
{
    private static readonly Dictionary<string, DdlSession> Sessions = new(StringComparer.Ordinal)
    {
        ["mysql"] = new() { Flavor = ServerFlavor.MySql },
        ["mariadb"] = new() { Flavor = ServerFlavor.MariaDb },
        ["keeps zero"] = new() { Flavor = ServerFlavor.MySql, SqlMode = (ulong)TextModes.NoAutoValueOnZero },
        ["east"] = new() { Flavor = ServerFlavor.MySql, TimeZone = "+02:00" },
        ["west"] = new() { Flavor = ServerFlavor.MySql, TimeZone = "-05:00" },
        ["utc"] = new() { Flavor = ServerFlavor.MySql, TimeZone = "UTC" },
    };

    [Theory]
    [InlineData("DATETIME(6)", "DATETIME", "mysql", "mariadb", true)]
    [InlineData("DATETIME(6)", "DATETIME", "east", "west", false)]
    [InlineData("DATETIME", "DATETIME(6)", "mysql", "mariadb", false)]
    [InlineData("DATETIME", "TIMESTAMP NULL", "east", "west", true)]
    [InlineData("TIMESTAMP NULL", "VARCHAR(30)", "east", "west", true)]
    [InlineData("DATETIME", "TIMESTAMP NULL", "east", "east", false)]
    [InlineData("DATETIME", "TIMESTAMP NULL", "east", "mysql", true)]
    [InlineData("DATETIME", "TIMESTAMP NULL", "mysql", "east", false)]
    [InlineData("DATETIME", "TIMESTAMP NULL", "utc", "mysql", false)]
    [InlineData("INT", "INT AUTO_INCREMENT", "mysql", "keeps zero", true)]
    public void A_shard_is_named_if_the_executor_has_converted_otherwise(
        string from, string to, string own, string executor, bool isNamed) =>
        Assert.Equal(isNamed, Differs(Convert(from, to, own, isExecutor: false), Convert(from, to, executor, true)));

    [Theory]
    [InlineData("mysql", true)]
    [InlineData("mariadb", false)]
    public void Reaching_a_precision_by_another_way_matters_only_on_servers_that_round(string session, bool isNamed) =>
        Assert.Equal(isNamed, Differs(
            Convert("DATETIME(6)", "DATETIME", session, isExecutor: false),
            Convert("DATETIME(1)", "DATETIME", session, isExecutor: true)));

    [Theory]
    [InlineData("east utc utc utc", "west utc utc utc", true)]
    [InlineData("utc utc utc utc", "west utc utc utc", true)]
    [InlineData("east utc utc utc", "utc utc utc utc", true)]
    [InlineData("east utc utc utc", "east utc utc utc", false)]
    public void Later_conversions_of_a_column_do_not_hide_an_earlier_difference(
        string own, string executor, bool isNamed)
    {
        string[] types = ["DATETIME(6)", "TIMESTAMP(6) NULL", "TIMESTAMP NULL", "DATETIME(6)", "TIMESTAMP(6) NULL"];
        ImmutableArray<ColumnConversion>? ofShard = null;
        ImmutableArray<ColumnConversion>? ofExecutor = null;
        for (var step = 0; step < types.Length - 1; step++)
        {
            ofShard = Convert(types[step], types[step + 1], own.Split(' ')[step], isExecutor: false, ofShard);
            ofExecutor = Convert(types[step], types[step + 1], executor.Split(' ')[step], true, ofExecutor);

            Assert.Equal(isNamed, Differs(ofShard, ofExecutor));
        }
    }

    [Fact]
    public void A_repeated_conversion_is_remembered_once()
    {
        ImmutableArray<ColumnConversion>? first = Convert("DATETIME(6)", "DATETIME", "mysql", isExecutor: false);

        Assert.Single(Convert("DATETIME(6)", "DATETIME", "mysql", isExecutor: false, first)!.Value);
    }

    private static bool Differs(ImmutableArray<ColumnConversion>? own, ImmutableArray<ColumnConversion>? others) =>
        ShardConversions.Differing(own ?? [], others ?? []).Any();

    private static ImmutableArray<ColumnConversion>? Convert(
        string from, string to, string session, bool isExecutor, ImmutableArray<ColumnConversion>? known = null)
    {
        var before = TableSchema.Parse($"CREATE TABLE t (id INT PRIMARY KEY, a {from}, KEY (a))");
        var statement = new WrittenDdl($"ALTER TABLE t MODIFY a {to}", "up", Sessions[session]);
        return ShardConversions.After(known ?? [], before, Alteration.Of([statement], before), isExecutor);
    }
}
