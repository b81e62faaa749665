namespace ActorOrchestrator.DataMigration.Tests.Schemas;

/// <summary>
/// Goal: one statement that changes thousands of columns costs by their number, not by its square.
/// Method: the memory that one more change takes, which is always the same: far less than writing the table once.
/// </summary>
public sealed class WideTableTests
{
    private const int Columns = 2_000;

    [Theory]
    [InlineData("ADD COLUMN n INT")]
    [InlineData("DROP COLUMN c7")]
    [InlineData("MODIFY COLUMN c7 BIGINT")]
    [InlineData("CHANGE COLUMN c7 n BIGINT")]
    [InlineData("ALTER COLUMN c7 SET DEFAULT 5")]
    public void Changing_one_of_many_columns_leaves_the_others_alone(string change)
    {
        string columns = string.Join(", ", Enumerable.Range(0, Columns).Select(number => $"c{number} INT"));
        var table = TableSchema.Parse($"CREATE TABLE t ({columns})");
        DdlStatement statement = Assert.Single(DdlStatement.Parse($"ALTER TABLE t {change}"));
        _ = statement.Apply(table);

        long before = GC.GetAllocatedBytesForCurrentThread();
        TableSchema? changed = statement.Apply(table);
        long taken = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.NotEqual(table, changed);
        Assert.InRange(taken, 1, Columns * 40);
    }
}
