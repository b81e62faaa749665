using System.Reflection;

namespace ActorOrchestrator.Packages.Tests;

/// <summary>All packages in a folder, packed once from a clone of the checkout whose origin is a local path.</summary>
/// <remarks>
/// Their version is a new one at each run, and they are unpacked into a folder of this run: neither a package of an
/// earlier run nor a published one can be taken for them. The libraries are those that the checkout has compiled.
/// </remarks>
public sealed class PackedFeed : IDisposable
{
    private readonly DirectoryInfo _root;
    private readonly Lazy<string> _ao;
    private readonly Dictionary<string, string> _published = new(StringComparer.Ordinal);

    public PackedFeed()
    {
        // Only a build of Release compiles the libraries as they are packed, and without the paths of this machine.
        var built = typeof(PackedFeed).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>();
        if (built?.Configuration is not "Release")
        {
            throw new MissingPrerequisiteException("The packages need a build of Release: run ./build.sh test --slow.");
        }

        _root = Directory.CreateTempSubdirectory("ao-packages-");
        Version = $"{Published.Version}-test.{_root.Name.Split('-')[^1]}x";
        Clone = Path.Combine(_root.FullName, "clone");
        Users = Directory.CreateDirectory(Path.Combine(_root.FullName, "users")).FullName;
        Packages = Directory.CreateDirectory(Path.Combine(_root.FullName, "packages")).FullName;
        CloneCheckout();
        CopyCompiledLibraries();
        _ao = new Lazy<string>(InstallAo);

        // The checkout was analyzed when it was built; that takes longer than to compile it.
        Output = new UserShell(Clone).Run("dotnet", "pack", "src/Packages.proj", "-c", "Release", "--nologo",
            "-o", Packages, $"-p:Version={Version}", "-p:RunAnalyzers=false", "-p:NoBuild=true");
        File.WriteAllText(Path.Combine(Users, "nuget.config"), $"""
            <configuration>
              <packageSources><add key="built" value="{Packages}" /></packageSources>
              <fallbackPackageFolders><add key="machine" value="{PackageRoot}" /></fallbackPackageFolders>
            </configuration>
            """);
        Published.VersionsWith(Version).Save(Path.Combine(Users, "Directory.Packages.props"));
    }

    /// <summary>The version of the packages.</summary>
    public string Version { get; }

    /// <summary>What packing them printed.</summary>
    public string Output { get; }

    /// <summary>Where they are.</summary>
    public string Packages { get; }

    /// <summary>What they were built from.</summary>
    public string Clone { get; }

    /// <summary>Projects below this folder find the packages.</summary>
    public string Users { get; }

    /// <summary>The program that <c>dotnet tool install</c> has put where no other installation sees it.</summary>
    public string Ao => _ao.Value;

    private static string PackageRoot => typeof(PackedFeed).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(metadata => metadata.Key is "NuGetPackageRoot").Value!;

    /// <summary>A terminal of a user, in a new folder.</summary>
    internal UserShell Open(string folder, params (string Name, string Value)[] environment) => new(
        Directory.CreateDirectory(Path.Combine(Users, folder)).FullName,
        [("NUGET_PACKAGES", Path.Combine(_root.FullName, "unpacked")), .. environment]);

    /// <summary>The folder of a self-contained <c>ao</c>, which is published at the first call for a runtime.</summary>
    internal string PublishAo(string runtime)
    {
        if (!_published.TryGetValue(runtime, out string? folder))
        {
            // This is ./build.sh publish without its slow steps: the libraries are built, and no test needs ReadyToRun.
            folder = Path.Combine(Clone, "artifacts", "publish", runtime);
            new UserShell(Clone).Run("dotnet", "publish", "src/ActorOrchestrator.Cli", "-c", "Release", "--nologo",
                "-r", runtime, "--self-contained", "-o", folder, $"-p:Version={Version}", "-p:RunAnalyzers=false",
                "-p:BuildProjectReferences=false", "-p:PublishReadyToRun=false");
            _published.Add(runtime, folder);
        }

        return folder;
    }

    public void Dispose() => _root.Delete(recursive: true);

    private string InstallAo()
    {
        Open("tool").Run("dotnet",
            "tool", "install", "ActorOrchestrator.Cli", "--version", Version, "--tool-path", "bin");
        return Path.Combine(Users, "tool", "bin", "ao");
    }

    // What is not committed yet is tested too: the clone gets the files as they are.
    private void CloneCheckout()
    {
        var here = new UserShell(Checkout.Root);
        here.Run("git", "clone", "--quiet", "--no-checkout", Checkout.Root, Clone);
        string files = here.Run("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard");
        foreach (string file in files.Split('\0', StringSplitOptions.RemoveEmptyEntries)
            .Where(file => File.Exists(Checkout.PathOf(file))))
        {
            CopyToClone(file);
        }
    }

    private void CopyCompiledLibraries()
    {
        IEnumerable<string> files =
            from library in Published.Packages
            where library is not "ActorOrchestrator.Cli"
            from output in (string[])["bin/Release", "obj/Release", "obj/page"]
            let folder = Checkout.PathOf($"src/{library}/{output}")
            where Directory.Exists(folder)
            from file in Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
            select Path.GetRelativePath(Checkout.Root, file);
        foreach (string file in files)
        {
            CopyToClone(file);
        }
    }

    private void CopyToClone(string file)
    {
        string copy = Path.Combine(Clone, file);
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        File.Copy(Checkout.PathOf(file), copy);
    }
}

/// <summary>The tests that share the packages.</summary>
[CollectionDefinition(Name)]
public sealed class PackedFeedTests : ICollectionFixture<PackedFeed>
{
    public const string Name = "Packed feed";
}
