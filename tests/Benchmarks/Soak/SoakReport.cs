using System.Globalization;

namespace Benchmarks.Soak;

/// <summary>One line of a <see cref="SoakProgram"/>.</summary>
/// <param name="Started">How many importers have started in this process.</param>
/// <param name="Saves">Their acknowledged saves, those of earlier processes included.</param>
/// <param name="Cycles">How many jobs it has created, asked and removed.</param>
/// <param name="Series">How many metric series it has reported so far.</param>
internal sealed record SoakReport(long Started = 0, long Saves = 0, long Cycles = 0, long Series = 0)
{
    /// <returns>Null for any other line.</returns>
    public static SoakReport? Parse(string line) => line.Split(' ') is ["report", .. { Length: 4 } words]
        && words.Select(word => long.Parse(word, CultureInfo.InvariantCulture)).ToArray() is var numbers
            ? new SoakReport(numbers[0], numbers[1], numbers[2], numbers[3])
            : null;

    public override string ToString() => $"report {Started} {Saves} {Cycles} {Series}";
}
