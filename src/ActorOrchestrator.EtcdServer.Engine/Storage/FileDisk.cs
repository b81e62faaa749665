using System.Globalization;
using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>The files of this machine.</summary>
internal sealed class FileDisk : IDisk
{
    // Files are deleted and read by tools while they are open.
    private const FileShare Sharing = FileShare.ReadWrite | FileShare.Delete;

    /// <summary>For <c>ao</c>, which cannot name the flush: each package that it uses has one.</summary>
    public static DiskFlush Flush => DiskFlush.Default;

    /// <inheritdoc/>
    public IDiskFile? Open(string path, FileAccess access)
    {
        try
        {
            return new OpenFile(File.OpenHandle(path, FileMode.Open, access, Sharing), path);
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public IDiskFile Create(string path) =>
        new OpenFile(File.OpenHandle(path, FileMode.Create, FileAccess.ReadWrite, Sharing), path);

    /// <inheritdoc/>
    public void Rename(string from, string to) => File.Move(from, to, overwrite: true);

    /// <inheritdoc/>
    public void Delete(string path) => File.Delete(path);

    /// <inheritdoc/>
    public ImmutableArray<string> List(string folder) => Directory.Exists(folder)
        ? [.. Directory.EnumerateFileSystemEntries(folder).Select(path => Path.GetFileName(path))
            .Order(StringComparer.Ordinal)]
        : [];

    /// <inheritdoc/>
    public void CreateFolder(string folder)
    {
        string path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        if (Path.GetDirectoryName(path) is not { } above)
        {
            return;
        }

        bool isNew = !Directory.Exists(path);
        if (isNew)
        {
            CreateFolder(above);
            CreatePrivately(path);
        }

        try
        {
            // Also if the folder is there: a process that was killed may have made it a moment ago.
            FlushFolder(above);
        }
        catch (UnauthorizedAccessException) when (!isNew)
        {
            // Whoever may not list the folder above has not made this one.
        }
    }

    /// <inheritdoc/>
    public void FlushFolder(string folder) => DiskFlush.Default.Folder(folder);

    /// <inheritdoc/>
    public IDisposable? TryLock(string path, out int owner)
    {
        // A file that is locked cannot be read, so the owner's number has one of its own.
        string numberPath = path + ".pid";
        if (TryHold(path) is not { } held)
        {
            string number = File.Exists(numberPath) ? File.ReadAllText(numberPath) : "";
            owner = int.TryParse(number, CultureInfo.InvariantCulture, out int process) ? process : 0;
            return null;
        }

        owner = Environment.ProcessId;
        try
        {
            File.WriteAllText(numberPath, owner.ToString(CultureInfo.InvariantCulture));
            return held;
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }

    private static SafeFileHandle? TryHold(string path)
    {
        SafeFileHandle file;
        try
        {
            file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException taken) when (IsTaken(taken.HResult))
        {
            return null;
        }

        // .NET may have taken no lock: it can be told to take none, and goes on if the file system has none.
        bool isHeld = false;
        try
        {
            isHeld = OperatingSystem.IsWindows() || Posix.TryLock(file);
            return isHeld ? file : null;
        }
        finally
        {
            if (!isHeld)
            {
                file.Dispose();
            }
        }
    }

    /// <summary>EWOULDBLOCK of POSIX, and the sharing violation of Windows.</summary>
    private static bool IsTaken(int error) => Posix.IsTaken(error) || error is unchecked((int)0x80070020);

    private static void CreatePrivately(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    private sealed class OpenFile(SafeFileHandle handle, string path) : IDiskFile
    {
        public long Length => RandomAccess.GetLength(handle);

        public int Read(Span<byte> buffer, long offset)
        {
            // The system may give less than there is.
            int count = 0;
            int read;
            do
            {
                read = RandomAccess.Read(handle, buffer[count..], offset + count);
                count += read;
            }
            while (read > 0 && count < buffer.Length);
            return count;
        }

        public void Write(ReadOnlySpan<byte> data, long offset) => RandomAccess.Write(handle, data, offset);

        public void SetLength(long length) => RandomAccess.SetLength(handle, length);

        public void Flush() => DiskFlush.Default.File(handle, path);

        public void Dispose() => handle.Dispose();
    }
}
