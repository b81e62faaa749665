namespace ActorOrchestrator.TestSupport;

/// <summary>Builds programs against an earlier release, which it takes from the Git history.</summary>
/// <remarks>All programs of a release share one folder in the user's cache, so each of its projects is compiled once.
/// </remarks>
public sealed class ReleasedProgram
{
    private const string Project =
        """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <UsesAkka>true</UsesAkka>
          </PropertyGroup>
          <ItemGroup>
            <ProjectReference Include="../../src/ActorOrchestrator/ActorOrchestrator.csproj" />
            <PackageReference Include="Microsoft.Extensions.Hosting" />
          </ItemGroup>
        </Project>
        """;

    private static readonly TimeSpan LockRetryInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LockTimeout = TimeSpan.FromMinutes(10);

    private readonly string _commit;
    private readonly string _folder;

    private ReleasedProgram(string version, string commit)
    {
        string home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        Version = version;
        _commit = commit;
        _folder = Path.Combine(home, ".cache", "actororchestrator", $"release-{commit}");
    }

    /// <summary>The only release that may run beside this one.</summary>
    public static ReleasedProgram Last { get; } = new("0.6.0", "84333310");

    public string Version { get; }

    /// <summary>The first call compiles the release's core library, which takes up to a minute.</summary>
    /// <param name="program">A class with a static method <c>RunAsync(string[])</c>.</param>
    /// <param name="sources">The paths of its file, and of the files that it needs.</param>
    /// <returns>The assembly to start with <c>dotnet</c>.</returns>
    /// <exception cref="MissingPrerequisiteException">The clone lacks the release.</exception>
    /// <exception cref="InvalidOperationException">The build has failed.</exception>
    public async Task<string> BuildAsync(Type program, string[] sources)
    {
        Dictionary<string, string> files =
            sources.ToDictionary(source => Path.GetFileName(source), File.ReadAllText, StringComparer.Ordinal);
        files.Add($"{program.Name}.csproj", Project);
        files.Add("Program.cs", $"await {program.FullName}.RunAsync(args);");

        await using FileStream buildLock = await LockAsync();
        await UnpackAsync(Path.GetDirectoryName(sources[0])!);
        string folder = Path.Combine(_folder, "programs", program.Name);

        // An unchanged program is not built again, because a parallel run may be executing it.
        string stamp = Path.Combine(folder, "built-from.txt");
        string inputs = string.Concat(files.Values);
        if (File.Exists(stamp) && inputs.Equals(await File.ReadAllTextAsync(stamp), StringComparison.Ordinal))
        {
            return BuildTools.AssemblyOf(folder);
        }

        Directory.CreateDirectory(folder).Delete(recursive: true);
        Directory.CreateDirectory(folder);
        foreach ((string name, string text) in files)
        {
            await File.WriteAllTextAsync(Path.Combine(folder, name), text);
        }

        string assembly = await BuildTools.BuildAsync(folder);
        await File.WriteAllTextAsync(stamp, inputs);
        return assembly;
    }

    /// <summary>The release's <c>ao</c>. Only the first call compiles it.</summary>
    /// <param name="inCheckout">Any folder of the clone.</param>
    /// <returns>The assembly to start with <c>dotnet</c>.</returns>
    public async Task<string> BuildToolAsync(string inCheckout)
    {
        await using FileStream buildLock = await LockAsync();
        await UnpackAsync(inCheckout);
        string project = Path.Combine(_folder, "src", "ActorOrchestrator.Cli");
        string tool = Path.Combine(project, "bin", "Release", BuildTools.Framework, "ao.dll");
        if (!File.Exists(tool))
        {
            await BuildTools.BuildAsync(project);
        }

        return tool;
    }

    private static async Task SimplifyBuildAsync(string sources)
    {
        // The machine need not have the release's own SDK and runtime, and a newer SDK has new warnings.
        File.Delete(Path.Combine(sources, "global.json"));
        await File.WriteAllTextAsync(
            Path.Combine(sources, "Directory.Build.rsp"),
            "-p:RollForward=Major -p:TreatWarningsAsErrors=false -p:GenerateDocumentationFile=false");

        // No test opens the web page of an earlier release, and building it would install its npm packages.
        foreach (string targets in Directory.GetFiles(sources, "Page.targets", SearchOption.AllDirectories))
        {
            await File.WriteAllTextAsync(targets, "<Project />");
        }
    }

    // All test runs of a user share the release's folder, and --repeat starts two runs at once.
    private async Task<FileStream> LockAsync()
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_folder)!);
        for (TimeSpan waited = TimeSpan.Zero; ; waited += LockRetryInterval)
        {
            try
            {
                return File.Open($"{_folder}.lock", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
            }
            catch (IOException) when (waited < LockTimeout)
            {
                await Task.Delay(LockRetryInterval, TimeProvider.System);
            }
        }
    }

    private async Task UnpackAsync(string inCheckout)
    {
        if (Directory.Exists(_folder))
        {
            return;
        }

        // Under another name until it is complete, so that an interrupted run leaves no half of a release.
        string partial = Directory.CreateDirectory($"{_folder}.{Environment.ProcessId}").FullName;
        string archive = Path.Combine(partial, "sources.tar");
        try
        {
            string root = (await BuildTools.RunAsync(inCheckout, "git", "rev-parse", "--show-toplevel")).Trim();
            await BuildTools.RunAsync(root, "git", "archive", "--output", archive, _commit);
        }
        catch (InvalidOperationException failure)
        {
            Directory.Delete(partial, recursive: true);
            throw new MissingPrerequisiteException(
                $"Release {Version} is built from the Git history. Use a full clone, or run git fetch --unshallow. "
                + failure.Message);
        }

        await BuildTools.RunAsync(partial, "tar", "-xf", archive);
        File.Delete(archive);
        await SimplifyBuildAsync(partial);
        Directory.Move(partial, _folder);
    }
}
