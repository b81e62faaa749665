namespace ActorOrchestrator.Etcd.Protocol.Tests;

/// <summary>Files beside the tests; <c>AO_REWRITE=1</c> writes them instead of comparing.</summary>
internal static class TestData
{
    private static readonly string Folder = Path.Combine(
        Checkout.Root, "tests", typeof(TestData).Assembly.GetName().Name!, "testdata");

    /// <summary>Compares lines with those of a file; those that begin with <c>#</c> are for readers.</summary>
    public static void Equal(string file, IEnumerable<string> actual)
    {
        string path = Path.Combine(Folder, file);
        string[] expected = File.Exists(path) ? File.ReadAllLines(path) : [];
        string[] comments = [.. expected.TakeWhile(IsComment)];
        string[] lines = [.. actual];
        if (TestRun.IsRewriting)
        {
            File.WriteAllText(path, string.Concat(comments.Concat(lines).Select(line => line + "\n")));
        }

        Assert.NotEmpty(lines);
        Assert.Equal(File.ReadAllLines(path).Skip(comments.Length), lines);
    }

    private static bool IsComment(string line) => line.StartsWith('#');
}
