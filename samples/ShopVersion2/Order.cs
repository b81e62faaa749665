using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using ActorOrchestrator;

namespace Shop;

internal sealed record Order(OrderStep Step, string Show, int[] Seats, long Cents = 0) : IVersioned
{
    // While an upgrade has a downgrade, orders are stored in the old shape, which version 1 can read.
    public static IReadOnlyList<JsonUpgrade> Upgrades => [new(Version: 2, SplitName, Downgrade: JoinName)];

    public string First { get; init; } = "";

    public string? Last { get; init; }

    [JsonIgnore]
    public string Name
    {
        get => Last is null ? First : $"{First} {Last}";
        init => (First, Last) = Split(value);
    }

    private static (string First, string? Last) Split(string name) =>
        name.Split(' ', 2) is [var first, var last] ? (first, last) : (name, null);

    private static void SplitName(JsonObject order)
    {
        (order["first"], order["last"]) = Split((string)order["name"]!);
        order.Remove("name");
    }

    private static void JoinName(JsonObject order)
    {
        order["name"] = order["last"] is null ? $"{order["first"]}" : $"{order["first"]} {order["last"]}";
        order.Remove("first");
        order.Remove("last");
    }
}
