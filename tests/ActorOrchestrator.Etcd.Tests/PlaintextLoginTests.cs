using ActorOrchestrator.Etcd.Channels.Network;

namespace ActorOrchestrator.Etcd.Tests;

/// <summary>
/// Goal: a password crosses the network in plaintext only if someone has written that down.
/// Method: clients are created, and connect to nothing.
/// </summary>
public sealed class PlaintextLoginTests
{
    [Theory]
    [InlineData("http://db1:2379;User=u;Password=hunter2", true)]
    [InlineData("https://db1:2379,http://10.0.0.2:2379;User=u;Password=hunter2;Insecure=false", true)]
    [InlineData("http://db1:2379;User=u;Password=hunter2;Insecure=true", false)]
    [InlineData("https://db1:2379;User=u;Password=hunter2", false)]
    [InlineData("http://localhost:2379,http://127.0.0.2:2379,http://[::1]:2379;User=u;Password=hunter2", false)]
    [InlineData("http://db1:2379", false)]
    public async Task A_login_beyond_loopback_needs_TLS(string connection, bool isRefused)
    {
        Exception? refusal = await Record.ExceptionAsync(
            () => new NetworkTransport(ConnectionString.Parse(connection)).DisposeAsync().AsTask());

        Assert.Equal(isRefused, refusal is EtcdOptionsException);
        Assert.Equal(isRefused, $"{refusal}".Contains("Insecure=true", StringComparison.Ordinal));
        Assert.DoesNotContain("hunter2", $"{refusal}", StringComparison.Ordinal);
    }
}
