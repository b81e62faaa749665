namespace ActorOrchestrator.DataMigration.Tests.Schemas.Ddl;

/// <summary>
/// Goal: the statements of another migration's tests are read, or left out because they move nothing.
/// Method: all of them (<c>testdata/tiflow-ddl.txt</c>); the exceptions are listed here with their reasons.
/// </summary>
public sealed class PublicStatementTests
{
    /// <summary>These change rows that no event names: only a table with the same partitions can follow.</summary>
    private static readonly string[] Unlogged = [" drop partition ", " truncate partition ", " exchange partition "];

    private static readonly string[] Statements =
    [
        .. File.ReadLines(Path.Combine(AppContext.BaseDirectory, "testdata", "tiflow-ddl.txt"))
            .Where(line => !line.StartsWith('#')),
    ];

    [Fact]
    public void All_but_two_in_a_hundred_are_read_or_left_out()
    {
        string[] refused = [.. Statements.Where(sql => Refusal(sql) is not null)];

        Assert.Equal(1_108, Statements.Length);
        Assert.All(refused, sql => Assert.True(
            Array.Exists(Unlogged, change => sql.Contains(change, StringComparison.OrdinalIgnoreCase))

            // Indexes for some of the rows: TiDB has them, and neither MySQL nor MariaDB.
            || sql.Contains("WHERE col2 > 100", StringComparison.Ordinal)

            // The comment goes on to the end of the line, and with it the rest of the statement.
            || sql.Contains("-- (11) is the display width", StringComparison.Ordinal),
            $"{sql}\n{Refusal(sql)}"));
        Assert.Equal(20, refused.Length);
    }

    [Fact]
    public void The_first_words_name_the_tables_that_the_parser_finds() => Assert.All(
        Statements.Where(sql => Refusal(sql) is null && !StatementHead.Read(sql, "db").MovesNothing), sql =>
        {
            QualifiedName[] found = [.. DdlStatement.Parse(sql, "db").Select(statement => statement.Table).Distinct()];
            Assert.Subset(StatementHead.Read(sql, "db").Tables.ToHashSet(), found.ToHashSet());
        });

    [Fact]
    public void Their_normal_forms_read_as_themselves() => Assert.All(
        Statements.Where(sql => Refusal(sql) is null && !StatementHead.Read(sql, "db").MovesNothing)
            .SelectMany(sql => DdlStatement.Parse(sql, "db")).Select(statement => statement.ToSql(statement.Table)),
        normal =>
        {
            DdlStatement again = Assert.Single(DdlStatement.Parse(normal));
            Assert.Equal(normal, again.ToSql(again.Table));
        });

    [Fact]
    public void Tables_are_stored_with_their_details_and_keep_their_normal_forms() => Assert.All(
        Statements.Where(sql => Refusal(sql) is null && !StatementHead.Read(sql, "db").MovesNothing)
            .SelectMany(sql => DdlStatement.Parse(sql, "db")).OfType<CreateTable>().Select(create => create.Schema),
        schema =>
        {
            var stored = TableSchema.Parse(TableText.Create("t", schema));
            Assert.Equal(schema.ToSql("t"), stored.ToSql("t"));
            Assert.Equal(TableSchema.Parse(schema.ToSql("t")), stored);
            Assert.Equal(TableText.Create("t", schema), TableText.Create("t", stored));
        });

    private static string? Refusal(string sql)
    {
        try
        {
            _ = StatementHead.Read(sql, "db").MovesNothing ? [] : DdlStatement.Parse(sql, "db");
            return null;
        }
        catch (DdlException refused)
        {
            return refused.Message;
        }
    }
}
