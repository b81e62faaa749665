using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: what TiDB's manual says about it is heeded. Method: its answers as texts; no TiDB runs here.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class TiDbTests
{
    private const string TiDb = "8.0.11-TiDB-v8.5.0";

    [Theory]
    [InlineData(TiDb, "latin1_swedish_ci", "latin1_bin", false)]
    [InlineData(TiDb, "ascii_general_ci", "ascii_bin", false)]
    [InlineData(TiDb, "utf8mb3_general_ci", "utf8_general_ci", true)]
    [InlineData(TiDb, "utf8mb4_unicode_520_ci", "utf8mb4_0900_ai_ci", true)]
    [InlineData(TiDb, "utf8mb4_turkish_ci", null, false)]
    [InlineData("8.4.2", "latin1_swedish_ci", null, false)]
    public void A_collation_gets_its_nearest_counterpart(string version, string name, string? found, bool isAlike)
    {
        string[] known = ["ascii_bin", "latin1_bin", "utf8_general_ci", "utf8mb4_bin", "utf8mb4_0900_ai_ci"];
        var collations = Collations.Of([.. known.Select(one => new[] { one, "" })], TraitsOf(version));

        Assert.Equal((found, isAlike), (collations.CounterpartOf(name, out bool alike), alike));
        Assert.Equal($"COLLATE {found ?? name}", collations.Translate($"COLLATE {name}", out _));
    }

    [Theory]
    [InlineData("GRANT SELECT,INSERT ON shop.* TO 'm'@'%'", "shop", true)]
    [InlineData("GRANT ALL PRIVILEGES ON a.b.* TO 'm'@'10.0.0.1'", "a.b", true)]
    [InlineData("GRANT INSERT ON shop.t TO 'm'@'%'", "shop", true)]
    [InlineData("GRANT INSERT ON shop.u TO 'm'@'%'", "shop", false)]
    [InlineData("GRANT INSERT ON shop.* TO 'm'@'%'", "other", false)]
    [InlineData("GRANT ALL PRIVILEGES ON PROCEDURE `shop`.`t` TO 'm'@'%'", "shop", false)]
    public void Grants_need_no_quotes(string line, string schema, bool has) =>
        Assert.Equal(has, new Grants([line]).Has("INSERT", schema, "t"));

    [Theory]
    [InlineData(8005, "Deadlock")]
    [InlineData(9008, "Unreachable")]
    [InlineData(8004, "TooLarge")]
    [InlineData(8025, "TooLarge")]
    public void Conflicts_are_retried_and_size_limits_are_not_blamed_on_the_table(int number, string trouble) =>
        Assert.Equal(trouble, $"{ServerErrors.Classify(number, "")}");

    [Theory]
    [InlineData("5.7.25-TiDB-v7.1.0", true)]
    [InlineData("8.0.11-TiDB-v7.5.2-serverless", false)]
    [InlineData("5.7.20-log", false)]
    public void Releases_that_are_too_old_are_known(string version, bool isOld) =>
        Assert.Equal(isOld, TraitsOf(version).IsOldTiDb);

    [Theory]
    [InlineData(" AUTO_INCREMENT=30001")]
    [InlineData(" /*T![auto_rand_base] AUTO_RANDOM_BASE=30001 */")]
    [InlineData(" AUTO_INCREMENT=7 /*T![auto_rand_base] AUTO_RANDOM_BASE=9 */")]
    public void A_counter_that_appears_is_no_change_of_the_table(string counters)
    {
        static string Shown(string options) =>
            $"CREATE TABLE `t` (\n  `id` bigint\n) ENGINE=InnoDB COLLATE=utf8mb4_bin{options} COMMENT='c'";

        Assert.Equal(Shown(""), TableDescription.WithoutCounters(Shown(counters)));
        Assert.Equal(TableFingerprint.Of(Shown(""), "id"), TableFingerprint.Of(Shown(counters), "id"));
    }

    private static ServerTraits TraitsOf(string version) => new(ServerProfile.OfVersion(version));
}
