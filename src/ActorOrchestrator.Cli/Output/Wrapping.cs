using System.Text;

namespace ActorOrchestrator.Cli.Output;

/// <summary>Sentences as lines that fit a screen. Pure.</summary>
internal static class Wrapping
{
    /// <summary>A blank at which no line is broken.</summary>
    public const char Blank = '\u00a0';

    /// <summary>Breaks a text between its words.</summary>
    /// <param name="text">Nothing in it is obeyed by a terminal afterwards.</param>
    /// <param name="width">Of the lines; a word that is longer stays whole.</param>
    public static List<string> Lines(string text, int width)
    {
        var lines = new List<string>();
        var line = new StringBuilder();
        foreach (string word in UserText.Escape(text).Split(' '))
        {
            if (line.Length > 0 && line.Length + 1 + word.Length > width)
            {
                lines.Add(line.Replace(Blank, ' ').ToString());
                line.Clear();
            }

            line.Append(line.Length > 0 ? " " : "").Append(word);
        }

        lines.Add(line.Replace(Blank, ' ').ToString());
        return lines;
    }
}
