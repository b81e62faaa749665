using System.Net;

namespace ActorOrchestrator.Cluster.Tests.Hosting;

/// <summary>
/// Goal: a process takes direct calls at an address that the other machines can reach.
/// Method: made-up interfaces, of which a star marks those with a gateway. Nothing connects.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class CallAddressTests
{
    [Theory]
    [InlineData("127.0.0.1 169.254.7.2* 10.0.1.5*", "10.0.1.5")]
    [InlineData("127.0.0.1 172.17.0.1 2001:db8::5* 10.0.1.5*", "10.0.1.5")]
    [InlineData("127.0.0.1 ::1 169.254.7.2* fe80::5* 2001:db8::5*", "2001:db8::5")]
    [InlineData("127.0.0.1 ::1 169.254.7.2 fe80::5", "127.0.0.1")]
    public void The_default_address_is_never_link_local_and_is_IPv6_only_without_IPv4(string own, string chosen)
    {
        var address = CallAddress.Choose(host: null, isSecretShared: true, Parse(own));

        Assert.Equal((chosen, chosen), (address.Host, $"{address.Listen}"));
    }

    [Fact]
    public void Without_a_shared_secret_the_default_address_is_loopback() =>
        Assert.Equal("127.0.0.1", CallAddress.Choose(host: null, isSecretShared: false, Parse("10.0.1.5*")).Host);

    [Theory]
    [InlineData("shop.example", "10.0.1.5* 2001:db8::5*", "0.0.0.0", false)]
    [InlineData("shop.example", "127.0.0.1 2001:db8::5*", "::", true)]
    [InlineData("localhost", "127.0.0.1 2001:db8::5*", "127.0.0.1", false)]
    [InlineData("10.0.1.5", "10.0.1.5*", "10.0.1.5", false)]
    [InlineData("192.0.2.1", "10.0.1.5*", "0.0.0.0", false)]
    [InlineData("2001:db8::9", "10.0.1.5* 2001:db8::5*", "::", true)]
    public void A_given_host_is_served_in_the_family_of_the_network(
        string host, string own, string listen, bool resolvesIPv6) =>
        Assert.Equal(
            new CallAddress(host, IPAddress.Parse(listen), resolvesIPv6),
            CallAddress.Choose(host, isSecretShared: true, Parse(own)));

    private static OwnAddress[] Parse(string own) =>
        [.. own.Split(' ').Select(one => new OwnAddress(IPAddress.Parse(one.TrimEnd('*')), one.EndsWith('*')))];
}
