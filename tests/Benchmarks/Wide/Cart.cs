using ActorOrchestrator;

namespace Benchmarks.Wide;

internal sealed record Cart(long Count, List<CartLine> Lines)
{
    public const string Kind = "carts";

    /// <summary>A cart whose JSON has about this size.</summary>
    public static Cart OfBytes(int bytes) =>
        new(0, [.. Enumerable.Range(0, bytes / 47).Select(i => new CartLine(1_000 + i, "an article", 123_456))]);
}

internal sealed record CartLine(int Id, string Name, long Cents);

internal sealed record Fill(int Bytes) : IEntityCommand<Cart>;

internal sealed record Add : IEntityCommand<Cart, long>;

internal sealed record AddLater : IEntityCommand<Cart, long>;

internal sealed record Peek : IEntityCommand<Cart, long>;

/// <summary>Counts in <see cref="Tally"/>, and fails while that is broken.</summary>
internal sealed record Ring : IEntityCommand<Cart>;

internal sealed record RingOther(string Id) : IEntityCommand<Cart>;

internal sealed record RingAfter(TimeSpan Delay) : IEntityCommand<Cart>;

internal sealed record RingMonthly : IEntityCommand<Cart>;

internal sealed class CartActor : EntityActor<Cart>
{
    public CartActor(Tally tally)
        : base(Cart.OfBytes(0))
    {
        On<Fill>(fill => State = Cart.OfBytes(fill.Bytes));
        On<Add, long>(_ => Count());
        On<AddLater, long>(async _ =>
        {
            await Task.Yield();
            return Count();
        });
        On<Peek, long>(_ => State.Count);
        On<Ring>(_ =>
        {
            tally.Add(1);
            State = tally.IsBroken ? throw new PermanentFailureException("It is broken.") : State;
        });
        On<RingOther>(other => To<Cart>(other.Id).Send(new Ring(), deadline: Time.GetUtcNow().AddHours(1)));
        On<RingAfter>(after => Remind("ring", new Ring(), Time.GetUtcNow() + after.Delay));
        On<RingMonthly>(monthly => Remind("ring", monthly, Time.GetUtcNow().AddMonths(1)));
    }

    private long Count()
    {
        State = State with { Count = State.Count + 1 };
        return State.Count;
    }
}

/// <summary>The next version of <see cref="Cart"/>.</summary>
internal sealed record Basket(long Count) : IVersioned
{
    public static IReadOnlyList<JsonUpgrade> Upgrades => [new(Version: 2, json => json.Remove("lines"))];
}

internal sealed class BasketActor() : EntityActor<Basket>(new Basket(0));

internal sealed class CountingProjection(Tally tally) : IProjection<Cart>
{
    public const string Name = "counts";

    public Task ApplyAsync(IReadOnlyList<EntityChange<Cart>> changes, CancellationToken cancel)
    {
        tally.Add(changes.Count);
        return Task.CompletedTask;
    }

    public Task SweepAsync(long revision, CancellationToken cancel) => Task.CompletedTask;
}
