using ActorOrchestrator.DataMigration.MySql.CuttingOver;

namespace ActorOrchestrator.DataMigration.MySql.Tests.CuttingOver;

/// <summary>
/// Goal: a cutover connects only to an address that a Galera node has really reported.
/// Method: the forms of <c>wsrep_incoming_addresses</c>.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class GaleraStatusTests
{
    [Theory]
    [InlineData("db2.example:3307", "(db2.example, 3307)")]
    [InlineData("10.0.0.2:0", "(10.0.0.2, 3306)")]
    [InlineData("10.0.0.2", "(10.0.0.2, 3306)")]
    [InlineData("[fd00::2]:3307", "(fd00::2, 3307)")]
    [InlineData("AUTO", "")]
    [InlineData("AUTO:0", "")]
    [InlineData("a b:x", "")]
    public void An_address_has_a_host_and_the_usual_port_unless_it_names_one(string address, string expected) =>
        Assert.Equal(expected, $"{GaleraStatus.Parse(address, usualPort: 3306)}");
}
