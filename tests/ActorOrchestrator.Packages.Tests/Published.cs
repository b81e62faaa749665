using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>What the checkout that these tests were built from says to users.</summary>
internal static partial class Published
{
    /// <summary>The version of all packages.</summary>
    public static string Version => Property("Directory.Build.props", "Version");

    /// <summary>The ids of all packages.</summary>
    public static string[] Packages =>
    [
        .. from project in Directory.GetFiles(Checkout.PathOf("src"), "*.csproj", SearchOption.AllDirectories)
           where XDocument.Load(project).Descendants("IsPackable").Any(packable => (bool)packable)
           orderby project
           select Path.GetFileNameWithoutExtension(project),
    ];

    /// <summary>The versions that the checkout is built with, of its own packages too.</summary>
    public static XDocument VersionsWith(string ownVersion)
    {
        var versions = XDocument.Parse(Checkout.Read("Directory.Packages.props"));
        versions.Descendants("GlobalPackageReference").Remove();
        versions.Root!.Add(new XElement("ItemGroup", Packages.Select(id => VersionOf(id, ownVersion))));
        return versions;

        static XElement VersionOf(string id, string version) =>
            new("PackageVersion", new XAttribute("Include", id), new XAttribute("Version", version));
    }

    /// <summary>The C# of a document, block by block.</summary>
    public static string[] CodeOf(string document) =>
        [.. Code.Matches(Checkout.Read(document)).Select(match => match.Groups["code"].Value)];

    /// <summary>The packages that a document tells its readers to add.</summary>
    public static string[] PackagesToAdd(string document) =>
        [.. Adding.Matches(Checkout.Read(document)).Select(match => match.Groups["id"].Value).Distinct()];

    private static string Property(string file, string name) =>
        XDocument.Parse(Checkout.Read(file)).Descendants(name).Single().Value;

    [GeneratedRegex("^```csharp\n(?<code>.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Code { get; }

    [GeneratedRegex(@"dotnet add package (?<id>[\w.]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex Adding { get; }
}
