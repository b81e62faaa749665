using Spectre.Console.Rendering;

namespace ActorOrchestrator.Cli.Output;

/// <summary>Text by the cells that it takes on a terminal: Chinese characters and emoji take two. Pure.</summary>
internal static class Cells
{
    private const string More = "…";

    /// <summary>How wide it is.</summary>
    public static int Width(string text) =>
        text.AsSpan().ContainsAnyExceptInRange(' ', '~') ? new Segment(text).CellCount() : text.Length;

    /// <summary>Fills it up with blanks; what is wider stays as it is.</summary>
    public static string Pad(string text, int width, bool isRight)
    {
        int length = text.Length + Math.Max(0, width - Width(text));
        return isRight ? text.PadLeft(length) : text.PadRight(length);
    }

    /// <summary>Cuts what is wider, and shows that.</summary>
    public static string Cut(string text, int width)
    {
        // A character has a cell at least, so what is long is cut before it is measured.
        if (text.Length <= width && Width(text) <= width)
        {
            return text;
        }

        int end = 0;
        for (int cells = 1; end < text.Length;)
        {
            int length = char.IsSurrogatePair(text, end) ? 2 : 1;
            cells += Width(text[end..(end + length)]);
            if (cells > width)
            {
                break;
            }

            end += length;
        }

        return text[..end] + More;
    }
}
