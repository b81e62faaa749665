namespace ActorOrchestrator.DataMigration.Tests.Schemas;

/// <summary>
/// Goal: a table of which the log has told is equal to the same table in a dump, however the server writes it there.
/// Method: statements, and what servers have shown of the table after them (<c>testdata/shown</c>).
/// </summary>
public sealed class ShownSchemaTests
{
    [Theory]
    [InlineData("mysql.txt")]
    [InlineData("mariadb.txt")]
    public void What_a_server_shows_is_what_its_statements_have_made(string file)
    {
        string[] cases = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "testdata", "shown", file))
            .Split("\n\n", StringSplitOptions.RemoveEmptyEntries)[1..];

        Assert.True(cases.Length > 50);
        Assert.All(cases, each =>
        {
            string[] parts = each.Split("\n----\n");
            TableSchema? made = parts[0].Split(";\n").SelectMany(sql => DdlStatement.Parse(sql))
                .Aggregate((TableSchema?)null, (table, statement) => statement.Apply(table));
            var shown = TableSchema.Parse(parts[1]);

            Assert.Equal(shown, made);
            Assert.Equal(shown.GetHashCode(), made!.GetHashCode());
            Assert.Equal(shown, TableSchema.Parse(shown.ToSql("t")));
        });
    }
}
