using System.Xml.Linq;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>The code of a document as a reader has it: a project with the packages that the document names.</summary>
/// <param name="Name">Of the project.</param>
/// <param name="Code">The whole program.</param>
/// <param name="Packages">The ids of its packages.</param>
internal sealed record Example(string Name, string Code, string[] Packages)
{
    /// <summary>The first program of the project's README, and the one that each package's README shows.</summary>
    public static Example[] All =>
    [
        .. Published.CodeOf("README.md").Take(1)
            .Select(code => new Example("Readme", code, Published.PackagesToAdd("README.md"))),
        .. from id in Published.Packages
           let readme = $"src/{id}/README.md"
           let blocks = Published.CodeOf(readme)
           where blocks.Length > 0
           select new Example($"{id}.Example", string.Concat(blocks), Published.PackagesToAdd(readme)),
    ];

    /// <summary>Writes a project into a folder.</summary>
    /// <param name="folder">A new one.</param>
    /// <param name="etcd">Where an etcd runs: documents assume one at its usual port.</param>
    public void WriteTo(string folder, string etcd)
    {
        Directory.CreateDirectory(folder);
        string code = Code.Replace("http://127.0.0.1:2379", etcd).Replace("https://127.0.0.1:2379", etcd);
        File.WriteAllText(Path.Combine(folder, "Program.cs"), code);
        new XElement("Project", new XAttribute("Sdk", "Microsoft.NET.Sdk"),
            new XElement("PropertyGroup",
                new XElement("TargetFramework", "net11.0"),
                new XElement("OutputType", "Exe"),
                new XElement("ImplicitUsings", "enable"),
                new XElement("Nullable", "enable"),
                new XElement("TreatWarningsAsErrors", "true"),
                new XElement("WarningsNotAsErrors", "NU1603")), // As here: a source may lack the oldest version.
            new XElement("ItemGroup", Packages.Select(id =>
                new XElement("PackageReference", new XAttribute("Include", id)))))
            .Save(Path.Combine(folder, Name + ".csproj"));
    }
}
