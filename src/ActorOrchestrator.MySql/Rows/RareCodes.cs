using System.Collections.Frozen;
using System.Globalization;

namespace ActorOrchestrator.MySql.Rows;

/// <summary>The characters that the servers know and the code pages of .NET lack or read otherwise.</summary>
/// <remarks>A line of <c>RareCodes.txt</c> has character sets, a code, and the characters of that and the following
/// codes; <c>E000-E05D</c> stands for all in between. They are what CONVERT gives, and a test compares them all.
/// </remarks>
internal static class RareCodes
{
    /// <returns>The characters by their bytes, read as one number.</returns>
    public static FrozenDictionary<int, char> Of(string set)
    {
        using var text = new StreamReader(typeof(RareCodes).Assembly.GetManifestResourceStream("RareCodes.txt")!);
        Dictionary<int, char> characters = [];
        while (text.ReadLine()?.Split(' ') is [var sets, var first, .. var runs])
        {
            int code = Number(first);
            foreach (string[] run in sets.Split(',').Contains(set) ? runs.Select(run => run.Split('-')) : [])
            {
                for (int character = Number(run[0]); character <= Number(run[^1]); character++)
                {
                    characters.Add(code++, (char)character);
                }
            }
        }

        return characters.ToFrozenDictionary();
    }

    private static int Number(string hex) => int.Parse(hex, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
