using ActorOrchestrator;

namespace Shop;

internal static class ShopSetup
{
    public static OrchestratorOptions AddShop(this OrchestratorOptions o) => o
        .AddEntities<WalletActor, Wallet>("wallets")
        .AddEntities<CartActor, Cart>("carts")
        .AddEntities<ShowActor, Show>("shows")
        .AddEntities<OrderActor, Order>("orders")
        .AddEntities<PaymentActor, Payment>("payments", payments => payments.DeliveryTimeout = TimeSpan.FromSeconds(20))
        .AddProjection<OrderRows, Order>("order-rows")
        .AddSchedule<VoucherRelay>("vouchers", "*/5 * * * * *");
}
