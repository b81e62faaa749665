using System.ComponentModel.DataAnnotations;
using Microsoft.EntityFrameworkCore;

namespace Shop;

internal sealed class ShopDb(DbContextOptions<ShopDb> options) : DbContext(options)
{
    public DbSet<OrderRow> Orders => Set<OrderRow>();

    public DbSet<Voucher> Vouchers => Set<Voucher>();

    public DbSet<CardCharge> Charges => Set<CardCharge>();
}

/// <summary>The row of a deleted order stays without its data, so that a late write cannot bring it back.</summary>
internal sealed class OrderRow
{
    public required string Id { get; init; }

    [ConcurrencyCheck]
    public long Revision { get; set; }

    public string? Name { get; set; }

    public string? Step { get; set; }

    public long Cents { get; set; }
}

internal sealed record Voucher(string Id, string Wallet, long Cents, bool IsSent = false);

/// <summary>The books of the <see cref="FlakyProvider"/>.</summary>
internal sealed record CardCharge(string Id, long Cents);
