using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Keeps servers away from a data folder of this machine while it is read. Readers share it, and write
/// nothing, so the folder may be read-only.</summary>
internal static class FolderReadLock
{
    private const int SharingViolation = unchecked((int)0x80070020);

    /// <returns>Gives the lock back; null for a copy without the file, on which no server has run.</returns>
    /// <exception cref="ServerException">A server runs on the folder.</exception>
    public static IDisposable? Take(DataFolder folder)
    {
        SafeFileHandle file;
        try
        {
            file = File.OpenHandle(folder.Lock, FileMode.Open, FileAccess.Read, FileShare.Read);
        }
        catch (FileNotFoundException)
        {
            return null;
        }
        catch (IOException taken) when (Posix.IsTaken(taken.HResult) || taken.HResult is SharingViolation)
        {
            throw InUse(folder);
        }

        try
        {
            // .NET may have taken no lock: it can be told to take none.
            if (OperatingSystem.IsWindows() || Posix.TryLock(file, isShared: true))
            {
                return file;
            }
        }
        catch (NotSupportedException)
        {
            // No server starts on a file system without locks.
            return file;
        }

        file.Dispose();
        throw InUse(folder);
    }

    private static ServerException InUse(DataFolder folder) =>
        new("AO-RFT-6005", $"A member runs on {folder.Path}. Stop it, or save a snapshot from it.");
}
