using ActorOrchestrator.DataMigration.MySql.Target;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: no message of a server carries a row's value into an error.
/// Method: the texts of MySQL and MariaDB, with values that imitate the words around them.
/// </summary>
public sealed class RowValuesTests
{
    [Theory]
    [InlineData(1062, "Duplicate entry 'x' for key 'secret' for key 'mail'", "Duplicate entry for key 'mail'")]
    [InlineData(1366, "Incorrect integer value: 'secret' for column 'n' at row 1", "for column 'n'")]
    [InlineData(1292, "Truncated incorrect DOUBLE value: 'x' for column secret'", "Incorrect value")]
    [InlineData(1526, "Table has no partition for value secret", "no partition")]
    [InlineData(1644, "secret is not allowed", "trigger")]
    [InlineData(1761, "Foreign key constraint for table 't', record 'secret' would lead to a duplicate", "1761")]
    public void A_value_is_left_out_and_the_cause_stays(int number, string text, string kept)
    {
        foreach (string told in new[] { RowValues.OfRow(number, text), RowValues.OfStatement(number, text) })
        {
            Assert.DoesNotContain("secret", told, StringComparison.Ordinal);
            Assert.Contains(kept, told, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void An_unknown_error_about_a_row_is_not_quoted() =>
        Assert.DoesNotContain("secret", RowValues.OfRow(1064, "Bad syntax near 'secret'"), StringComparison.Ordinal);
}
