using System.Globalization;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.TestRunner;

/// <summary>Sets the priority of a whole tree of processes, and measures its processor time.</summary>
/// <remarks>On Unix, <c>Process</c> reports the time of one process only, and sets the priority of one thread.
/// </remarks>
internal static partial class UnixLauncher
{
    /// <summary>The words that precede a command. Windows gets none.</summary>
    /// <param name="timesFile">Gets the output of the shell's <c>times</c> when the command has ended.</param>
    public static string[] Of(string timesFile, bool isLowPriority)
    {
        if (OperatingSystem.IsWindows())
        {
            return [];
        }

        string[] nice = isLowPriority ? ["nice", "-n", "19"] : [];
        return ["sh", "-c", """ "$@"; code=$?; times >"$0"; exit $code """, timesFile, .. nice];
    }

    /// <summary>The sum of the user and system times in the output of <c>times</c>, such as <c>1m2.5s</c>.</summary>
    public static TimeSpan ProcessorTimeIn(string times) => TimeSpan.FromSeconds(
        Time.Matches(times).Sum(time => (60 * Number(time.Groups["minutes"])) + Number(time.Groups["seconds"])));

    private static double Number(Group digits) => double.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"(?<minutes>\d+)m(?<seconds>\d+(\.\d+)?)", RegexOptions.ExplicitCapture)]
    private static partial Regex Time { get; }
}
