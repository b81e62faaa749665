using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: types are read as SHOW COLUMNS has them. Method: examples of each shape.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class ColumnFormTests
{
    [Theory]
    [InlineData("int unsigned", "Integer -1 c")]
    [InlineData("decimal(10,2) unsigned zerofill", "Decimal 2 c + 0")]
    [InlineData("float", "Float -1 c + 0e0")]
    [InlineData("timestamp(3) /* mariadb-5.3 */", "Timestamp 3 c")]
    [InlineData("enum('a,1)','b')", "Enum -1 CAST(c AS UNSIGNED)")]
    [InlineData("inet6", "Address -1 CAST(c AS BINARY)")]
    [InlineData("geomcollection", "Geometry -1 c")]
    [InlineData("vector(3)", "Other 3 c")]
    public void A_type_has_a_family_a_size_and_an_expression(string type, string expected)
    {
        var form = ColumnForm.Parse(type);

        Assert.Equal(expected, FormattableString.Invariant($"{form.Family} {form.Size} {form.SelectStored("c")}"));
    }
}
