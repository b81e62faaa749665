using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>What .NET does not offer of POSIX. Not for Windows.</summary>
internal static class Posix
{
    private const int Interrupted = 4;
    private const int AccessDenied = 13;
    private const int InvalidArgument = 22;
    private const int LockSharedOrFail = 1 | 4;
    private const int LockAloneOrFail = 2 | 4;

    /// <summary>Waits until the data of a file is on the disk, with its length, but without its times.</summary>
    /// <remarks><para><see cref="RandomAccess.FlushToDisk"/> waits for the times too, and so, now and then, for all
    /// that the journal of the file system holds.</para></remarks>
    public static void FlushData(SafeFileHandle file)
    {
        while (FDataSync(file) != 0)
        {
            ThrowUnlessInterrupted("fdatasync");
        }
    }

    /// <summary>Waits until the names in a folder are on the disk.</summary>
    public static void FlushFolder(string path)
    {
        // .NET opens no folders.
        byte[] name = Encoding.UTF8.GetBytes(path + '\0');
        int descriptor;
        while ((descriptor = Open(name, flags: 0)) < 0)
        {
            ThrowUnlessInterrupted(path);
        }

        using var folder = new SafeFileHandle(descriptor, ownsHandle: true);
        while (FSync(folder) != 0)
        {
            // Some file systems, such as those of other machines, have no such thing.
            if (Marshal.GetLastPInvokeError() == InvalidArgument)
            {
                return;
            }

            ThrowUnlessInterrupted(path);
        }
    }

    /// <summary>Takes the lock of a file, the same that .NET takes for <see cref="FileShare.None"/>. It ends with the
    /// handle.</summary>
    /// <returns>False if another handle has it.</returns>
    /// <exception cref="NotSupportedException">The file system has no locks.</exception>
    public static bool TryLock(SafeFileHandle file, bool isShared = false)
    {
        while (FLock(file, isShared ? LockSharedOrFail : LockAloneOrFail) != 0)
        {
            int error = Marshal.GetLastPInvokeError();
            if (IsTaken(error))
            {
                return false;
            }

            if (error != Interrupted)
            {
                throw new NotSupportedException(Marshal.GetPInvokeErrorMessage(error));
            }
        }

        return true;
    }

    /// <summary>Whether an error is EWOULDBLOCK, of Linux or of macOS.</summary>
    public static bool IsTaken(int error) => error is 11 or 35;

    private static void ThrowUnlessInterrupted(string subject)
    {
        int error = Marshal.GetLastPInvokeError();
        if (error != Interrupted)
        {
            string text = $"{Marshal.GetPInvokeErrorMessage(error)} : '{subject}'";
            throw error == AccessDenied ? new UnauthorizedAccessException(text) : new IOException(text, error);
        }
    }

    [DllImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int FDataSync(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int FSync(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "flock", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int FLock(SafeFileHandle file, int operation);

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open(byte[] path, int flags);
}
