using System.Diagnostics;
using System.Reflection;
using System.Reflection.PortableExecutable;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.TestRunner;

/// <summary>Compiles the product's assemblies ahead of time, as the package of <c>ao</c> has them.</summary>
/// <remarks>
/// The tests start hundreds of processes, which would spend most of their short lives in the JIT compiler. So the
/// copies in the tests' output folders are replaced by ReadyToRun images. An image is cached under the hash of the
/// assembly that it was made from, and replaces only a file with that hash, so stale code cannot be tested. The next
/// build copies the plain assemblies back.
/// </remarks>
/// <param name="cache">A folder that holds the images of the last run.</param>
internal sealed partial class ReadyToRun(string cache)
{
    private static readonly string Crossgen = Path.Combine(
        typeof(ReadyToRun).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Single(metadata => metadata.Key is "Crossgen2").Value!,
        "tools", "crossgen2");

    /// <exception cref="InvalidOperationException">The compiler failed; the message has its output.</exception>
    public async Task ApplyAsync(IEnumerable<string> folders)
    {
        Directory.CreateDirectory(cache);
        ILookup<string, string> copies = folders.SelectMany(Directory.GetFiles)
            .Where(file => Worthwhile.IsMatch(Path.GetFileName(file)) && !IsImage(file))
            .ToLookup(ImageOf, StringComparer.Ordinal);
        await Parallel.ForEachAsync(copies, async (same, _) =>
        {
            if (!File.Exists(same.Key))
            {
                await CompileAsync(same.First(), same.Key);
            }
        });

        // Only now: the compiler reads the neighbours of an assembly.
        foreach (IGrouping<string, string> same in copies)
        {
            foreach (string copy in same)
            {
                File.Delete(copy); // It may be a hard link to the original.
                File.Copy(same.Key, copy);
            }

            string versions = $"{Path.GetFileNameWithoutExtension(same.First())}-*";
            foreach (string old in Directory.GetFiles(cache, versions).Where(image => !copies.Contains(image)))
            {
                File.Delete(old);
            }
        }
    }

    public static bool IsImage(string assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly));
        return file.PEHeaders.CorHeader!.ManagedNativeHeaderDirectory.Size > 0;
    }

    private string ImageOf(string assembly) => Path.Combine(
        cache,
        $"{Path.GetFileNameWithoutExtension(assembly)}-{Environment.Version}-"
        + Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(assembly))));

    private static async Task CompileAsync(string assembly, string image)
    {
        string runtime = Path.TrimEndingDirectorySeparator(RuntimeEnvironment.GetRuntimeDirectory());
        string web = runtime.Replace("Microsoft.NETCore.App", "Microsoft.AspNetCore.App", StringComparison.Ordinal);
        string[] references = [runtime, web, Path.GetDirectoryName(assembly)!];

        // Under another name until it is whole: an interrupted run must not leave half an image in the cache.
        string partial = image + ".partial";
        var start = new ProcessStartInfo(
            Crossgen,
            [
                assembly, "-O", "-o", partial,
                .. references.Where(Directory.Exists).Select(folder => $"-r:{Path.Combine(folder, "*.dll")}"),
            ])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using Process process = Process.Start(start)!;
        string[] output =
            await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
        {
            throw new InvalidOperationException($"crossgen2 failed for {assembly}:\n{string.Concat(output)}");
        }

        File.Move(partial, image);
    }

    // The product, and the libraries that nearly every process runs. Not the tests: each is loaded once.
    [GeneratedRegex(
        @"^(ao|ActorOrchestrator(\.\w+)*(?<!\.Tests)|Akka(\.(Hosting|Remote|Cluster))?|Google\.Protobuf|MySqlConnector"
            + @"|System\.CommandLine|OpenTelemetry(\.Api)?|Grpc\.(Core\.Api|Net\.Client)|YamlDotNet"
            + @"|xunit\.(assert|core|execution\.dotnet))\.dll$",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Worthwhile { get; }
}
