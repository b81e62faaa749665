namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: S29: the embedded server bears the load that etcd's own tool checks a server with.
/// Method: <c>etcdctl check perf</c> writes for a minute. Whether that was fast enough says more about the machine than
/// about the server, and is not asked here.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class EtcdCtlLoadTests
{
    [Fact]
    public async Task Each_write_of_the_check_is_answered()
    {
        await using ServerProcess server = await ServerProcess.StartAsync(new() { Binary = EtcdBinary.Embedded });
        await using ToolProcess check = new EtcdCtl(server).Start("check", "perf");

        await check.EndAsync("the end of the check");

        Assert.Contains("Throughput", check.Output, StringComparison.Ordinal);
        Assert.Contains("Slowest request", check.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("error", check.Output, StringComparison.OrdinalIgnoreCase);
    }
}
