using ActorOrchestrator;

namespace Cart_Service;

// One process runs it each night. A run that throws, or whose process dies, is repeated.
public sealed class CartReport(IEntities<CartState> carts, ILogger<CartReport> log) : IScheduledTask
{
    public async Task RunAsync(ScheduledRun run, CancellationToken cancel)
    {
        long count = 0;
        string? last = null;
        while (await carts.ListPageAsync(limit: 1_000, after: last, cancel) is [_, ..] page)
        {
            count += page.Length;
            last = page[^1];
        }

        log.LogInformation("Open carts: {Count}", count);
    }
}
