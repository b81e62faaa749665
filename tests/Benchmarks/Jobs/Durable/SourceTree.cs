namespace Benchmarks.Jobs.Durable;

/// <summary>The sources of the benchmarks, for the rows that compile a program.</summary>
internal static class SourceTree
{
    /// <param name="path">Relative to the project's folder.</param>
    public static string PathOf(string path)
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Benchmarks.csproj")))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException("This row has to run in a checkout.");
        }

        return Path.Combine(folder.FullName, path);
    }
}
