namespace ActorOrchestrator.TestSupport;

/// <summary>Files of the checkout that the tests were built from.</summary>
public static class Checkout
{
    public static string Root { get; } = FindRoot();

    public static string PathOf(string file) => Path.Combine(Root, file);

    public static string Read(string file) => File.ReadAllText(PathOf(file));

    /// <summary>Compares a file with what it is printed from; <c>AO_REWRITE=1</c> writes it.</summary>
    public static void Is(string file, string printed)
    {
        string path = PathOf(file);
        if (TestRun.IsRewriting)
        {
            File.WriteAllText(path, printed);
        }

        Assert.True(File.Exists(path), $"{file} is missing; AO_REWRITE=1 writes it.");
        Assert.Equal(File.ReadAllText(path), printed);
    }

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "ActorOrchestrator.sln")))
        {
            folder = folder.Parent ?? throw new DirectoryNotFoundException("No ActorOrchestrator.sln above the tests.");
        }

        return folder.FullName;
    }
}
