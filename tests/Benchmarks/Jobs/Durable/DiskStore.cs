using Benchmarks.Etcd;

namespace Benchmarks.Jobs.Durable;

internal enum StoreKind
{
    Embedded,
    Etcd,
}

/// <summary>A new store on the disk: a server process, or only a folder for the server inside a host.</summary>
internal sealed class DiskStore : IDisposable
{
    private readonly DirectoryInfo _folder;

    private DiskStore(DirectoryInfo folder, EtcdProcess? server) => (_folder, Server) = (folder, server);

    /// <summary>Null if the host has to run the server.</summary>
    public EtcdProcess? Server { get; }

    public string Folder => _folder.FullName;

    /// <summary>As one application has it: the embedded server is left to the application's host.</summary>
    public static async Task<DiskStore> ForOneHostAsync(StoreKind kind) =>
        kind is StoreKind.Embedded ? new DiskStore(NewFolder(), server: null) : await ForSeveralHostsAsync(kind);

    /// <summary>The embedded server runs as <c>ao etcd</c>.</summary>
    public static async Task<DiskStore> ForSeveralHostsAsync(StoreKind kind)
    {
        ImmutableArray<string> program = kind is StoreKind.Embedded
            ? [Path.Combine(AppContext.BaseDirectory, "ao"), "etcd"]
            : [Environment.GetEnvironmentVariable("AO_ETCD") ?? "etcd"];
        DirectoryInfo folder = NewFolder();
        return new DiskStore(folder, await EtcdProcess.StartAsync(program, folder));
    }

    /// <exception cref="InvalidOperationException">Temporary files are in memory, where fsync is free.</exception>
    public static DirectoryInfo NewFolder()
    {
        if (new DriveInfo(Path.GetTempPath()).DriveType is DriveType.Ram)
        {
            throw new InvalidOperationException(
                $"{Path.GetTempPath()} is in memory. Set TMPDIR to a folder on a disk.");
        }

        return Directory.CreateTempSubdirectory("bench-durable-");
    }

    public void Dispose()
    {
        if (Server is null)
        {
            _folder.Delete(recursive: true);
        }

        Server?.Dispose();
    }
}
