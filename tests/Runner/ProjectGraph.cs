namespace ActorOrchestrator.TestRunner;

/// <summary>What one project is built from, as MSBuild has evaluated it. Paths start at the root of the checkout, and
/// have forward slashes.</summary>
/// <param name="Folder">All files below it count as its own.</param>
/// <param name="References">The folders of the projects that it references.</param>
/// <param name="Files">What it compiles, embeds or copies, also from other folders.</param>
/// <param name="Reads">Files and folders that its tests read from the checkout.</param>
internal sealed record ProjectInputs(
    string Folder, ImmutableArray<string> References, ImmutableArray<string> Files, ImmutableArray<string> Reads)
{
    public string Name => Path.GetFileName(Folder);
}

/// <summary>Finds the projects that a change affects.</summary>
internal static class ProjectGraph
{
    /// <returns>The names of the projects. A file that no project is known to use affects all of them, because it may
    /// be a setting of the build.</returns>
    public static ImmutableHashSet<string> AffectedBy(
        IEnumerable<string> changed, ImmutableArray<ProjectInputs> projects)
    {
        HashSet<ProjectInputs> rebuilt = [], readers = [];
        foreach (string file in changed)
        {
            ProjectInputs[] builtFromFile = [.. projects.Where(project => IsBuiltFrom(project, file))];
            ProjectInputs[] readingFile = [.. projects.Where(project => project.Reads.Any(read => IsIn(file, read)))];
            if (builtFromFile.Length == 0 && readingFile.Length == 0)
            {
                return [.. projects.Select(project => project.Name)];
            }

            rebuilt.UnionWith(builtFromFile);
            readers.UnionWith(readingFile);
        }

        var pending = new Queue<ProjectInputs>(rebuilt);
        while (pending.TryDequeue(out ProjectInputs? referenced))
        {
            foreach (ProjectInputs project in projects.Where(project => project.References.Contains(referenced.Folder)))
            {
                if (rebuilt.Add(project))
                {
                    pending.Enqueue(project);
                }
            }
        }

        return [.. rebuilt.Union(readers).Select(project => project.Name)];
    }

    private static bool IsBuiltFrom(ProjectInputs project, string file) =>
        IsIn(file, project.Folder) || project.Files.Contains(file);

    private static bool IsIn(string file, string fileOrFolder) =>
        $"{file}/".StartsWith($"{fileOrFolder}/", StringComparison.Ordinal);
}
