using System.Security.Cryptography;

namespace ActorOrchestrator.TestRunner;

/// <summary>A temporary folder in memory for one run of the tests.</summary>
/// <remarks>The tests create and delete hundreds of data folders, and their servers flush each write. On a disk that
/// costs processor time and makes the tests wait.</remarks>
internal sealed class ScratchFolder : IDisposable
{
    private const string SharedMemory = "/dev/shm";

    // Several times what the slow tests use at once. A container's default of 64 MiB is far below it.
    private const long MinFreeBytes = 8L * 1024 * 1024 * 1024;

    private ScratchFolder(string path) => Path = path;

    public string Path { get; }

    /// <summary>Whether the files stay, because a failed test has left them for diagnosis.</summary>
    public bool IsKept { get; set; }

    /// <returns>Null if the tests must use the ordinary temporary folder.</returns>
    public static ScratchFolder? TryCreate()
    {
        if (!OperatingSystem.IsLinux() || Environment.GetEnvironmentVariable("TMPDIR") is { Length: > 0 }
            || !Directory.Exists(SharedMemory))
        {
            return null;
        }

        // The size of the mount does not show the memory limit of a container.
        long free = Math.Min(
            new DriveInfo(SharedMemory).AvailableFreeSpace, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 2);
        if (!IsSuitable(File.ReadLines("/proc/mounts"), free))
        {
            return null;
        }

        // The name is short, because the path of a Unix socket has at most 107 bytes.
        string name = $"ao{RandomNumberGenerator.GetHexString(4, lowercase: true)}";
        string path = Directory.CreateDirectory($"{SharedMemory}/{name}").FullName;

        // Like /tmp, because some tests run programs as another user.
        File.SetUnixFileMode(path, File.GetUnixFileMode(SharedMemory));
        return new ScratchFolder(path);
    }

    /// <summary>The tests run programs that they have built in the folder, so the mount must allow that.</summary>
    public static bool IsSuitable(IEnumerable<string> mounts, long freeBytes)
    {
        // Of several mounts at one path, the last one hides the others.
        string[]? fields = mounts.Select(line => line.Split(' ')).LastOrDefault(mount => mount[1] is SharedMemory);
        if (fields is null)
        {
            return false;
        }

        (string type, string[] options) = (fields[2], fields[3].Split(','));
        return type is "tmpfs" && options.Contains("rw") && !options.Contains("noexec") && freeBytes >= MinFreeBytes;
    }

    public void Dispose()
    {
        if (IsKept)
        {
            Console.WriteLine($"The temporary files of this run are in {Path}. They use memory until you delete them.");
            return;
        }

        try
        {
            Directory.Delete(Path, recursive: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            Console.WriteLine($"{Path} could not be deleted: {failure.Message}");
        }
    }
}
