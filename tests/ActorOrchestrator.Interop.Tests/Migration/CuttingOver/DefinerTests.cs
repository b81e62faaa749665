using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using MySqlConnector;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: a cutover is refused for a routine that writes through <c>read_only</c>, and for no harmless one.
/// Method: real servers, on which root defines the routines and an unprivileged application calls them.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class DefinerTests
{
    private const string Shop = "CREATE DATABASE shop; USE shop; CREATE TABLE orders (id INT PRIMARY KEY)";
    private const string Place = "CREATE PROCEDURE place(n INT) INSERT orders VALUES (n)";

    [Fact]
    public async Task A_routine_that_writes_for_others_refuses_the_cutover_until_it_lends_no_privilege()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync($"{Shop}; {Place}; {AppOn(source)}; GRANT ALL ON shop.* TO app");
        await using EmbeddedMigration migration = await EmbeddedMigration.StartAsync(source, target);
        var cutover = new TaskCutover(migration.Client, "shop") { SetReadOnly = true };

        MigrationException refused = await Assert.ThrowsAsync<MigrationException>(() => cutover.RunAsync());

        Assert.Matches(
            "^The routine `shop`.`place` may write.* app may call it", Assert.Single(refused.Details.SkipLast(1)));
        await source.ExecuteAsync("ALTER PROCEDURE shop.place SQL SECURITY INVOKER");
        await cutover.RunAsync();
        await using MySqlConnection app = await ConnectAppAsync(source);
        MySqlException closed = Assert.Throws<MySqlException>(() => AtStep.Execute(app, "CALL place(1)"));
        Assert.Equal(MySqlErrorCode.OptionPreventsStatement, closed.ErrorCode);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_a_writing_routine_with_a_privileged_definer_and_another_caller_counts(bool isMariaDb)
    {
        await using LocalServer server = await Databases.StartAsync(isMariaDb ? ServerKind.MariaDb : ServerKind.MySql);
        await server.ExecuteAsync($"""
            {Shop}; {Place}; {AppOn(server)}; GRANT SELECT ON *.* TO app; CREATE USER keeper;
            CREATE FUNCTION tidy(t TEXT) RETURNS TEXT DETERMINISTIC RETURN REPLACE(t, 'a', 'b');
            CREATE PROCEDURE plain() SQL SECURITY INVOKER DELETE FROM orders;
            CREATE DEFINER = keeper PROCEDURE kept() DELETE FROM orders;
            CREATE DATABASE other; CREATE PROCEDURE other.wipe() DELETE FROM shop.orders
            """);
        await using ComparedServer connection = await OpenAsync(server);
        var definers = new PrivilegedDefiners(SourceOf(server, connection), "the source", ["ao"]);
        Assert.Empty(await FoundAsync());

        await server.ExecuteAsync("GRANT EXECUTE ON PROCEDURE shop.place TO app");
        Assert.Equal(["`shop`.`place`"], await FoundAsync());
        await server.ExecuteAsync("REVOKE EXECUTE ON PROCEDURE shop.place FROM app; GRANT EXECUTE ON `sh%`.* TO app");
        Assert.Equal(["`shop`.`place`"], await FoundAsync());
        await server.ExecuteAsync("CREATE ROLE staff; GRANT EXECUTE ON *.* TO staff; SET GLOBAL read_only = 1");
        Assert.Equal(["`other`.`wipe`", "`shop`.`place`"], await FoundAsync());

        // The reason for the refusal.
        await using MySqlConnection app = await ConnectAppAsync(server);
        AtStep.Execute(app, "CALL place(7)");
        Assert.Equal("7", await server.ScalarAsync("SELECT id FROM shop.orders"));

        async Task<string[]> FoundAsync() =>
            [.. (await definers.DescribeAsync(CancellationToken.None)).Select(sentence => sentence.Split(' ')[2])];
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_procedure_that_writes_through_a_function_counts_but_the_function_alone_does_not(bool isMariaDb)
    {
        await using LocalServer server = await Databases.StartAsync(isMariaDb ? ServerKind.MariaDb : ServerKind.MySql);
        await server.ExecuteAsync($"""
            {Shop}; {AppOn(server)}; GRANT ALL ON shop.* TO app;
            CREATE FUNCTION next_id() RETURNS INT DETERMINISTIC
                BEGIN INSERT orders VALUES (CONNECTION_ID()); RETURN 1; END;
            CREATE VIEW fresh AS SELECT next_id() id;
            CREATE PROCEDURE direct() SELECT Next_Id();
            CREATE PROCEDURE viewing() SELECT * FROM fresh;
            CREATE PROCEDURE reading() SELECT * FROM orders;
            SET GLOBAL read_only = 1
            """);
        await using ComparedServer connection = await OpenAsync(server);

        List<string> found = await new PrivilegedDefiners(SourceOf(server, connection), "the source", ["ao"])
            .DescribeAsync(CancellationToken.None);

        Assert.Equal(["`shop`.`direct`", "`shop`.`viewing`"], found.Select(sentence => sentence.Split(' ')[2]));
        await using MySqlConnection app = await ConnectAppAsync(server);
        Assert.All(["SELECT next_id()", "DO next_id()", "SET @id = next_id()", "SELECT * FROM fresh"], sql =>
            Assert.Equal(
                MySqlErrorCode.OptionPreventsStatement,
                Assert.Throws<MySqlException>(() => AtStep.Execute(app, sql)).ErrorCode));
    }

    [Fact]
    public async Task A_connection_that_is_within_a_routine_is_not_taken_for_its_definer()
    {
        await using LocalServer server = await Databases.StartAsync(ServerKind.MariaDb);
        await server.ExecuteAsync(
            $"{Shop}; CREATE PROCEDURE pause() DO GET_LOCK('gate', 600); {AppOn(server)}; GRANT ALL ON shop.* TO app");
        await using ComparedServer connection = await OpenAsync(server);
        await using MySqlConnection gate = await ConnectAppAsync(server);
        await using MySqlConnection app = await ConnectAppAsync(server);
        AtStep.Execute(gate, "DO GET_LOCK('gate', 0)");
        using var pause = new MySqlCommand("CALL pause()", app);
        Task call = pause.ExecuteNonQueryAsync();
        await RealTime.UntilAsync(async () => await server.ScalarAsync(
            "SELECT USER FROM information_schema.PROCESSLIST WHERE STATE = 'User lock'") is "root");

        List<string> found = await new PrivilegedConnections(
                SourceOf(server, connection), "the source", [server.User], isWritten: false)
            .DescribeAsync(new BeforeEachWait(EndCall), CancellationToken.None);

        Assert.Empty(found);

        void EndCall()
        {
            AtStep.Execute(gate, "DO RELEASE_LOCK('gate')");
            Assert.True(SpinWait.SpinUntil(() => call.IsCompletedSuccessfully, RealTime.Patience));
        }
    }

    private static string AppOn(LocalServer server) => $"CREATE USER app IDENTIFIED BY '{server.Password}'";

    private static DatabaseServer LoginOf(LocalServer server) =>
        SourceFile.Read(EmbeddedMigration.FilesOf(server, server).Source, "source").Value!.From.Server!;

    private static Task<ComparedServer> OpenAsync(LocalServer server) =>
        ComparedServer.OpenAsync("source", LoginOf(server), CancellationToken.None);

    private static SourceServer SourceOf(LocalServer server, ComparedServer connection) =>
        new("the source", LoginOf(server), connection, "one");

    private static async Task<MySqlConnection> ConnectAppAsync(LocalServer server)
    {
        var login = new MySqlConnectionStringBuilder(server.ConnectionString) { UserID = "app", Database = "shop" };
        var connection = new MySqlConnection(login.ConnectionString);
        await connection.OpenAsync();
        return connection;
    }

    private sealed class BeforeEachWait(Action action) : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            action();
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
