using ActorOrchestrator;
using Microsoft.EntityFrameworkCore;

namespace Shop;

// An outbox. After a crash between the two steps, the same run is retried, and its ids outlast its retries.
internal sealed class VoucherRelay(ShopDb db, IEntities<Wallet> wallets) : IScheduledTask
{
    public async Task RunAsync(ScheduledRun run, CancellationToken cancel)
    {
        IQueryable<Voucher> unsent = db.Vouchers.AsNoTracking().Where(row => !row.IsSent).OrderBy(row => row.Id);
        foreach (Voucher voucher in await unsent.Take(1_000).ToListAsync(cancel))
        {
            var deposit = new Deposit(voucher.Cents);
            await wallets[voucher.Wallet].EnqueueAsync(deposit, id: $"voucher-{voucher.Id}", cancel: cancel);
            await db.Vouchers.Where(row => row.Id == voucher.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.IsSent, true), cancel);
        }
    }
}
