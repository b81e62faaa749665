using ActorOrchestrator;
using Microsoft.EntityFrameworkCore;

namespace Shop;

internal sealed class OrderRows(ShopDb db) : IProjection<Order>
{
    public async Task ApplyAsync(IReadOnlyList<EntityChange<Order>> changes, CancellationToken cancel)
    {
        string[] ids = [.. changes.Select(change => change.Id)];
        Dictionary<string, OrderRow> rows = await db.Orders.Where(row => ids.Contains(row.Id))
            .ToDictionaryAsync(row => row.Id, StringComparer.Ordinal, cancel);
        foreach ((string id, Order? order, long revision) in changes)
        {
            OrderRow row = rows.GetValueOrDefault(id) ?? db.Add(new OrderRow { Id = id }).Entity;
            if (row.Revision < revision)
            {
                row.Revision = revision;
                row.Name = order?.Name;
                row.Step = order?.Step.ToString();
                row.Cents = order?.Cents ?? 0;
            }
        }

        await db.SaveChangesAsync(cancel);
    }

    public Task SweepAsync(long revision, CancellationToken cancel) =>
        db.Orders.Where(row => row.Revision < revision).ExecuteDeleteAsync(cancel);
}
