namespace Shop;

internal sealed record Order(OrderStep Step, string Show, int[] Seats, long Cents = 0)
{
    public string Name { get; init; } = "";
}
