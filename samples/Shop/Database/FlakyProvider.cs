using System.Security.Cryptography;
using ActorOrchestrator;
using Microsoft.EntityFrameworkCore;

namespace Shop;

/// <summary>Stands for another company's service. It declines more than four seats, and loses a quarter of its answers
/// after it has charged the card.</summary>
internal sealed class FlakyProvider(IDbContextFactory<ShopDb> databases) : IPaymentProvider
{
    public async Task ChargeAsync(string order, long cents, CancellationToken cancel)
    {
        if (cents > 4 * Show.CentsPerSeat)
        {
            throw new PermanentFailureException("The card is declined.");
        }

        await using ShopDb db = await databases.CreateDbContextAsync(cancel);
        await db.Database.ExecuteSqlAsync(
            $"""INSERT INTO "Charges" ("Id", "Cents") VALUES ({order}, {cents}) ON CONFLICT DO NOTHING""", cancel);
        if (RandomNumberGenerator.GetInt32(4) == 0)
        {
            throw new TimeoutException("The payment provider has not answered.");
        }
    }

    public async Task RefundAsync(string order, CancellationToken cancel)
    {
        await using ShopDb db = await databases.CreateDbContextAsync(cancel);
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO "Charges" ("Id", "Cents") VALUES ({order}, 0) ON CONFLICT ("Id") DO UPDATE SET "Cents" = 0
            """,
            cancel);
    }
}
