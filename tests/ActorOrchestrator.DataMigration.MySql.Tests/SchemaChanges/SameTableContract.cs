using ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges.Support;
using Xunit.Abstractions;

namespace ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges;

/// <summary>
/// Goal: what is sent to a target executes there and makes the table that the source has.
/// Method: the statement on one table and ours on another; information_schema, rows and the tracked columns are
/// compared after each, and again for a table made from SHOW CREATE TABLE.
/// </summary>
[Collection(nameof(SchemaServer))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SameTableContract(ServerFixture fixture, ITestOutputHelper output)
{
    /// <summary>What is not carried over, as docs/migration/schema-changes.md says.</summary>
    private static readonly string[] LeftOut =
    [
        "myisam", "exchange partition", " directory",

        // An index without a name that is like another one.
        "t3 add unique (id_gen)", "KEY(id, a), UNIQUE KEY(id, a)",
    ];

    private static readonly string[] Cases =
        string.Join('\n', SchemaServer.Lines("details.txt")).Trim().Split("\n\n");

    public static TheoryData<int> Numbers => [.. Enumerable.Range(0, Cases.Length)];

    [Theory]
    [MemberData(nameof(Numbers))]
    public async Task Details_arrive(int number)
    {
        await using Mirror mirror = await Mirror.OpenAsync(fixture.Server);

        foreach (string sql in Cases[number].Split('\n'))
        {
            Assert.Null(await mirror.RunAsync(sql));
        }

        await mirror.CopyAsync("t");
    }

    [Fact]
    public async Task The_statements_of_another_migration_make_the_same_tables()
    {
        await using Mirror mirror = await Mirror.OpenAsync(fixture.Server);
        IEnumerable<(string Sql, StatementHead Head)> statements =
            from sql in SchemaServer.Lines("tiflow-ddl.txt").Where((_, at) => TestRun.IsLong || at / 30 % 8 is 0)
            let head = StatementHead.Read(sql, "up")
            where head is { Kind: not null, Tables.IsEmpty: false }
                && head.Tables.All(table => table is { Schema: "up", Table: not "" })
                && !LeftOut.Any(word => sql.Contains(word, StringComparison.OrdinalIgnoreCase))
            select (sql, head);
        int taken = 0;

        await Assert.AllAsync(statements, async each =>
        {
            if (each.Head.Kind is DdlKind.CreateTable && mirror.Has(each.Head.Tables[0]))
            {
                Assert.Null(await mirror.RunAsync($"drop table if exists {each.Head.Tables[0]}"));
            }

            // Some are for TiDB alone, or for a table that was made elsewhere.
            if (await mirror.RunAsync(each.Sql) is null)
            {
                taken++;
                await mirror.CopyAsync(each.Head.Tables[0].Table);
            }
        });

        output.WriteLine($"{taken} statements compared");
        Assert.InRange(taken, TestRun.IsLong ? 600 : 40, 1_108);
    }

    [Fact]
    public async Task Tables_that_the_other_server_shows_are_created()
    {
        await using Mirror mirror = await Mirror.OpenAsync(fixture.Server);
        string[] shown =
        [
            .. string.Join('\n', SchemaServer.Lines(TestServers.IsMariaDb ? "mysql.txt" : "mariadb.txt")).Trim()
                .Split("\n\n").Select(each => each.Split("\n----\n")[1]).Distinct()
                .Where(sql => !sql.Contains("SYSTEM VERSIONING", StringComparison.Ordinal)),
        ];

        Assert.True(shown.Length > 40);
        await Assert.AllAsync(shown.Index(), each =>
            mirror.ExecuteAsync(Mirror.Creation(new TableName("down", $"t{each.Index}"), each.Item)));
    }
}
