using ActorOrchestrator;

namespace Cart_Service;

// One process runs it each night. A run that throws, or whose process dies, is repeated.
public sealed class CartReport(IEntities<CartState> carts, ILogger<CartReport> log) : IScheduledTask
{
    public async Task RunAsync(ScheduledRun run, CancellationToken cancel)
    {
        int count = await carts.ReadAllAsync(cancel).CountAsync(cancel);
        log.LogInformation("Open carts: {Count}", count);
    }
}
