namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Finds the file that a path leads to, so that a rule about paths cannot be evaded by another spelling.
/// </summary>
internal static class RealPath
{
    /// <summary>As in Linux.</summary>
    private const int MaxLinks = 40;

    private static readonly char[] Separators = [Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar];

    /// <summary>The full path without symbolic links and <c>..</c>. The file need not exist.</summary>
    /// <exception cref="IOException">The links form a loop.</exception>
    public static string Of(string path)
    {
        // Windows removes .. before it follows links, and the other systems afterwards.
        string full = OperatingSystem.IsWindows()
            ? Path.GetFullPath(path)
            : Path.Combine(Environment.CurrentDirectory, path);
        Stack<string> remaining = [];
        string real = Enter(full, "", remaining);
        int links = 0;
        while (remaining.TryPop(out string? name))
        {
            string next = Path.GetFullPath(Path.Join(real, name));
            if (new FileInfo(next).LinkTarget is not { } target)
            {
                real = next;
            }
            else if (++links <= MaxLinks)
            {
                real = Enter(target, real, remaining);
            }
            else
            {
                throw new IOException($"{path} has too many levels of symbolic links.");
            }
        }

        return real;
    }

    /// <summary>Whether a real path is another one, or is below it. Pure.</summary>
    public static bool IsWithin(string path, string folder) => WithSeparator(path).StartsWith(
        WithSeparator(folder),
        OperatingSystem.IsWindows() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal);

    private static string WithSeparator(string path) =>
        Path.EndsInDirectorySeparator(path) ? path : path + Path.DirectorySeparatorChar;

    /// <returns>The folder in which the path begins.</returns>
    private static string Enter(string path, string current, Stack<string> remaining)
    {
        string root = Path.GetPathRoot(path) ?? "";
        string[] names = path[root.Length..].Split(Separators, StringSplitOptions.RemoveEmptyEntries);
        foreach (string name in Enumerable.Reverse(names))
        {
            remaining.Push(name);
        }

        return root is "" ? current : root;
    }
}
