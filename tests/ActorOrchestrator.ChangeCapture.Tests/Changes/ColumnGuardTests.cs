using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Tests.Changes;

/// <summary>Goal: a protected value never leaves in clear, and a harmless statement stops nothing. Method: a written
/// log, with a restart before each transaction.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class ColumnGuardTests
{
    private const string Mask = "{ table: shop.users, mask: [phone] }";
    private const string Wide = "{ table: 'shop.user*', mask: [phone] }";
    private const string Keep = "{ table: shop.users, keep: [id, name] }";
    private const string Ghost = "CREATE TABLE _users_gho LIKE users; ALTER TABLE _users_gho ";
    private const string GhostSwap = "; RENAME TABLE users TO _users_del, _users_gho TO users; DROP TABLE _users_del";
    private const string Percona = "CREATE TABLE `shop`.`__users_new` (id INT, `phone` TEXT); ALTER TABLE __users_new ";
    private const string PerconaSwap = "; RENAME TABLE users TO _users_old, __users_new TO users";

    [Theory]
    [InlineData(Mask, "RENAME TABLE users TO people", "people", "phone")]
    [InlineData(Mask, "/* x */ rename tables `SHOP`.`Users` wait 1 to People", "people", "PHONE")]
    [InlineData(Mask, "ALTER TABLE users ADD n ENUM('a', 'b'), RENAME AS shop.people", "people", "phone")]
    [InlineData(Mask, "RENAME TABLE users TO etl.a; ALTER TABLE etl.a CHANGE phone p TEXT, RENAME b", "b", "p")]
    [InlineData(Mask, "RENAME TABLE users TO x, people TO users, x TO people", "people", "phone")]
    [InlineData(Mask, "ALTER TABLE users RENAME COLUMN phone TO mobile", "users", "mobile")]
    [InlineData(Mask, "ALTER ONLINE TABLE users NOWAIT CHANGE COLUMN IF EXISTS phone p TEXT", "users", "p")]
    [InlineData(Mask, "SET STATEMENT a = 1 FOR ALTER TABLE users CHANGE users.phone p TEXT", "users", "p")]
    [InlineData(Mask, "ALTER TABLE users CHANGE name phone TEXT, CHANGE phone name TEXT", "users", "name")]
    [InlineData(Mask, "ALTER TABLE users CHANGE phone a TEXT; ALTER TABLE users CHANGE a b TEXT", "users", "b")]
    [InlineData(Mask, "CREATE TABLE copy (LIKE users)", "copy", "phone")]
    [InlineData(Mask, "CREATE TABLE etl.c SELECT * FROM users; RENAME TABLE etl.c TO copy", "copy", "phone")]
    [InlineData(Mask, "RENAME TABLE users TO p; CREATE TABLE IF NOT EXISTS p (id INT); DROP TABLE P", "p", "phone")]
    [InlineData(Mask, "ALTER TABLE users EXCHANGE PARTITION p WITH TABLE old", "old", "phone")]
    [InlineData(Mask, "ALTER TABLE old EXCHANGE PARTITION p WITH TABLE users", "old", "phone")]
    [InlineData(Mask, "ALTER TABLE users CONVERT PARTITION p TO TABLE old", "old", "phone")]
    [InlineData(Mask, "ALTER TABLE old CONVERT TABLE users TO PARTITION p VALUES IN (1, 2)", "old", "phone")]
    [InlineData(Mask, Ghost + "CHANGE phone p TEXT" + GhostSwap, "users", "p")]
    [InlineData(Wide, Ghost + "CHANGE phone p TEXT" + GhostSwap, "users", "p")]
    [InlineData(Wide, Percona + "CHANGE phone p TEXT" + PerconaSwap, "users", "p")]
    [InlineData(Keep, "RENAME TABLE users TO people", "people", "phone")]
    [InlineData(Keep, "ALTER TABLE users DROP name, CHANGE phone name TEXT", "users", "name")]
    public void A_renamed_column_stops_the_feed_until_the_file_has_the_rule_that_the_error_names(
        string rule, string sql, string table, string column)
    {
        WrittenLog log = LogOf($"columns: [{rule}]").Run(sql);

        FeedException stop = Assert.Throws<FeedException>(() => log.Insert(table, column));
        Assert.Throws<FeedException>(() => log.Insert(table, column));

        Assert.Equal("AO-CAP-8120", stop.Code);
        log.Spec = SpecOf(
            $"columns: [{rule}, {stop.Reason[stop.Reason.IndexOf('{')..(stop.Reason.IndexOf('}') + 1)]}]");
        log.Insert(table, column);
        Assert.Equal([$"Insert {table} 1,****"], log.Sent);
    }

    [Theory]
    [InlineData(Mask, "ALTER TABLE users DROP COLUMN phone", "users", "name")]
    [InlineData(Mask, "ALTER TABLE users CHANGE phone PHONE TEXT, RENAME INDEX phone TO name", "other", "phone")]
    [InlineData(Mask, "DROP TABLE users; CREATE TABLE users (id INT, name TEXT)", "users", "name")]
    [InlineData(Mask, "DROP DATABASE shop; CREATE TABLE users (id INT, name TEXT)", "users", "name")]
    [InlineData(Mask, "RENAME TABLE users TO p; DROP TABLE p; CREATE TABLE p (phone TEXT)", "p", "phone")]
    [InlineData(Mask, "RENAME TABLE users TO p; ALTER TABLE p DROP phone, ADD phone TEXT", "p", "phone")]
    [InlineData(Mask, Ghost + "DROP phone" + GhostSwap, "users", "name")]
    [InlineData(Mask, Percona + "DROP phone" + PerconaSwap, "users", "name")]
    [InlineData(Mask, "ALTER TABLE users DROP phone; CREATE TABLE __users_new (id INT)" + PerconaSwap, "users", "name")]
    [InlineData(Wide, "CREATE TABLE x (id INT); RENAME TABLE x TO user_roles", "user_roles", "name")]
    [InlineData(Keep, "RENAME TABLE users TO people", "people", "name")]
    public void What_has_no_protected_values_is_sent(string rule, string sql, string table, string column)
    {
        WrittenLog log = LogOf($"columns: [{rule}]");
        log.Insert("users", "phone");

        log.Run(sql).Insert(table, column);

        Assert.Equal($"Insert {table} 1,secret", log.Sent[^1]);
    }

    [Fact]
    public void A_copy_by_SELECT_is_known_by_the_rows_in_its_transaction()
    {
        WrittenLog log = LogOf($"columns: [{Mask}]");
        log.Commit(WrittenLog.Query("CREATE TABLE a (id INT, name TEXT)"), WrittenLog.Row("a", "name"));

        Assert.Throws<FeedException>(() =>
            log.Commit(WrittenLog.Query("CREATE TABLE b (id INT, phone TEXT)"), WrittenLog.Row("b", "phone")));

        Assert.Equal(["Insert a 1,secret"], log.Sent);
    }

    [Theory]
    [InlineData(false, "CREATE TABLE __users_new (id INT, p TEXT)" + PerconaSwap)]
    [InlineData(true, "FLUSH TABLES")]
    public void A_column_that_vanishes_without_a_word_stops_the_feed_until_its_rule_is_edited(bool wasSeen, string sql)
    {
        WrittenLog log = LogOf($"columns: [{Mask}]");
        log.Insert(wasSeen ? "users" : "other", "phone");

        FeedException stop = Assert.Throws<FeedException>(() => log.Run(sql).Insert("users", "p"));

        Assert.StartsWith("shop.users lacks the protected column phone", stop.Reason, StringComparison.Ordinal);
        log.Spec = SpecOf("columns: [{ table: shop.users, mask: [phone, p] }]");
        log.Insert("users", "p");
        Assert.Equal("Insert users 1,****", log.Sent[^1]);
    }

    [Fact]
    public void Clear_releases_a_copy_and_the_mark_ends()
    {
        WrittenLog log = LogOf($"columns: [{Mask}]").Run("CREATE TABLE copy LIKE users");

        log.Spec = SpecOf($"columns: [{Mask}, {{ table: 'shop.*', clear: [phone] }}]");
        log.Insert("copy", "phone");
        Assert.Empty(log.Status.Checkpoint.Lineage!.Marks);
        log.Insert("users", "phone");

        Assert.Equal(["Insert copy 1,secret", "Insert users 1,****"], log.Sent);
    }

    [Fact]
    public void A_rule_that_is_rewritten_too_early_holds_until_the_log_has_reached_the_edit()
    {
        WrittenLog log = LogOf($"columns: [{Mask}]").Run("FLUSH TABLES");
        log.Spec = SpecOf("columns: [{ table: shop.people, mask: [phone] }]");
        log.Open();
        log.Status = log.Status with
        {
            Checkpoint = log.Status.Checkpoint with
            {
                Lineage = log.Status.Checkpoint.Lineage! with { FormerUntil = "0-1-2" },
            },
        };

        Assert.Throws<FeedException>(() => log.Insert("users", "phone"));

        log.Run("FLUSH TABLES").Insert("users", "phone");
        Assert.Equal(["Insert users 1,secret"], log.Sent);
    }

    [Fact]
    public void A_chunk_that_has_seen_a_rename_before_the_log_is_not_sent()
    {
        WrittenLog log = LogOf($"columns: [{Mask}]");
        var people =
            new ChangeTable("shop", "people", [new("id", ColumnKind.Integer), new("phone", ColumnKind.Text)], [0]);
        Chunk Read() => new(
            people.Id, [new(people, 1L, "secret")], BinlogCheckpoint.Parse("mariadb=0-1-1"), at => at);
        LogWindow window = log.Open();
        window.Chunks.Add(Read());
        Assert.Null(window.TakeChunk(default));

        log.Commit(window, WrittenLog.Query("RENAME TABLE users TO people"));
        window.Chunks.Add(Read());

        Assert.Equal("AO-CAP-8120", Assert.Throws<FeedException>(() => window.TakeChunk(default)).Code);
    }

    [Fact]
    public void Too_many_copies_without_a_rule_stop_the_feed()
    {
        string columns = string.Join(',', Enumerable.Range(0, 101).Select(number => $"c{number}"));
        var guard = new ColumnGuard(SpecOf($"columns: [{{ table: shop.t, drop: [{columns}] }}]"), null);
        void Copy(int number) => guard.Follow(new TableStep.Copied(new("old", $"t{number}"), new("shop", "t")));
        Enumerable.Range(0, 9).ToList().ForEach(Copy);

        Assert.StartsWith(
            "More than 1000", Assert.Throws<FeedException>(() => Copy(9)).Reason, StringComparison.Ordinal);
    }

    private static WrittenLog LogOf(string file) => new($"{file}\n{Rig.AcceptMovedRows}");

    private static FeedSpec SpecOf(string file) => LogOf(file).Spec;
}
