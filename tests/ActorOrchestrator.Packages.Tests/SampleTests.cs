using System.Xml.Linq;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: samples/Cron and its tests work in a solution of a user.
/// Method: their files are copied out of the checkout, and references to projects of src become packages.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class SampleTests(PackedFeed feed)
{
    private const string Settings =
        """
        <Project>
          <PropertyGroup>
            <TargetFramework>net11.0</TargetFramework>
            <Nullable>enable</Nullable>
            <ImplicitUsings>enable</ImplicitUsings>
          </PropertyGroup>
          <ItemGroup>
            <InternalsVisibleTo Include="Cron.Tests" />
          </ItemGroup>
          <ItemGroup Condition="$(MSBuildProjectName.EndsWith('.Tests'))">
            <PackageReference Include="Akka.TestKit.Xunit2" />
            <PackageReference Include="Microsoft.NET.Test.Sdk" />
            <PackageReference Include="xunit" />
            <PackageReference Include="xunit.runner.visualstudio" />
            <Using Include="Xunit" />
          </ItemGroup>
        </Project>
        """;

    [Fact]
    public void The_cron_service_passes_its_tests_outside_of_the_checkout()
    {
        UserShell terminal = feed.Open("cron");
        string folder = Path.Combine(feed.Users, "cron");
        File.WriteAllText(Path.Combine(folder, "Directory.Build.props"), Settings);
        Copy("samples/Cron", Path.Combine(folder, "samples", "Cron"));
        Copy("tests/Cron.Tests", Path.Combine(folder, "tests", "Cron.Tests"));

        string output = terminal.Run("dotnet", "test", "tests/Cron.Tests");

        Assert.Matches("Failed: +0, Passed: +[1-9]", output);
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (string source in Directory.GetFiles(Checkout.PathOf(from), "*.cs"))
        {
            File.Copy(source, Path.Combine(to, Path.GetFileName(source)));
        }

        string path = Assert.Single(Directory.GetFiles(Checkout.PathOf(from), "*.csproj"));
        var project = XDocument.Load(path);
        foreach (XElement reference in project.Descendants("ProjectReference").ToArray())
        {
            string other = (string)reference.Attribute("Include")!;
            if (other.Contains("/src/", StringComparison.Ordinal))
            {
                reference.ReplaceWith(new XElement("PackageReference",
                    new XAttribute("Include", Path.GetFileNameWithoutExtension(other))));
            }
        }

        project.Save(Path.Combine(to, Path.GetFileName(path)));
    }
}
