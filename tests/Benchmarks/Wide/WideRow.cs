namespace Benchmarks.Wide;

/// <summary>What one item costs at a small input, and at one that is at least ten times as large.</summary>
/// <param name="Floor">What an item of the large input costs the peer or the floor.</param>
internal sealed record WideRow(string What, string Unit, double Small, double Large, double Floor, string FloorIs)
{
    public static string Heading => $"{"",-56}{"small",10}{"large",10} {"unit",-8}{"growth",7}{"ratio",7}  to";

    /// <summary>The larger of its growth and its ratio to the floor.</summary>
    public double Gap => Math.Max(Large / Small, Large / Floor);

    /// <summary>Measures at both sizes, after a run that only compiles the code.</summary>
    /// <param name="measure">Gives the same costs in the same order for each size.</param>
    public static async Task<IReadOnlyList<WideRow>> CompareAsync(
        int small, int large, Func<int, IAsyncEnumerable<ItemCost>> measure)
    {
        await foreach (ItemCost cost in measure(large))
        {
            await Console.Error.WriteLineAsync($"Measuring {cost.What}.");
        }

        List<ItemCost> few = await measure(small).ToListAsync();
        List<ItemCost> many = await measure(large).ToListAsync();
        return
        [
            .. few.Zip(many, (first, second) =>
                new WideRow(second.What, second.Unit, first.Value, second.Value, second.Floor, second.FloorIs)),
        ];
    }

    public override string ToString() =>
        $"{What,-56}{Small,10:#,0.##}{Large,10:#,0.##} {Unit,-8}{Large / Small,7:N1}{Large / Floor,7:N1}  {FloorIs}";
}

/// <summary>What one item costs at one size, beside a peer or a floor.</summary>
internal sealed record ItemCost(string What, string Unit, double Value, double Floor, string FloorIs);
