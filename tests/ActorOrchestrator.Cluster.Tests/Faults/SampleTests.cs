namespace ActorOrchestrator.Cluster.Tests.Faults;

/// <summary>Goal: samples/ClusterSingleton shows what its README says. Method: two of its processes.</summary>
public sealed class SampleTests : Scene
{
    [Fact]
    public async Task The_last_invoice_of_a_singleton_that_stops_is_refused_and_the_next_node_continues()
    {
        await using ToolProcess first = Start();
        await first.LineAsync(line => line.EndsWith("invoice 1 written", StringComparison.Ordinal), "an invoice");
        await using ToolProcess second = Start();
        await second.LineAsync(line => line.Contains("Joined the cluster", StringComparison.Ordinal), "a join");

        first.Signal(Signals.Terminate);

        await second.LineAsync(line => line.EndsWith("invoice 1 written", StringComparison.Ordinal), "its invoice");
        await first.LineAsync(line => line.EndsWith("the last invoice REFUSED", StringComparison.Ordinal), "a refusal");
    }

    private ToolProcess Start()
    {
        string project = Path.GetFullPath("../../..", AppContext.BaseDirectory);
        string output = Path.GetRelativePath(project, AppContext.BaseDirectory);
        return ToolProcess.Start(
            Path.Combine(project, "../../samples/ClusterSingleton", output, "ClusterSingleton"),
            ["--port=0", $"--etcd={Endpoint}"]);
    }
}
