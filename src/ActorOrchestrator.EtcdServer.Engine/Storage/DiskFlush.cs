using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Waits until files and their names are on the disk, and throws if they are not.</summary>
/// <remarks>
/// <para>On Unix, .NET's own calls return as if all were well when fsync fails, and NFS and thin volumes report a full
/// disk only there. Every package that keeps data in files compiles this file.</para>
/// <para>After a failure, all that was written since the last good flush is lost, though it can perhaps still be read.
/// The kernel reports that once: the next flush succeeds without it. So a caller takes it back, and writes it again.
/// A file that is flushed has nothing left that closing it could fail at.</para>
/// </remarks>
/// <param name="before">Is called with the path before each flush, so that tests can make it fail.</param>
internal sealed class DiskFlush(Action<string>? before = null)
{
    /// <summary>The flush of this machine.</summary>
    public static DiskFlush Default { get; } = new();

    /// <summary>Flushes a stream's buffer, and then its file.</summary>
    /// <exception cref="IOException">What was written since the last flush is lost.</exception>
    public void File(FileStream file)
    {
        file.Flush();
        File(file.SafeFileHandle, file.Name);
    }

    /// <summary>Flushes the content and the length of a file. A new file needs <see cref="NameOf"/> too.</summary>
    /// <exception cref="IOException">What was written since the last flush is lost.</exception>
    public void File(SafeFileHandle file, string path)
    {
        before?.Invoke(path);
        if (OperatingSystem.IsWindows())
        {
#pragma warning disable RS0030 // It is banned for hiding a failed fsync on Unix; on Windows it throws.
            RandomAccess.FlushToDisk(file);
#pragma warning restore RS0030
        }
        else
        {
            Posix.FlushFile(file, path);
        }
    }

    /// <summary>Flushes the names in a folder.</summary>
    /// <exception cref="IOException">They may be lost.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder may not be listed.</exception>
    public void Folder(string path)
    {
        before?.Invoke(path);

        // Windows keeps names in a journal and has no such call.
        if (!OperatingSystem.IsWindows())
        {
            Posix.FlushFolder(path);
        }
    }

    /// <summary>Flushes the name of a file or folder that was created or renamed.</summary>
    /// <exception cref="IOException">It may be lost.</exception>
    public void NameOf(string path)
    {
        try
        {
            Folder(Path.GetDirectoryName(Path.GetFullPath(path))!);
        }
        catch (UnauthorizedAccessException)
        {
            // A folder that takes files but may not be listed cannot be flushed by anybody who writes to it.
        }
    }

    /// <summary>Creates a folder and those above it, and flushes the names of the new ones.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="isPrivate">Whether only its owner may enter it, on Unix.</param>
    public void CreateFolder(string folder, bool isPrivate = false)
    {
        string path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        if (Directory.Exists(path))
        {
            return;
        }

        if (Path.GetDirectoryName(path) is { } above)
        {
            CreateFolder(above);
        }

        if (isPrivate && !OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
        else
        {
            Directory.CreateDirectory(path);
        }

        try
        {
            NameOf(path);
        }
        catch (IOException)
        {
            // The next try would take a folder that is there for one that is on the disk.
            Directory.Delete(path);
            throw;
        }
    }
}
