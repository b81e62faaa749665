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

    private static bool Differs(ImmutableArray<ColumnConversion>? own, ImmutableArray<ColumnConversion>? others) =>
        ShardConversions.Differing(own ?? [], others ?? []).Any();

    private static ImmutableArray<ColumnConversion>? Convert(string from, string to, string session, bool isExecutor)
    {
        var before = TableSchema.Parse($"CREATE TABLE t (id INT PRIMARY KEY, a {from}, KEY (a))");
        var statement = new WrittenDdl($"ALTER TABLE t MODIFY a {to}", "up", Sessions[session]);
        return ShardConversions.After([], before, Alteration.Of([statement], before), isExecutor);
    }
}
