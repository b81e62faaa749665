using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests;

/// <summary>
/// Goal: imports are in the order that <c>./build.sh format --fix</c> gives them.
/// Method: the text of each file, since <c>dotnet format</c> needs a minute to load the projects.
/// </summary>
public sealed partial class ImportTests
{
    [GeneratedRegex(@"^using (?<name>[\w.]+);$", RegexOptions.Multiline)]
    private static partial Regex Import { get; }

    [Fact]
    public void Imports_are_sorted_with_those_of_the_system_first()
    {
        string[] files = [.. Repository.Files.Where(path => path.EndsWith(".cs", StringComparison.Ordinal))];

        Assert.NotEmpty(files);
        Verdict.Holds(files.Where(path => !IsSorted(Repository.Read(path)))
            .Select(path => $"{path}: its imports are not sorted. Run ./build.sh format --fix."));
    }

    [Theory]
    [InlineData("using System.IO;\nusing Akka;\nusing Akka.Actor;\nusing AkkaX;\n", true)]
    [InlineData("using Akka;\nusing System.IO;\n", false)]
    [InlineData("using Xunit;\nusing Akka;\n", false)]
    public void The_order_is_checked(string text, bool isSorted) => Assert.Equal(isSorted, IsSorted(text));

    private static bool IsSorted(string text)
    {
        string[] names = [.. Import.Matches(text).Select(match => match.Groups["name"].Value)];
        return names.SequenceEqual(
            names.OrderBy(name => name.Split('.')[0] is not "System")
                .ThenBy(name => name, StringComparer.OrdinalIgnoreCase),
            StringComparer.Ordinal);
    }
}
