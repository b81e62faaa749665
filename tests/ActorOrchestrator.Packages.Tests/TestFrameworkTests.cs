using System.Xml.Linq;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>
/// Goal: a user's tests work with both versions of xunit, each with its own package of Akka's TestKit.
/// Method: the README's program and its test, outside the checkout, with the packages that the manual names.
/// </summary>
[Collection(PackedFeedTests.Name)]
public sealed class TestFrameworkTests(PackedFeed feed)
{
    private const string Settings =
        """
        <Project>
          <PropertyGroup>
            <TargetFramework>net11.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
          </PropertyGroup>
          <ItemGroup Condition="'$(MSBuildProjectName)' == 'Readme'">
            <InternalsVisibleTo Include="Xunit2;Xunit3" />
          </ItemGroup>
          <ItemGroup Condition="'$(MSBuildProjectName)' != 'Readme'">
            <ProjectReference Include="../Readme/Readme.csproj" />
            <PackageReference Include="ActorOrchestrator.Testing" />
            <Using Include="Xunit" />
          </ItemGroup>
        </Project>
        """;

    private const string Xunit2 =
        """
        <Project Sdk="Microsoft.NET.Sdk">
          <ItemGroup>
            <PackageReference Include="Akka.TestKit.Xunit2" />
            <PackageReference Include="Microsoft.NET.Test.Sdk" />
            <PackageReference Include="xunit" />
            <PackageReference Include="xunit.runner.visualstudio" />
          </ItemGroup>
        </Project>
        """;

    private const string Xunit3 =
        """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Akka.TestKit.Xunit" VersionOverride="$(AkkaVersion)" />
            <PackageReference Include="xunit.v3" VersionOverride="4.0.4" />
          </ItemGroup>
        </Project>
        """;

    private string Folder => Path.Combine(feed.Users, "frameworks");

    [Fact]
    public void The_test_of_the_README_passes_with_xunit_2_and_with_xunit_v3()
    {
        UserShell terminal = feed.Open("frameworks");
        string test = Published.CodeOf("README.md").Single(code => code.Contains("[Fact]", StringComparison.Ordinal));
        File.WriteAllText(Path.Combine(Folder, "Directory.Build.props"), Settings);
        Example.All.Single(example => example.Name is "Readme").WriteTo(Path.Combine(Folder, "Readme"), etcd: "unused");
        WriteProject("Xunit2", Xunit2, test);
        WriteProject("Xunit3", Xunit3, test.Replace("TestKit.Xunit2;", "TestKit.Xunit;", StringComparison.Ordinal));
        new XElement("Solution", Project("Readme"), Project("Xunit2"), Project("Xunit3"))
            .Save(Path.Combine(Folder, "Frameworks.slnx"));

        terminal.Run("dotnet", "build", "--nologo");

        Assert.Matches("Passed: +1,", terminal.Run("dotnet", "test", "Xunit2/bin/Debug/net11.0/Xunit2.dll"));
        Assert.Matches("Total: 1, Errors: 0, Failed: 0", terminal.Run("dotnet", "Xunit3/bin/Debug/net11.0/Xunit3.dll"));
    }

    private static XElement Project(string name) => new("Project", new XAttribute("Path", $"{name}/{name}.csproj"));

    private void WriteProject(string name, string project, string test)
    {
        string folder = Directory.CreateDirectory(Path.Combine(Folder, name)).FullName;
        File.WriteAllText(Path.Combine(folder, $"{name}.csproj"), project);
        File.WriteAllText(Path.Combine(folder, "AccountTests.cs"), test);
    }
}
