using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: outside Development and tests, a store in memory must be asked for.
/// Method: a host in a process of its own, which no test runner has started.
/// </summary>
public sealed class StoreInMemoryTests
{
    [Theory]
    [InlineData("Production", nameof(EmbeddedEtcdExtensions.AddEmbeddedEtcd), "AO-SRV-7001")]
    [InlineData("Development", nameof(EmbeddedEtcdExtensions.AddEmbeddedEtcd), "started")]
    [InlineData("Production", nameof(EmbeddedEtcdExtensions.AddInMemoryEtcd), "started")]
    public async Task A_program_gets_a_store_in_memory_in_Development_or_by_asking_for_it(
        string environment, string method, string says)
    {
        await using ToolProcess program = Program.Start(nameof(StoreInMemory), environment, method);

        await program.EndAsync("the end of the program");

        Assert.Contains(says, program.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_test_gets_a_store_in_memory_in_any_environment() => Assert.Equal(
        "started", await StoreInMemory.TryAsync("Production", nameof(EmbeddedEtcdExtensions.AddEmbeddedEtcd)));
}
