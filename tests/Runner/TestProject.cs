using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Xml.Linq;

namespace ActorOrchestrator.TestRunner;

/// <summary>What a test project says about itself in its project file.</summary>
/// <param name="Name">Of its folder, its project file and its assembly.</param>
/// <param name="Needs">Programs, such as <c>&lt;NeedsEtcd&gt;true&lt;/NeedsEtcd&gt;</c>.</param>
/// <param name="IsSlow"><c>SlowTests</c>: none of it is in the default tests.</param>
/// <param name="OnlyComputes"><c>OnlyComputes</c>: no test has a real deadline, so it runs in the background.</param>
internal sealed record TestProject(
    string Name, ImmutableArray<Need> Needs, bool IsSlow = false, bool OnlyComputes = false)
{
    public string Assembly => Path.Combine(OutputOf(Path.Combine("tests", Name)), $"{Name}.dll");

    public bool IsOfLibrary { get; init; }

    /// <summary><c>StartsFirst</c>: its slow tests take five minutes or more.</summary>
    public bool StartsFirst { get; init; }

    /// <summary>Whether its classes without a tier do.</summary>
    public bool NeedsServer => Needs.Any(need => !need.IsSlow);

    public static string OutputOf(string projectFolder) => Path.Combine(projectFolder, "bin", "Release", "net11.0");

    public static ImmutableArray<TestProject> FindAll() =>
    [
        .. from folder in Directory.GetDirectories("tests", "*.Tests").Order(StringComparer.Ordinal)
           from file in Directory.GetFiles(folder, "*.csproj")
           let project = Parse(Path.GetFileNameWithoutExtension(file), XDocument.Load(file))
           // The longest first, or one core would finish them alone. Those that need many programs are long too.
           orderby project.StartsFirst descending, project.Needs.Length descending
           select project with { IsOfLibrary = IsInLibraryFilter(project.Name) },
    ];

    public static TestProject Parse(string name, XDocument file)
    {
        bool Says(string property) => file.Descendants(property).Any(value => (bool)value);
        return new(name, [.. Need.All.Where(need => Says(need.Property))], Says("SlowTests"), Says("OnlyComputes"))
        {
            StartsFirst = Says("StartsFirst"),
        };
    }

    /// <summary>The values of the trait <c>Tier</c> in a built assembly. Asking <c>dotnet test</c> takes seconds.
    /// </summary>
    public static ImmutableHashSet<string> TiersIn(string assembly)
    {
        using var image = new PEReader(File.OpenRead(assembly));
        MetadataReader metadata = image.GetMetadataReader();
        ImmutableHashSet<string> tiers = [];
        foreach (CustomAttribute attribute in metadata.CustomAttributes.Select(metadata.GetCustomAttribute))
        {
            if (attribute.Constructor.Kind is HandleKind.MemberReference
                && metadata.GetMemberReference((MemberReferenceHandle)attribute.Constructor).Parent is
                { Kind: HandleKind.TypeReference } type
                && metadata.GetString(metadata.GetTypeReference((TypeReferenceHandle)type).Name) is "TraitAttribute")
            {
                BlobReader arguments = metadata.GetBlobReader(attribute.Value);
                arguments.ReadUInt16(); // The prolog of every attribute.
                if (arguments.ReadSerializedString() is "Tier" && arguments.ReadSerializedString() is { } tier)
                {
                    tiers = tiers.Add(tier);
                }
            }
        }

        return tiers;
    }

    private static bool IsInLibraryFilter(string name) =>
        File.ReadAllText("ActorOrchestrator.Library.slnf").Contains($"\\{name}.csproj", StringComparison.Ordinal);
}
