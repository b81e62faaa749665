using System.Diagnostics;

namespace ActorOrchestrator.TestRunner;

/// <summary>Asks Git what has changed, and reads the inputs that the last build has recorded for each project.
/// </summary>
internal static class Changes
{
    /// <summary>The names of the projects that the commits and uncommitted changes after a commit affect.</summary>
    /// <exception cref="FormatException">Git does not know the commit.</exception>
    public static async Task<ImmutableHashSet<string>> AffectedSinceAsync(string commit)
    {
        string[] changed =
        [
            .. await GitAsync("diff", "-z", "--name-only", "--no-renames", "--merge-base", commit, "--"),
            .. await GitAsync("ls-files", "-z", "--others", "--exclude-standard"),
        ];
        ImmutableArray<ProjectInputs> projects =
        [
            .. from parent in (string[])["src", "samples", "tests"]
               from folder in Directory.GetDirectories(parent)
               where Directory.EnumerateFiles(folder, "*.csproj").Any()
               select InputsOf(folder),
        ];
        return ProjectGraph.AffectedBy(changed, projects);
    }

    // The target RecordInputs in Directory.Build.targets writes lines such as "reference=/path". A project that was
    // not built, as with --library, has no such file, and none of the selected tests depends on it.
    private static ProjectInputs InputsOf(string folder)
    {
        string file = Path.Combine(folder, "obj", "inputs.txt");
        string[] lines = File.Exists(file) ? File.ReadAllLines(file) : [];
        ILookup<string, string> paths = lines.Select(line => line.Split('=', 2))
            .ToLookup(line => line[0], line => Relative(line[1]), StringComparer.Ordinal);
        return new ProjectInputs(Relative(folder), [.. paths["reference"]], [.. paths["file"]], [.. paths["read"]]);
    }

    private static string Relative(string path) => Path.GetRelativePath(".", path).Replace('\\', '/').TrimEnd('/');

    private static async Task<string[]> GitAsync(params string[] arguments)
    {
        ProcessTextOutput git = await Process.RunAndCaptureTextAsync("git", arguments);
        if (git.ExitStatus.ExitCode != 0)
        {
            throw new FormatException($"git {arguments[0]} failed: {git.StandardError.Trim()}");
        }

        return git.StandardOutput.Split('\0', StringSplitOptions.RemoveEmptyEntries);
    }
}
