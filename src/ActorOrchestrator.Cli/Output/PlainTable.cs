namespace ActorOrchestrator.Cli.Output;

/// <summary>Rows as lines for files and pipes, and for what comes row by row: nothing is wrapped. Pure.</summary>
internal static class PlainTable
{
    private const string Gap = "  ";

    // One value of a megabyte must not make every other row as long.
    private const int PaddedMost = 256;

    /// <summary>Makes the columns wide enough for another row.</summary>
    /// <param name="screen">On a terminal no column takes more than half of it.</param>
    public static void Widen(int[] widths, string[] row, Screen screen)
    {
        int most = screen.Width is { } terminal ? Math.Max(1, terminal / 2) : PaddedMost;
        for (int column = 0; column < widths.Length; column++)
        {
            int width = Cells.Width(row[column]);
            if (width > widths[column] && width <= most)
            {
                widths[column] = width;
            }
        }
    }

    /// <summary>A line of a table.</summary>
    /// <param name="cells">Their texts; what is wider than its column pushes the others to the right.</param>
    /// <param name="widths">Of the columns.</param>
    /// <param name="right">Which columns stand on the right.</param>
    public static string Line(IReadOnlyList<string> cells, IReadOnlyList<int> widths, Func<int, bool> right) =>
        string.Join(Gap, widths.Select((width, i) => Cells.Pad(cells[i], width, right(i)))).TrimEnd();
}
