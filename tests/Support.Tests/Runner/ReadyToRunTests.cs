using System.Reflection;
using ActorOrchestrator.TestRunner;

namespace ActorOrchestrator.TestSupport.Tests.Runner;

/// <summary>Goal: tests run the code that was built last, whatever the cache holds.</summary>
public sealed class ReadyToRunTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("ao-ready-").FullName;

    [Fact]
    public async Task An_assembly_that_has_changed_is_compiled_again_and_its_old_image_is_dropped()
    {
        string cache = Path.Combine(_root, "cache"), folder = Directory.CreateDirectory($"{_root}/bin").FullName;
        string assembly = Path.Combine(folder, "ActorOrchestrator.Raft.dll");
        var compiler = new ReadyToRun(cache);

        // Two small assemblies stand for two versions of one.
        foreach (Type version in (Type[])[typeof(Xunit.Abstractions.ITest), typeof(ReadyToRun)])
        {
            File.Copy(version.Assembly.Location, assembly, overwrite: true);

            await compiler.ApplyAsync([folder]);

            Assert.True(ReadyToRun.IsImage(assembly));
            Assert.Equal(version.Assembly.GetName().Name, AssemblyName.GetAssemblyName(assembly).Name);
            Assert.Single(Directory.GetFiles(cache));
        }
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);
}
