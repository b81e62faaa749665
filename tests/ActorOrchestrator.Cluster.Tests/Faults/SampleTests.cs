namespace ActorOrchestrator.Cluster.Tests.Faults;

/// <summary>Goal: samples/ClusterSingleton shows what its README says. Method: two of its processes.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class SampleTests : Scene
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_last_invoice_of_a_singleton_that_stops_is_refused_and_the_next_node_continues(bool isRealEtcd)
    {
        await using ServerProcess? real = isRealEtcd ? await ServerProcess.StartAsync() : null;
        string etcd = $"--etcd={real?.Endpoint.ToString() ?? Endpoint}";
        await using ToolProcess first = Start(etcd);
        await first.LineAsync(line => line.EndsWith("invoice 1 written", StringComparison.Ordinal), "an invoice");
        await using ToolProcess second = Start(etcd, "--Logging:Console:LogLevel:Akka=Information");

        // Akka hands nothing over to a manager that starts when the oldest node is exiting already.
        await second.LineAsync(line => line.Contains("[Start -> Younger]", StringComparison.Ordinal), "its manager");

        first.Signal(Signals.Terminate);

        await second.LineAsync(line => line.EndsWith("invoice 1 written", StringComparison.Ordinal), "its invoice");
        await first.LineAsync(line => line.EndsWith("the last invoice REFUSED", StringComparison.Ordinal), "a refusal");
    }

    [Fact]
    public async Task The_only_node_is_killed_and_its_successor_at_another_address_writes_after_the_member_ttl()
    {
        await using ToolProcess killed = Start($"--etcd={Endpoint}", "--POD_IP=127.0.0.2");
        await killed.LineAsync(line => line.EndsWith("invoice 1 written", StringComparison.Ordinal), "an invoice");
        await killed.KillAsync();
        KeyValue listed = Assert.Single(await KeysAsync("/akka/cluster/shop/node/127.0.0.2:"));
        Assert.Equal(60, (await Etcd.Lease.TimeToLiveAsync(listed.Lease)).GrantedTTL);
        await using ToolProcess next = Start($"--etcd={Endpoint}", "--POD_IP=127.0.0.3");
        await next.LineAsync(line => line.Contains("when their MemberTtl", StringComparison.Ordinal), "its reason");

        // As if the minute had passed.
        await Etcd.Lease.RevokeAsync(listed.Lease);

        await next.LineAsync(line => line.EndsWith("invoice 1 written", StringComparison.Ordinal), "its invoice");
    }

    private static ToolProcess Start(params string[] args)
    {
        string project = Path.GetFullPath("../../..", AppContext.BaseDirectory);
        string output = Path.GetRelativePath(project, AppContext.BaseDirectory);
        return ToolProcess.Start(
            Path.Combine(project, "../../samples/ClusterSingleton", output, "ClusterSingleton"),
            ["--port=0", .. args]);
    }
}
